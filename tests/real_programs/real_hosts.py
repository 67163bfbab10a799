"""Runs real clusters of Redis and Patroni on several hosts, injects faults, and measures the outage and the loss.

Each host is a network namespace. All packets pass a router in a further namespace, which has no way to the outside.
"""

import contextlib
import ctypes
import itertools
import os
import signal
import socket
import struct
import subprocess
import threading
import time
import unittest
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from real_clusters import Cluster, etcd_command, patroni_file, wait_until

PROBE, ROUTER = 100, 254  # Hosts have numbers. The servers begin at 1, which has the primary.
FAULT_SECONDS = 120  # as in the catalogue
WRITE_INTERVAL = 0.25
SHORTEST_OUTAGE = 2  # A shorter gap between two writes can come from a busy machine.
LONGEST_GAP_IN_LOSS = 5  # as in the metric writes.missing-period
CLONE_NEWNET, TCP_USER_TIMEOUT = 0x40000000, 18  # as in the headers of Linux
NUMBERS = itertools.count()


def address(host: int) -> str:
    return f"10.0.0.{host}"


def lack_of_namespaces() -> str:
    """Returns why this machine cannot make hosts, or an empty text."""
    if os.geteuid() != 0:
        return "network namespaces need root"
    script = "ip link add name one type veth peer name other && ip rule add to 10.0.0.1 blackhole"
    return subprocess.run(
        ["unshare", "--net", "--pid", "--fork", "--mount-proc", "sh", "-c", script], capture_output=True, text=True
    ).stderr.strip()


def enclose(command: list[str]) -> None:
    """Runs this process's command again with processes and mounts of its own, so that no end leaves a host behind."""
    if "NETSPLIT_ENCLOSED" in os.environ:
        return
    mounts = "mkdir -p /run/netns && mount -t tmpfs none /run/netns && mount -t tmpfs none /dev/shm"
    # The shell stays the first process, and collects the orphans of a crash.
    words = [
        "unshare",
        "--pid",
        "--ipc",
        "--mount-proc",
        "--kill-child",
        "bash",
        "-c",
        mounts + ' && "$@"; exit',
        "bash",
        *command,
    ]
    os.execvpe("unshare", words, os.environ | {"NETSPLIT_ENCLOSED": "1"})


@dataclass(frozen=True)
class Layout:
    servers: tuple[int, ...]
    arbiters: tuple[int, ...]
    first_zone: tuple[int, ...]
    flags: tuple[str, ...]


@dataclass(frozen=True)
class Measured:
    """Times are in seconds. `lost` is None if no confirmed write is missing, and 0 for a single one."""

    gaps: dict[float, float]  # The lengths of the outages, by their start after that of the fault.
    lost: float | None
    awaits_repair: bool

    @property
    def outage(self) -> float:
        return sum(self.gaps.values())


