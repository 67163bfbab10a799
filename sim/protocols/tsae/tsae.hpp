#pragma once
// Timestamped anti-entropy: sites write without asking anybody, and compare their logs two by two. Source: R.
// A. Golding, Weak-consistency group communication and membership, thesis, UC Santa Cruz, 1992.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"
#include "sim/protocols/services/partners.hpp"
#include "sim/protocols/tsae/messages.hpp"
#include "sim/protocols/tsae/replica_log.hpp"

namespace netsplit {

struct Tsae : Broadcasting {
  static constexpr std::string_view name = "tsae";
  static constexpr Text about{
      "timestamped anti-entropy: sites compare their logs in pairs",
      "antientropía con marcas de tiempo: los sitios comparan sus registros de dos en dos"};
  static constexpr Property properties[] = {
      {.name = "logs-differ",
       .claim = "distinct(digest of all) > 1",
       .says = {"a running site lacks an entry that another one has",
                "a un sitio en marcha le falta una entrada que tiene otro"},
       .spanish = "registros distintos",
       .role = MetricRole::routine}};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "logs-differ",
                                          .says = {"logs differ for {}", "registros distintos durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"everybody in the end",
       {"Every entry reaches every site once and in its author's order, as long as successful sessions "
        "connect all sites, directly or indirectly.",
        "Cada entrada llega a todos los sitios una vez y en el orden de su autor, siempre que las "
        "sesiones completadas los conecten a todos, directa o indirectamente."}},
      {"nothing purged too soon",
       {"An entry is purged only when every site has it. While one site is absent, all logs keep growing.",
        "Una entrada solo se purga cuando la tienen todos los sitios. Mientras falta un sitio, todos los "
        "registros siguen creciendo."}}};

  enum class Policy : std::uint8_t { random, oldest_first, distance, ring };
  static constexpr std::string_view policies[] = {"random", "oldest-first", "distance", "ring"};

  struct Config {
    /// 0: only those that are commanded.
    Law interval = Constant{std::chrono::seconds{10}};
    Policy partner = Policy::random;
    Duration preparation{0};
    Duration timeout = std::chrono::seconds{5};
    bool purge = true;
    Lane lane;
    static void fields(Fields<Config>& f);
  };
  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<tsae::Port>;
  using Provides = List<Broadcasting>;
  using Commands = List<tsae::Write, tsae::Meet>;
  using Marks = List<tsae::Agreed, tsae::Busy, tsae::GaveUp, tsae::Purged>;
  enum class Timer : std::uint8_t { session, send, give_up };
  static constexpr std::string_view timer_names[] = {"session", "send", "give-up"};
  enum Remembered : std::uint8_t { kLog };
  static constexpr causes::Stored stored[] = {
      {.name = "log", .says = {"the log of {peer}", "el registro de {peer}"}, .is_replicated = true}};
  static constexpr causes::Deadline deadlines[] = {{Timer::give_up, "timeout"}};
  static constexpr Measure measures[] = {{"delay",
                                          Unit::duration,
                                          {"time from a write until another site has it",
                                           "tiempo desde una escritura hasta que la tiene otro sitio"},
                                          "tiempo de propagación"}};

  struct Durable {
    tsae::ReplicaLog log;
    /// How many this site has begun.
    std::uint64_t sessions = 0;
  };
  Durable durable;

  void on_start(Context<Tsae>& ctx);
  void on_timer(Context<Tsae>& ctx, Timer timer);
  void on_command(Context<Tsae>& ctx, const tsae::Write& write);
  void on_command(Context<Tsae>& ctx, const tsae::Meet& meet);
  void on_request(Context<Tsae>& ctx, const Broadcast& broadcast);
  void on_message(Context<Tsae>& ctx, NodeId from, const tsae::Begin& begin);
  void on_message(Context<Tsae>& ctx, NodeId from, const tsae::Accept& accept);
  void on_message(Context<Tsae>& ctx, NodeId from, const tsae::Refuse& refuse);
  void on_message(Context<Tsae>& ctx, NodeId from, const tsae::Entry& entry);
  void on_message(Context<Tsae>& ctx, NodeId from, const tsae::Done& done);

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<Tsae>& o);
  static void badge(const Tsae& self, Badge& b);
  static void views(Views<Tsae>& v);

 private:
  /// One at a time.
  struct Session {
    NodeId with = kNobody;
    tsae::SessionId id = 0;
    /// What the other one had when it began.
    tsae::Stamps summary, acknowledged;
    /// What it lacks, until it is sent; what has come of what this site lacks.
    std::vector<tsae::Entry> to_send, received;
    std::uint32_t expected = 0;
    bool is_sent = false, is_all_there = false, is_over = false;
  };

  std::size_t place_of(NodeId site) const;
  void begin_with(Context<Tsae>& ctx, NodeId partner);
  void enter(Context<Tsae>& ctx, NodeId partner, tsae::SessionId id);
  bool is_of_session(NodeId from, tsae::SessionId id) const {
    return session_.with == from && session_.id == id;
  }
  NodeId next_partner(Context<Tsae>& ctx);
  void prepare(Context<Tsae>& ctx, const tsae::Stamps& summary, const tsae::Stamps& acknowledged);
  void send_entries(Context<Tsae>& ctx);
  void take_if_complete(Context<Tsae>& ctx);
  void end_if_done(Context<Tsae>& ctx);
  void end_session(Context<Tsae>& ctx);
  void write(Context<Tsae>& ctx, tsae::Entry entry);

  NodeSet sites_;
  Partners partners_;
  /// By site: when it last had a session with it.
  std::vector<LocalTime> met_;
  Session session_;
};

}  // namespace netsplit
