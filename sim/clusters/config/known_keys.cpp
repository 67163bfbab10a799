// Sources: Patroni 5.0, validator.py, its manual and its list of PostgreSQL's parameters; repmgr 5.5,
// configdata.c; Redis 8.8 and Valkey 9.1, CONFIG GET and sentinel.c; the release notes up to Redis 8.12 and
// Valkey 9.2; reference.conf of Pekko's modules; Erlang's manual of kernel.

#include "sim/clusters/config/known_keys.hpp"

#include <algorithm>
#include <span>
#include <string>

#include "sim/base/parse_number.hpp"

namespace netsplit::config {
namespace {

// Each list has patterns with a space between them. A value can also fit a range of numbers, such as 1..59.

struct ValuedKeys {
  Section section;
  std::string_view keys;
  /// With one of these values or with none, the key changes nothing.
  std::string_view usual;
};

constexpr std::string_view kOffWords = "false off no 0", kOnWords = "true on yes 1",
                           kAboveZero = "1* 2* 3* 4* 5* 6* 7* 8* 9*";

constexpr ValuedKeys kDecisiveKeys[] = {
    {Section::patroni, "tags.nofailover tags.nosync tags.nostream pause", kOffWords},
    {Section::patroni, "tags.failover_priority tags.sync_priority", kAboveZero},
    {Section::patroni,
     "tags.replicatefrom postgresql.pre_promote postgresql.before_stop postgresql.custom_conf"},
    {Section::patroni, "citus.* standby_cluster.* consul.* zookeeper.* exhibitor.* kubernetes.* raft.*"},
    {Section::patroni, "primary_race_backoff postgresql.recovery_conf.recovery_min_apply_delay", "0"},
    {Section::patroni,
     "postgresql.recovery_conf.recovery_target postgresql.recovery_conf.recovery_target_lsn "
     "postgresql.recovery_conf.recovery_target_name postgresql.recovery_conf.recovery_target_time postgresql.recovery_conf.recovery_target_xid"},
    {Section::patroni, "postgresql.recovery_conf.recovery_target_timeline", "latest"},
    {Section::patroni, "synchronous_cross_site", "any"},
    {Section::patroni,
     "postgresql.parameters_*.synchronous_commit postgresql.parameters_*.synchronous_standby_names"},
    {Section::patroni, "watchdog.safety_margin", "5"},
    {Section::patroni, "watchdog.driver", "default"},
    {Section::postgres, "fsync full_page_writes", kOnWords},
    {Section::postgres, "default_transaction_read_only data_sync_retry", kOffWords},
    {Section::postgres, "wal_sender_timeout wal_receiver_timeout", "60s 1min 60000 60000ms"},
    {Section::postgres, "recovery_min_apply_delay", "0"},
    {Section::repmgr, "priority", kAboveZero},
    {Section::repmgr, "failover_validation_command"},
    {Section::repmgr, "always_promote", kOffWords},
    {Section::repmgr, "replication_type", "physical"},
    {Section::repmgr, "failover_delay promote_delay recovery_min_apply_delay", "0"},
    {Section::redis, "appendfsync", "always everysec"},
    {Section::redis, "no-appendfsync-on-rewrite", kOffWords},
    // Each start loads only this file, and skips the append-only file.
    {Section::redis, "preload-file"},
    // A replica drops its link after repl-timeout without a ping.
    {Section::redis, "repl-ping-replica-period", "1..59"},
    {Section::redis, "replica-priority", "100"},
    {Section::redis, "repl-timeout", "60"},
    {Section::redis, "replica-read-only replica-announced", kOnWords},
    // Sentinel and the replicas send these commands.
    {Section::redis,
     "rename-command.client rename-command.config rename-command.exec rename-command.info rename-command.multi "
     "rename-command.ping rename-command.psync rename-command.publish rename-command.replconf "
     "rename-command.replicaof rename-command.slaveof rename-command.subscribe"},
    {Section::sentinel, "master-reboot-down-after-period", "0"},
    {Section::cluster, "run-coordinated-shutdown-when-down", kOnWords},
    {Section::cluster, "failure-detector.implementation-class",
     "*.remote.phiaccrualfailuredetector "
     "akka.remote.phiaccrualfailuredetector,*"},
    {Section::bootstrap, "join-decider.class", "*.lowestaddressjoindecider"},
    {Section::kernel, "sync_nodes_* global_groups distributed start_dist_ac start_distribution dist_listen"}};

/// These keys are slight, unless they have one of the usual values.
constexpr ValuedKeys kSlightKeys[] = {
    {Section::patroni, "maximum_lag_on_syncnode primary_stop_timeout", "-1 0"},
    {Section::patroni, "max_timelines_history", "0"},
    {Section::patroni, "member_slots_ttl", "30min 1800 1800s"},
    {Section::patroni, "postgresql.use_slots", kOnWords},
    {Section::patroni, "postgresql.pg_ctl_timeout", "60"},
    {Section::patroni, "postgresql.remove_data_directory_on_* etcd.use_proxies", kOffWords},
    {Section::patroni, "restapi.verify_client", "none"},
    {Section::patroni,
     "postgresql.callbacks.* postgresql.pg_rewind.* postgresql.recovery_conf.restore_command etcd.proxy"},
    // pg_rewind needs wal_log_hints, unless the data has checksums.
    {Section::postgres, "wal_log_hints restart_after_crash hot_standby", kOnWords},
    {Section::postgres, "zero_damaged_pages ignore_checksum_failure ignore_invalid_pages", kOffWords},
    {Section::postgres, "max_wal_senders max_replication_slots", "10..262143"},
    {Section::postgres, "max_slot_wal_keep_size", "-1"},
    {Section::postgres, "idle_replication_slot_timeout tcp_user_timeout tcp_keepalives_*", "0"},
    {Section::postgres, "max_standby_archive_delay max_standby_streaming_delay", "30s 30000 30000ms"},
    {Section::postgres, "wal_receiver_status_interval", "10 10s"},
    {Section::postgres, "wal_retrieve_retry_interval", "5s 5000 5000ms"},
    {Section::postgres, "wal_writer_delay", "200 200ms"},
    {Section::postgres, "wal_level", "replica logical hot_standby archive"},
    // These two decide how long a crashed server recovers.
    {Section::postgres, "checkpoint_timeout", "5min 300 300s"},
    {Section::postgres, "max_wal_size", "1gb 1024 1024mb"},
    {Section::postgres, "recovery_target_timeline", "latest"},
    // A primary that stops waits for its archiver, and a replica restores before its promotion.
    {Section::postgres,
     "archive_command restore_command recovery_target recovery_target_lsn recovery_target_name "
     "recovery_target_time recovery_target_xid"},
    {Section::repmgr, "connection_check_type", "ping"},
    {Section::repmgr, "promote_check_interval", "1"},
    {Section::repmgr, "election_rerun_interval witness_sync_interval", "15"},
    {Section::repmgr, "standby_follow_timeout sibling_nodes_disconnect_timeout", "30"},
    {Section::repmgr,
     "promote_check_timeout primary_follow_timeout standby_reconnect_timeout repmgrd_standby_startup_timeout",
     "60"},
    {Section::repmgr, "standby_follow_restart repmgrd_exit_on_inactive_node", kOffWords},
    {Section::repmgr, "service_promote_command restore_command"},
    {Section::redis,
     "aof-load-truncated stop-writes-on-bgsave-error replica-ignore-maxmemory replica-serve-stale-data "
     "repl-diskless-sync rdbchecksum",
     kOnWords},
    {Section::redis,
     "replica-ignore-disk-write-errors repl-disable-tcp-nodelay dual-channel-replication-enabled repl-mptcp "
     "import-mode aof-load-corrupt-tail-max-size key-load-delay rdb-key-save-delay replica-full-sync-buffer-limit "
     "repl-diskless-sync-max-replicas repl-compression repl-throttling-enabled",
     kOffWords},
    {Section::redis, "repl-compression-max-latency", "100"},
    {Section::redis, "repl-ping-replica-period shutdown-timeout", "10"},
    {Section::redis, "repl-backlog-size", "1mb 1048576 10mb 10485760"},
    {Section::redis, "repl-backlog-ttl", "3600"},
    {Section::redis, "repl-diskless-sync-delay", "5"},
    {Section::redis, "repl-diskless-load", "disabled"},
    {Section::redis, "client-output-buffer-limit.replica", "256mb 268435456"},
    // A sentinel takes a server that answers BUSY for down.
    {Section::redis, "busy-reply-threshold lua-time-limit", "5000"},
    {Section::redis, "maxmemory-policy", "noeviction"},
    {Section::redis, "propagation-error-behavior", "ignore"},
    {Section::redis, "shutdown-on-sigint shutdown-on-sigterm", "default"},
    // A slow name server blocks a sentinel.
    {Section::sentinel, "resolve-hostnames", kOffWords}};

struct OtherKeyLists {
  std::string_view slight, without_bearing;
};

/// By Section.
constexpr OtherKeyLists kOtherKeyLists[] = {
    {"tags.failover_priority tags.sync_priority site",
     "name scope namespace x-* log.* ctl.* restapi.* bootstrap.* slots.* ignore_slots.* permanent_slots.* "
     "permanent_replication_slots.* tags.* watchdog.device "
     "thread_pool_size thread_stack_size etcd.host etcd.hosts etcd.url "
     "etcd.srv etcd.srv_suffix etcd.protocol etcd.port etcd.username etcd.password etcd.cacert etcd.cert "
     "etcd.key etcd.scope etcd.namespace etcd.discovery_srv postgresql.name postgresql.scope "
     "postgresql.listen postgresql.connect_address postgresql.proxy_address postgresql.data_dir "
     "postgresql.config_dir postgresql.bin_dir postgresql.bin_name.* postgresql.pgpass "
     "postgresql.authentication.* postgresql.superuser.* postgresql.replication.* "
     "postgresql.create_replica_method* postgresql.database postgresql.pg_hba* "
     "postgresql.pg_ident* postgresql.use_unix_socket* "
     "postgresql.recovery_conf.* postgresql.basebackup* "
     "postgresql.*_auth_cidr_addresses postgresql.rewind* postgresql.pgbackrest.* postgresql.barman.* postgresql.wal_e.* postgresql.wal_g.* "
     "postgresql.stats_temp_directory"},
    {"",
     "archive_* autovacuum* bgwriter_* bonjour* checkpoint_* cpu_* debug_* enable_* geqo* gin_* io_* jit* "
     "krb_* lc_* log_* max_* min_* oauth_* parallel_* recovery_target* ssl* stats_* syslog_* tcp_* temp_* "
     "trace_* track_* unix_socket_* vacuum_* xml* *_buffers *_flush_after *_libraries *work_mem allow_* "
     "application_name array_nulls authentication_timeout backslash_quote backtrace_functions bytea_output "
     "check_function_bodies client_* cluster_name commit_delay commit_siblings compute_query_id "
     "config_file constraint_exclusion createrole_self_grant cursor_tuple_fraction data_directory "
     "datestyle db_user_namespace deadlock_timeout default_* dynamic_* effective_* "
     "escape_string_warning event_source event_triggers exit_on_error extension_* external_pid_file "
     "extra_float_digits file_copy_method force_parallel_mode *_collapse_limit gss_accept_delegation "
     "hash_mem_multiplier hba_file hot_standby_feedback huge_page* icu_validation_level "
     "ident_file idle_* ignore_* intervalstyle listen_addresses lo_compat_privileges lock_timeout "
     "logging_collector maintenance_io_concurrency md5_password_warnings old_snapshot_threshold "
     "operator_precedence_warning password_encryption plan_cache_mode port post_auth_delay pre_auth_delay "
     "primary_conninfo primary_slot_name quote_all_identifiers *_page_cost recovery_end_command "
     "recovery_init_sync_method recovery_prefetch recursive_worktable_factor remove_temp_files_after_crash "
     "reserved_connections restrict_nonsystem_relation_kind "
     "row_security scram_iterations search_path send_abort_* session_replication_role shared_memory_type "
     "standard_conforming_strings statement_timeout summarize_wal superuser_reserved_connections "
     "sync_replication_slots synchronize_seqscans synchronized_standby_slots timezone "
     "timezone_abbreviations transaction_timeout transform_null_equals update_process_title "
     "wal_compression wal_consistency_checking wal_decode_buffer_size wal_init_zero wal_keep_size wal_keep_segments "
     "wal_receiver_create_temp_slot wal_recycle "
     "wal_skip_threshold wal_summary_keep_time wal_sync_method max_connections max_worker_processes max_prepared_transactions "
     "max_locks_per_transaction shared_buffers work_mem archive_mode track_commit_timestamp unix_socket_directories "
     "synchronous_standby_names"},
    {"priority standby_disconnect_on_failover degraded_monitoring_timeout child_nodes_check_interval "
     "event_notification_command async_query_timeout primary_notification_timeout reconnect_loop_sync",
     "node_id node_name conninfo replication_user data_directory config_directory *_bindir "
     "log_* use_replication_slots pg_basebackup_options "
     "tablespace_mapping archive_* use_primary_conninfo_password passfile pg_backupapi_* "
     "shutdown_check_timeout "
     "wal_receive_check_timeout node_rejoin_timeout replication_lag_* location "
     "promote_command follow_command monitoring_history repmgrd_* "
     "connection_check_query child_nodes_connected_include_witness "
     "child_nodes_disconnect_command child_nodes_disconnect_min_count pg_ctl_options service_* "
     "event_notifications barman_* rsync_options ssh_options cluster node upstream_node loglevel "
     "logfacility logfile retry_promote_interval_secs"},
    {"loadmodule",
     "acl* active* always-show-logo aof-disable-auto-gc aof-rewrite-incremental-fsync aof-timestamp-enabled "
     "aof-use-rdb-preamble appenddirname appendfilename array-* auto-aof-rewrite-min-size "
     "auto-aof-rewrite-percentage availability-zone bind* *cpulist *-cpu-list client-* cluster-* commandlog-* "
     "crash-* daemonize databases dbfilename dir disable-thp dynamic-hz enable-* extended-redis-compatibility "
     "gopher-enabled hash-max-* hash-seed hide-user-data-from-log hll-* hz ignore-warnings io-threads* "
     "jemalloc-bg-thread key-memory-histograms latency-* lazyfree-* lfu-* list-* "
     "loading-process-events-interval-bytes locale-collate logfile loglevel log-* lookahead lua-* masterauth "
     "masteruser max-new-* maxclients maxmemory* mptcp notify-keyspace-events oom-score-adj* pidfile port "
     "prefetch-batch-max-size proc-title-template protected-mode proto-max-bulk-len rdb-del-sync-files "
     "rdb-save-incremental-fsync rdb-version-check rdbcompression rdma-* rename-command.* repl-rdb-channel "
     "replica-announce-ip replica-announce-port replica-lazy-flush replicaof req-res-logfile requirepass "
     "sanitize-dump-payload save set-max-* set-proc-title slot-migration-* slowlog-* socket-mark-id stream-* "
     "supervised syslog-* tcp-* timeout tls-* tracking-table-max-keys unixsocket* use-exit-on-panic user "
     "vset-* watchdog-period zset-max-* search-* ts-* bf-* cf-* "
     "backupdirname backup-sealed-ttl off-cpu-tracking hash-*-template-entries "
     "hash-rdb-load-template-disassembly-threshold forkless-infrastructure-enabled forkless-policy "
     "hotkeys-* maxclients-reserved priority-preemptive-poll-interval-us priority-subnets"},
    {"client-reconfig-script",
     "announce-* auth-pass auth-user config-epoch current-epoch deny-scripts-reconfig known-replica "
     "known-sentinel leader-epoch myid notification-script rename-command "
     "sentinel-pass sentinel-user"},
    {"",
     "roles roles.* role.* app-version log-info log-info-verbose jmx.* gossip-time-to-live "
     "publish-stats-interval use-dispatcher *gossip-different-view-probability scheduler.* debug.* "
     "configuration-compatibility-check.* sharding.* distributed-data.* pub-sub.* client.* metrics.* "
     "typed.* singleton-proxy.* sharded-daemon-process.* http.* bootstrap.* multi-data-center.* "
     "use-legacy-heartbeat-message singleton.singleton-name singleton.role singleton.use-lease "
     "singleton.lease-* singleton.consider-app-version split-brain-resolver.lease-majority.lease-name"},
    {"",
     "contact-point-discovery.service-name contact-point-discovery.port-name "
     "contact-point-discovery.protocol contact-point-discovery.service-namespace "
     "contact-point-discovery.effective-name contact-point-discovery.discovery-method "
     "contact-point-discovery.interval contact-point-discovery.exponential-backoff-* "
     "contact-point-discovery.resolve-timeout contact-point.*"},
    {"",
     "logger logger_* error_logger* inet_* inetrc shell_* shutdown_* start_boot_server boot_server_slaves "
     "start_disk_log start_pg start_pg2 start_timer permissions epmd_module erl_epmd_node_listen_port "
     "net_ticker_spawn_options os_cmd_shell source_search_rules standard_io_encoding raise_on_error"}};

template <class Test>
bool has_word(std::string_view words, std::string_view between, Test test) {
  while (!words.empty()) {
    const std::string_view word = words.substr(0, words.find_first_of(between));
    if (test(word)) return true;
    words.remove_prefix(std::min(word.size() + 1, words.size()));
  }
  return false;
}

bool fits_any(std::string_view text, std::string_view patterns) {
  return has_word(patterns, " ", [&](std::string_view pattern) {
    const std::size_t dots = pattern.find("..");
    if (dots == std::string_view::npos) return fits_pattern(text, pattern);
    const auto number = parse_number<int>(text);
    return number >= parse_number<int>(pattern.substr(0, dots)) &&
           number <= parse_number<int>(pattern.substr(dots + 2));
  });
}

/// Null if the table lacks the key.
const ValuedKeys* row_with(std::span<const ValuedKeys> table, Section section, std::string_view key) {
  const auto row = std::ranges::find_if(
      table, [&](const ValuedKeys& one) { return one.section == section && fits_any(key, one.keys); });
  return row == table.end() ? nullptr : &*row;
}

}  // namespace

bool fits_pattern(std::string_view text, std::string_view pattern) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return text == pattern;
  return text.size() + 1 >= pattern.size() && text.starts_with(pattern.substr(0, star)) &&
         text.ends_with(pattern.substr(star + 1));
}

