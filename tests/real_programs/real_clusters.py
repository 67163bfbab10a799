"""Starts real clusters of Redis, Patroni and Erlang on 127.0.0.1. real_hosts.py builds on it."""

import json
import os
import pwd
import shlex
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

HOST = "127.0.0.1"
SECRET = "not-for-output"
PATIENCE = 180


def free_ports(count: int) -> list[int]:
    sockets = [socket.create_server((HOST, 0)) for _ in range(count)]
    ports = [one.getsockname()[1] for one in sockets]
    for one in sockets:
        one.close()
    return ports


def wait_until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(f"this never happened: {what}")
        time.sleep(0.5)


class Cluster:
    """Processes in a folder of their own. PostgreSQL refuses to run as root, so root starts them as nobody."""

    def __init__(self, test: unittest.TestCase, parent: str | None = None) -> None:
        self.folder = Path(tempfile.mkdtemp(dir=parent))
        self.processes: dict[int | str, subprocess.Popen[bytes]] = {}
        self.user: dict[str, Any] = {}
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "LC_ALL": "C.UTF-8"}
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            self.user = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
            os.chown(self.folder, nobody.pw_uid, nobody.pw_gid)
        test.addCleanup(self.close)

    def close(self) -> None:
        for name in reversed(list(self.processes)):
            self.stop(name)
        shutil.rmtree(self.folder)

    def start(self, name: int | str, *words: str) -> None:
        with open(self.folder / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(
                words, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **self.user
            )

    def stop(self, name: int | str) -> None:
        process = self.processes.pop(name)
        process.send_signal(signal.SIGTERM)
        try:
            process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            process.kill()

    def shell(self, script: str, text: str = "") -> str:
        ended = subprocess.run(
            ["bash", "-c", script], cwd=self.folder, env=self.environment, input=text, capture_output=True, text=True, **self.user
        )
        return str(ended.stdout + ended.stderr)

    def write(self, name: str, text: str) -> Path:
        self.shell(f"cat > {name}", text)
        return self.folder / name


class Redis(Cluster):
    def __init__(self, test: unittest.TestCase, master: str) -> None:
        super().__init__(test)
        ports = free_ports(6)
        self.master, self.servers, self.sentinels = master, ports[:3], ports[3:]
        for port in self.servers:
            follows = "" if port == ports[0] else f"replicaof {HOST} {ports[0]}\n"
            self.shell(f"mkdir {port}")
            self.write(
                f"{port}.conf", f"bind {HOST}\nport {port}\ndir {self.folder}/{port}\nrepl-diskless-sync-delay 0\n{follows}"
            )
            self.start_server(port)
        wait_until(self.is_whole, "two replicas")
        for port in self.sentinels:
            self.write(f"{port}.conf", f"bind {HOST}\nport {port}\nsentinel monitor {master} {HOST} {ports[0]} 3\n")
            self.start(port, "redis-sentinel", f"{self.folder}/{port}.conf")
        first = self.folder / f"{self.sentinels[0]}.conf"
        wait_until(lambda: first.read_text().count("sentinel known-") == 4, "a sentinel that knows the others")

    def start_server(self, port: int) -> None:
        self.start(port, "redis-server", f"{self.folder}/{port}.conf")

    def run(self, port: int, command: str) -> str:
        """The printed commands name Sentinel's usual port. This function replaces it with the test's."""
        return self.shell(f'redis-cli() {{ [[ $1 != -p ]] || shift 2; command redis-cli -h {HOST} -p {port} "$@"; }}; {command}')

    def is_whole(self) -> bool:
        return self.run(self.servers[0], "redis-cli INFO replication").count("state=online") == 2

    def nodes(self, place: str) -> list[int]:
        return {"primary": self.servers[:1], "each-server": self.servers[::-1], "each-sentinel": self.sentinels}.get(place, [])


def etcd_command(n: int, peers: list[str], stores: list[str]) -> list[str]:
    """Each list has the address and the port of all members: for the other members, and for clients."""
    members = ",".join(f"e{position}=http://{peer}" for position, peer in enumerate(peers))
    urls = [f"--{flag}-peer-urls=http://{peers[n]}" for flag in ("listen", "initial-advertise")]
    urls += [f"--{flag}-client-urls=http://{stores[n]}" for flag in ("listen", "advertise")]
    return ["etcd", f"--name=e{n}", f"--initial-cluster={members}", *urls]


def patroni_file(folder: Path, api: str, server: str, stores: list[str], dcs: str, restapi: str = "") -> str:
    """The member has the name of its folder. `dcs` and `restapi` are keys of these sections, separated by commas."""
    programs = max(Path("/usr/lib/postgresql").glob("*/bin/postgres"), key=lambda path: int(path.parts[-3])).parent
    return f"""scope: shop
name: {folder.name}
restapi: {{listen: "{api}", connect_address: "{api}", {restapi}}}
etcd3:
  hosts: {",".join(stores)}
bootstrap:
  dcs: {{{dcs}}}
  initdb: [no-sync]
postgresql:
  listen: {server}
  connect_address: {server}
  data_dir: {folder}/data
  bin_dir: {programs}
  pgpass: {folder}/pgpass
  pg_hba: [host all all all trust, host replication all all trust]
  parameters: {{unix_socket_directories: {folder}}}
  authentication:
    superuser: {{username: postgres, password: {SECRET}}}
    replication: {{username: copier, password: {SECRET}}}
"""


class Patroni(Cluster):
    def __init__(self, test: unittest.TestCase) -> None:
        super().__init__(test)
        ports = free_ports(12)
        peers, clients, self.apis, self.ports = (ports[at : at + 3] for at in range(0, 12, 3))
        stores = [f"{HOST}:{port}" for port in clients]
        for n in range(3):
            self.start(f"e{n}", *etcd_command(n, [f"{HOST}:{port}" for port in peers], stores))
        for n in range(3):
            self.shell(f"mkdir db{n}")
            api, server = f"{HOST}:{self.apis[n]}", f"{HOST}:{self.ports[n]}"
            dcs = "ttl: 30, loop_wait: 3, retry_timeout: 10"
            self.write(f"db{n}.yml", patroni_file(self.folder / f"db{n}", api, server, stores, dcs))
            self.start(f"db{n}", "patroni", f"db{n}.yml")
        wait_until(lambda: self.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == "2", "two replicas")

    def get(self, n: int, path: str) -> str:
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"http://{HOST}:{self.apis[n]}{path}"
            ) as answer:
                return str(answer.read(), "utf-8")
        except OSError:
            return ""

    def primaries(self) -> list[int]:
        return [n for n in range(3) if self.get(n, "/primary")]

    def run(self, n: int, command: str) -> str:
        """Replaces the placeholders of the printed commands, as their steps demand."""
        command = command.replace("localhost:8008", f"{HOST}:{self.apis[n]}").replace("-c patroni.yml", f"-c db{n}.yml")
        return self.shell(f"export PGHOST={HOST} PGPORT={self.ports[n]} PGUSER=postgres; {command}")

    def sql(self, statement: str) -> str:
        return "".join(self.run(n, f'timeout 20 psql -qAtc "{statement}"') for n in self.primaries()).strip()

    def settings(self) -> Any:
        return json.loads(self.get(self.primaries()[0], "/config"))

    def nodes(self, place: str) -> list[int]:
        return {"primary": self.primaries(), "one-node": [0], "each-server": [0, 1, 2]}.get(place, [])