class Hosts(Cluster, ABC):
    port: int

    def __init__(self, test: unittest.TestCase, layout: Layout) -> None:
        self.layout, self.prefix = layout, f"cluster{next(NUMBERS)}"
        self.hosts = sorted({*layout.servers, *layout.arbiters, PROBE})
        self.namespaces: list[int] = []
        self.commands: dict[tuple[int, str], tuple[str, ...]] = {}
        super().__init__(test, "/dev/shm")  # The runs assume a disk that takes no time.
        for host in ROUTER, *self.hosts:
            subprocess.run(["ip", "netns", "add", self.namespace(host)], check=True)
            self.namespaces.append(host)
        router = address(ROUTER)
        for host in self.hosts:
            self.shell(f"mkdir h{host}")
            link = f"link add name to{host} up type veth peer name eth0 netns {self.namespace(host)}"
            self.ip(ROUTER, [link, f"address add {router} peer {address(host)} dev to{host}"])
            own = f"address add {address(host)} peer {router} dev eth0"
            self.ip(host, ["link set lo up", "link set eth0 up", own, f"route add default via {router}"])
        with self.on(ROUTER):
            Path("/proc/sys/net/ipv4/ip_forward").write_text("1")

    def close(self) -> None:
        self.signal(self.namespaces, signal.SIGKILL)
        while self.namespaces:
            subprocess.run(["ip", "netns", "delete", self.namespace(self.namespaces.pop())], check=True)
        super().close()

    def namespace(self, host: int) -> str:
        return f"{self.prefix}-{host}"

    def ip(self, host: int, lines: Iterable[str]) -> None:
        subprocess.run(["ip", "-n", self.namespace(host), "-batch", "-"], input="\n".join(lines), text=True, check=True)

    @contextlib.contextmanager
    def on(self, host: int) -> Iterator[None]:
        """Moves this thread to a host. Its new sockets and processes stay there."""

        def enter(namespace: int) -> None:
            if ctypes.CDLL(None, use_errno=True).setns(namespace, CLONE_NEWNET) != 0:
                raise RuntimeError(f"setns: {os.strerror(ctypes.get_errno())}")

        with open("/proc/thread-self/ns/net") as home, open(f"/run/netns/{self.namespace(host)}") as there:
            enter(there.fileno())
            try:
                yield
            finally:
                enter(home.fileno())

    def signal(self, hosts: Iterable[int], number: int) -> None:
        for host in hosts:
            for pid in map(int, subprocess.check_output(["ip", "netns", "pids", self.namespace(host)]).split()):
                if pid != os.getpid():
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, number)

    def launch(self, host: int, role: str, *words: str) -> None:
        self.commands[host, role] = words
        with self.on(host):
            self.start(f"h{host}/{role}", *words)

    def run(self, host: int, command: str) -> str:
        with self.on(host):
            return self.shell(f"cd h{host}; export PGHOST={address(host)}; " + command.replace("localhost", address(host)))

    def nodes(self, place: str) -> list[int]:
        servers, arbiters = list(self.layout.servers), list(self.layout.arbiters)
        return {"primary": [1], "one-node": [1], "each-server": servers[::-1], "each-sentinel": arbiters}.get(place, [])

    # Each fault lasts as long as its `with` block.

    @contextlib.contextmanager
    def cut(self, hit: Iterable[int]) -> Iterator[None]:
        """The router drops the packets, and the sender gets no error."""
        pairs = [pair for one in hit for other in set(self.hosts) - set(hit) for pair in ((one, other), (other, one))]
        rules = [f"from {address(sender)} to {address(receiver)} blackhole" for sender, receiver in pairs]
        self.ip(ROUTER, (f"rule add {rule}" for rule in rules))
        yield
        self.ip(ROUTER, (f"rule delete {rule}" for rule in rules))

    @contextlib.contextmanager
    def kill(self, hit: Iterable[int], role: str) -> Iterator[None]:
        for host in hit:
            self.processes[f"h{host}/{role}"].kill()
        yield
        self.restart([(host, role) for host in hit])

    @contextlib.contextmanager
    def crash(self, hit: Iterable[int]) -> Iterator[None]:
        """The processes confirm nothing after the cut, and the cut hides that their connections close."""
        self.signal(hit, signal.SIGSTOP)
        with self.cut(hit):
            self.signal(hit, signal.SIGKILL)
            yield
        self.restart([(host, role) for host, role in self.commands if host in hit])

    def restart(self, processes: list[tuple[int, str]]) -> None:
        for host, role in processes:
            self.stop(f"h{host}/{role}")
            self.launch(host, role, *self.commands[host, role])

    # The clients.

    @abstractmethod
    def saved_settings(self) -> list[str]:
        """Saves the live settings in the folder of the first host, and returns the files for a review."""

    @abstractmethod
    def greet(self, connection: socket.socket) -> None:
        ...

    @abstractmethod
    def confirms(self, connection: socket.socket, number: int) -> bool:
        """Writes the number. Raises OSError if the connection breaks."""

    @abstractmethod
    def primaries(self) -> list[int]:
        """Returns no server while one that may be a primary does not answer."""

    @abstractmethod
    def numbers_on(self, host: int) -> set[int]:
        ...

    @contextlib.contextmanager
    def connect(self, client: int, server: int) -> Iterator[socket.socket]:
        with self.on(client):
            connection = socket.create_connection((address(server), self.port), 1)
        with connection:
            connection.settimeout(SHORTEST_OUTAGE)
            self.greet(connection)
            yield connection

    def keep_writing(self, client: int, server: int, confirmed: dict[int, float], done: threading.Event) -> None:
        """Waits for an answer as long as the server's host is reachable, and reconnects otherwise."""
        while not done.wait(WRITE_INTERVAL):
            with contextlib.suppress(OSError), self.connect(client, server) as connection:
                connection.settimeout(2 * FAULT_SECONDS)
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
                for option, value in (socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (TCP_USER_TIMEOUT, 2000):
                    connection.setsockopt(socket.IPPROTO_TCP, option, value)
                while not done.is_set():
                    if self.confirms(connection, number := next(NUMBERS)):
                        confirmed[number] = time.monotonic()
                    time.sleep(WRITE_INTERVAL)

    def measure(self, fault: Callable[["Hosts"], contextlib.AbstractContextManager[None]]) -> Measured:
        """As in a review, a client beside each server writes to it, and a probe outside of the fault writes to all."""
        probed: dict[int, float] = {}
        local: dict[int, float] = {}
        done = threading.Event()

        def times() -> list[float]:
            return sorted(probed.copy().values())

        def is_served_since(moment: float) -> bool:
            return any(one > moment for one in times())

        for server in self.layout.servers:
            for client, confirmed in (PROBE, probed), (server, local):
                threading.Thread(target=self.keep_writing, args=(client, server, confirmed, done), daemon=True).start()
        try:
            wait_until(lambda: len(probed) * WRITE_INTERVAL > 10, "writes before the fault")
            began = time.monotonic()
            with fault(self):
                time.sleep(FAULT_SECONDS)
                awaits_repair = not is_served_since(time.monotonic() - 10)
            wait_until(lambda: len(self.primaries()) == 1, "one primary after the repair")
            settled = time.monotonic()
            wait_until(lambda: is_served_since(settled + SHORTEST_OUTAGE), "writes after the repair")
        finally:
            done.set()
        written = probed.copy() | local.copy()
        (primary,) = self.primaries()
        missing = sorted(written[number] for number in written.keys() - self.numbers_on(primary))
        gaps = {earlier - began: later - earlier for earlier, later in itertools.pairwise(times()) if later > began}
        spans = [later - earlier for earlier, later in itertools.pairwise(missing)]
        return Measured(
            {round(start, 1): round(gap - WRITE_INTERVAL, 1) for start, gap in gaps.items() if gap > SHORTEST_OUTAGE},
            round(sum(span for span in spans if span <= LONGEST_GAP_IN_LOSS), 1) if missing else None,
            awaits_repair,
        )


def receive_until(connection: socket.socket, is_whole: Callable[[bytes], bool]) -> bytes:
    answer = b""
    while not is_whole(answer):
        if not (part := connection.recv(4096)):
            raise ConnectionResetError
        answer += part
    return answer


class RedisHosts(Hosts):
    port = 6379

    def __init__(self, test: unittest.TestCase, layout: Layout, server_lines: str, sentinel_lines: str) -> None:
        super().__init__(test, layout)
        for host in layout.servers:
            follows = "" if host == 1 else f"replicaof {address(1)} {self.port}\n"
            file = self.write(f"h{host}/redis.conf", f"protected-mode no\ndir {self.folder}/h{host}\n{follows}{server_lines}")
            self.launch(host, "server", "redis-server", str(file))
        replicas = len(layout.servers) - 1
        wait_until(lambda: self.run(1, "redis-cli INFO replication").count("state=online") == replicas, "all replicas")
        monitor = f"sentinel monitor shop {address(1)} {self.port} {len(layout.arbiters) // 2 + 1}\n"
        files = [self.write(f"h{host}/sentinel.conf", monitor + sentinel_lines) for host in layout.arbiters]
        for host, file in zip(layout.arbiters, files):
            self.launch(host, "arbiter", "redis-sentinel", str(file))
        others = replicas + len(files) - 1
        wait_until(lambda: all(file.read_text().count("sentinel known-") == others for file in files), "sentinels that know all")

    def saved_settings(self) -> list[str]:
        self.run(1, "redis-cli CONFIG GET '*' | paste -d' ' - - > live.conf")
        return ["live.conf", "sentinel.conf"]

    def greet(self, connection: socket.socket) -> None:
        """Redis needs no greeting."""

    def confirms(self, connection: socket.socket, number: int) -> bool:
        connection.sendall(f"SADD numbers {number}\r\n".encode())
        return receive_until(connection, lambda answer: answer.endswith(b"\r\n")) == b":1\r\n"

    def primaries(self) -> list[int]:
        roles = {}
        for host in self.layout.servers:
            with contextlib.suppress(OSError), self.connect(host, host) as connection:
                connection.sendall(b"ROLE\r\n")
                roles[host] = receive_until(connection, lambda answer: b"master" in answer or b"slave" in answer)
        return [host for host, role in roles.items() if b"master" in role] if len(roles) == len(self.layout.servers) else []

    def numbers_on(self, host: int) -> set[int]:
        return set(map(int, self.run(host, "redis-cli SMEMBERS numbers").split()))


class PatroniHosts(Hosts):
    port = 5432

    def __init__(self, test: unittest.TestCase, layout: Layout, dcs: str, restapi: str = "", uses_v2: bool = False) -> None:
        super().__init__(test, layout)
        self.environment |= {"PGUSER": "postgres"}
        peers = [f"{address(host)}:2380" for host in layout.arbiters]
        stores = [f"{address(host)}:2379" for host in layout.arbiters]
        for n, host in enumerate(layout.arbiters):
            self.launch(host, "arbiter", *etcd_command(n, peers, stores), *(["--enable-v2"] if uses_v2 else []))
        for host in layout.servers:
            own = address(host)
            text = patroni_file(self.folder / f"h{host}", f"{own}:8008", f"{own}:{self.port}", stores, dcs, restapi)
            text = text.replace("etcd3:", "etcd:") if uses_v2 else text
            self.launch(host, "agent", "patroni", str(self.write(f"h{host}/patroni.yml", text)))
            wait_until(lambda: self.primaries() == [1], "the first primary")
        streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
        wait_until(lambda: self.sql(1, streaming) == str(len(layout.servers) - 1), "all replicas")
        self.sql(1, "CREATE TABLE numbers (number bigint)")

    def sql(self, host: int, statement: str) -> str:
        return self.run(host, f'psql -qAtc "{statement}"').strip()

    def saved_settings(self) -> list[str]:
        self.run(1, "patronictl -c patroni.yml show-config > live.yml")
        return ["patroni.yml", "live.yml"]

    # PostgreSQL's manual describes these messages in "Frontend/Backend Protocol".

    @staticmethod
    def exchange(connection: socket.socket, kind: bytes, content: bytes) -> bytes:
        connection.sendall(kind + struct.pack("!i", 4 + len(content)) + content)
        return receive_until(connection, lambda answer: answer.endswith(b"Z\0\0\0\5I"))

    def greet(self, connection: socket.socket) -> None:
        self.exchange(connection, b"", b"\0\3\0\0user\0postgres\0\0")

    def confirms(self, connection: socket.socket, number: int) -> bool:
        # A warning before the result means that the wait for a replica was cancelled.
        return self.exchange(connection, b"Q", f"INSERT INTO numbers VALUES ({number})\0".encode()).startswith(b"C")

    def primaries(self) -> list[int]:
        # Patroni starts a stopped server as a replica, so its silence hides no primary.
        found = []
        for host in self.layout.servers:
            with contextlib.suppress(OSError), self.connect(host, host) as connection:
                if b"SELECT 1" in self.exchange(connection, b"Q", b"SELECT WHERE NOT pg_is_in_recovery()\0"):
                    found.append(host)
        return found

    def numbers_on(self, host: int) -> set[int]:
        return set(map(int, self.sql(host, "SELECT number FROM numbers").split()))
