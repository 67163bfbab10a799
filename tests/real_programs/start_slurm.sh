# Sourced: starts a Slurm of its own in the empty $folder, a controller and three nodes on this machine, on 127.0.0.1 only, with
# ports, keys and sockets of their own. It ends with the script.
host=$(hostname -s) user=$(id -un)
rm -rf -- "$folder"
mkdir -p -- "$folder"/{state,log,run}
chmod 755 -- "$folder" "$folder"/*
export SLURM_CONF=$folder/slurm.conf
end() {
  local file
  for file in "$folder"/run/*.pid; do
    [[ ! -s $file ]] || kill "$(cat -- "$file")" 2>/dev/null || true
  done
}
trap end EXIT

# With the kernel's groups of processes, as on real clusters, Slurm sends SIGTERM to the shell of a job only. Where they cannot
# be written it finds the processes by their parents, and signals all of them.
tracking=linuxproc groups=/sys/fs/cgroup
if [[ -w $groups/freezer ]] && mkdir "$groups/freezer/netsplit" 2>/dev/null; then
  rmdir "$groups/freezer/netsplit"
  tracking=cgroup
fi

cat >"$SLURM_CONF" <<CONF
ClusterName=netsplit
SlurmctldHost=$host(127.0.0.1)
SlurmctldPort=16817
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
AuthType=auth/munge
AuthInfo=socket=$folder/run/munge.socket
SlurmUser=$user
SlurmdUser=$user
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/run/spool-%n
SlurmctldPidFile=$folder/run/slurmctld.pid
SlurmdPidFile=$folder/run/slurmd-%n.pid
SlurmctldLogFile=$folder/log/slurmctld.log
SlurmdLogFile=$folder/log/slurmd-%n.log
ProctrackType=proctrack/$tracking
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0,sched_min_interval=0
SlurmdParameters=config_overrides
ReturnToService=2
NodeName=n1 NodeHostname=$host NodeAddr=127.0.0.1 Port=17001 CPUs=1 State=UNKNOWN
NodeName=n2 NodeHostname=$host NodeAddr=127.0.0.1 Port=17002 CPUs=1 State=UNKNOWN
NodeName=n3 NodeHostname=$host NodeAddr=127.0.0.1 Port=17003 CPUs=1 State=UNKNOWN
PartitionName=sim Nodes=n[1-3] Default=YES MaxTime=INFINITE State=UP
CONF
if [[ $tracking == cgroup ]]; then
  printf '%s\n' CgroupPlugin=cgroup/v1 CgroupMountpoint=$groups >"$folder/cgroup.conf"
elif [[ $(slurmd -V) =~ \ ([0-9]+)\. && ${BASH_REMATCH[1]} -ge 23 ]]; then
  # Newer ones look for systemd without the setting, older ones do not know it.
  echo 'CgroupPlugin=disabled' >"$folder/cgroup.conf"
fi
head -c 1024 /dev/urandom >"$folder/munge.key"
chmod 600 -- "$folder/munge.key"
munged --key-file="$folder/munge.key" --socket="$folder/run/munge.socket" --pid-file="$folder/run/munged.pid" \
  --log-file="$folder/log/munged.log" --seed-file="$folder/run/munged.seed"
slurmctld -c -f "$SLURM_CONF"
for node in n1 n2 n3; do slurmd -N $node -f "$SLURM_CONF"; done
for _ in {1..3000}; do [[ $(sinfo -h -o %T) == idle ]] && break; sleep 0.2; done
[[ $(sinfo -h -o %T) == idle ]] || { echo "no nodes are idle: $(sinfo -h)"; tail -n 5 -- "$folder"/log/*.log; exit 1; }