Bearing bearing_of(Section section, std::string_view key, std::string_view value) {
  const ValuedKeys *const decisive = row_with(kDecisiveKeys, section, key), *const slight = row_with(
                                                                                kSlightKeys, section, key);
  const auto is_unusual = [&](const ValuedKeys* row) {
    return row != nullptr && !value.empty() && !fits_any(value, row->usual);
  };
  if (is_unusual(decisive)) return Bearing::decisive;
  const OtherKeyLists& lists = kOtherKeyLists[static_cast<std::size_t>(section)];
  if (is_unusual(slight) || fits_any(key, lists.slight)) return Bearing::slight;
  // The parameters of PostgreSQL's extensions have a dot.
  if (section == Section::postgres && key.contains('.')) return Bearing::none;
  const bool is_known = decisive != nullptr || slight != nullptr || fits_any(key, lists.without_bearing);
  return is_known ? Bearing::none : Bearing::unknown;
}

std::string_view newest_release(Section section) {
  if (section == Section::patroni) return "Patroni 5.0";
  if (section == Section::repmgr) return "repmgr 5.5";
  return section == Section::redis || section == Section::sentinel ? "Redis 8.12, Valkey 9.2" : "";
}

bool is_listed_key(Section section, std::string_view key) {
  const auto is_in = [&](std::string_view keys) {
    return has_word(keys, " ", [&](std::string_view word) { return word == key; });
  };
  const auto is_in_row = [&](const ValuedKeys& row) { return row.section == section && is_in(row.keys); };
  const OtherKeyLists& lists = kOtherKeyLists[static_cast<std::size_t>(section)];
  return is_in(lists.slight) || is_in(lists.without_bearing) ||
         std::ranges::any_of(kDecisiveKeys, is_in_row) || std::ranges::any_of(kSlightKeys, is_in_row);
}

}  // namespace netsplit::config