class Erlang(Cluster):
    def __init__(self, test: unittest.TestCase, flags: str) -> None:
        super().__init__(test)
        self.environment |= {"ERL_EPMD_PORT": str(free_ports(1)[0]), "ERL_EPMD_ADDRESS": HOST}
        self.flags = (
            f"-start_epmd false -setcookie {self.folder.name} -noshell -kernel inet_dist_use_interface {{127,0,0,1}}".split()
        )
        self.start("epmd", "epmd")
        wait_until(lambda: "up and running" in self.shell("epmd -names"), "epmd")
        for name in "abc":
            self.start(name, *self.command(name, [*self.flags, *flags.split()]))
        wait_until(
            lambda: self.erlang("a", f"[net_adm:ping(N) || N <- ['b@{HOST}', 'c@{HOST}']].") == "[pong,pong]", "three nodes"
        )

    def command(self, name: str, flags: list[str]) -> list[str]:
        return ["erl", "-name", f"{name}@{HOST}", *flags]

    def run(self, name: str, command: str) -> str:
        return self.erlang(name, command)

    def erlang(self, name: str, command: str) -> str:
        """Evaluates expressions on a node, as a remote shell does."""
        self.write("command", command)
        code = f"""{{ok, Text}} = file:read_file("command"), {{ok, Tokens, _}} = erl_scan:string(binary_to_list(Text)),
            {{ok, Expressions}} = erl_parse:parse_exprs(Tokens),
            {{value, Value, _}} = rpc:call('{name}@{HOST}', erl_eval, exprs, [Expressions, []]),
            io:format("~w", [Value]), halt()."""
        words = ["erl", "-name", f"shell@{HOST}", "-hidden", *self.flags, "-eval", code]
        return str(
            subprocess.run(words, cwd=self.folder, env=self.environment, capture_output=True, text=True, **self.user).stdout
        )

    def nodes(self, place: str) -> list[str]:
        return {"one-node": ["a"], "each-server": list("abc")}.get(place, [])


class Elixir(Erlang):
    def command(self, name: str, flags: list[str]) -> list[str]:
        return ["elixir", "--name", f"{name}@{HOST}", "--erl", " ".join(flags), "--no-halt"]

    def run(self, name: str, command: str) -> str:
        """Evaluates a line on a node, as a remote IEx does."""
        words = ["elixir", "--name", f"iex@{HOST}", "--hidden", "--erl", " ".join(self.flags)]
        return self.shell(shlex.join([*words, "--rpc-eval", f"{name}@{HOST}", f"IO.inspect(({command}))"]))
