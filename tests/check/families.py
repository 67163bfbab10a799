"""A small system of each family of protocols, for tests that combine them."""

from dataclasses import dataclass, field


@dataclass
class System:
    nodes: dict
    # Steps without their time.
    commands: list = field(default_factory=list)
    # A condition that holds at the end of a run without faults.
    holds: str = ""


def group(count, *stack, **more):
    return {"count": count, "stack": list(stack), **more}


def client(servers):
    return group(1, {"register-client": {"servers": servers, "rate": "2/s"}})


def command(name, on, **fields):
    return {"do": name, "on": on, **fields}


# Each function puts the prefix `p` before the names of its groups.


def paxos(p):
    return System({p + "px": group(3, "paxos")}, [command("paxos.propose", p + "px1", value=p + "tea")], f"{p}px1.decided")


def commit(p):
    return System(
        {p + "tc": group(3, "two-phase-commit")},
        [command("two-phase-commit.begin", p + "tc1")],
        f"all of {p}tc: outcome == commit",
    )


def clocks(p):
    commands = [command("clock-sync.sync", p + "ck2"), command("clock-sync.write", p + "ck1")]
    return System({p + "ck": group(2, {"clock-sync": {"poll": "5s"}})}, commands, f"all of {p}ck: synchronised")


def snapshot(p):
    return System(
        {p + "gs": group(3, "global-snapshot")}, [command("global-snapshot.start", p + "gs1")], f"all of {p}gs: finished"
    )


def swim(p):
    return System({p + "sw": group(3, "swim")}, [], f"distinct(members of {p}sw) == 1")


def balancer(p):
    return System(
        {
            p + "web": group(2, "server"),
            p + "lb": group(1, {"load-balancer": {"targets": p + "web"}}),
            p + "us": group(1, {"load": {"targets": p + "lb", "rate": "2/s"}}),
        }
    )


def raft(p):
    return System({p + "rf": group(3, "raft", "raft-store"), p + "rc": client(p + "rf")}, [], f"exactly 1 of {p}rf: leader")


def backup(p):
    return System(
        {p + "pb": group(2, "heartbeat", "primary-backup"), p + "pc": client(p + "pb")}, [], f"exactly 1 of {p}pb: primary"
    )


def pekko(p):
    stack = ["phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}}, "singleton"]
    return System({p + "ak": group(3, *stack)}, [], f"exactly 1 of {p}ak: instance")


def quorum(p):
    return System({p + "qs": group(3, "quorum-store"), p + "qc": client(p + "qs")})


def redis(p):
    host = f"{p}r1..{p}r3"
    nodes = {
        p + "rd": group(3, {"primary-replica": {"engine": "redis"}}, host=host),
        p + "se": group(3, {"sentinel": {"quorum": 2}}, host=host),
        p + "dc": client(p + "rd"),
    }
    return System(nodes, [], f"exactly 1 of {p}rd: primary")


def postgres(p):
    host = f"{p}h1..{p}h2"
    nodes = {
        p + "pg": group(2, "primary-replica", host=host),
        p + "mg": group(2, {"repmgr": {"failover": "automatic"}}, host=host),
        p + "gc": client(p + "pg"),
    }
    return System(nodes, [], f"exactly 1 of {p}pg: primary")


def erlang(p):
    commands = [command("beam.ping", p + "vm2", to=p + "vm1"), command("beam.register", p + "vm1", process="job", scope="global")]
    return System({p + "vm": group(2, "beam")}, commands, f"all of {p}vm: connections > 0")


def rumour(p):
    return System({p + "go": group(3, "heartbeat", "gossip", "status-news")})


def tsae(p):
    return System(
        {p + "ts": group(2, "tsae")}, [command("tsae.write", p + "ts1", text=p)], f"distinct(tsae.digest of {p}ts) == 1"
    )


def board(p):
    return System(
        {p + "nb": group(2, "reliable-broadcast", "notice-board")},
        [command("notice-board.post", p + "nb1", text=p)],
        f"distinct(order of {p}nb) == 1",
    )


def actors(p):
    return System(
        {
            p + "ac": group(1, "actor-system", {"actor": {"path": "carts"}}),
            p + "cl": group(1, {"actor-client": {"at": p + "ac1", "path": "carts", "rate": "2/s"}}),
        }
    )


def shards(p):
    return System({p + "sh": group(2, {"sharded-store": {"keys": 20}}), p + "sc": client(p + "sh")}, [], f"none of {p}sh: moving")


FAMILIES = [
    paxos,
    commit,
    clocks,
    snapshot,
    swim,
    balancer,
    raft,
    backup,
    pekko,
    quorum,
    redis,
    postgres,
    erlang,
    rumour,
    tsae,
    board,
    actors,
    shards,
]


def scenario(*systems, commands_at="1s"):
    """Puts the systems side by side. Each has its own `system` if there are several."""
    whole = {"length": "20s", "nodes": {}, "timeline": [], "expect": []}
    for number, system in enumerate(systems):
        own = {"system": f"s{number}"} if len(systems) > 1 else {}
        whole["nodes"] |= {name: one | own for name, one in system.nodes.items()}
        whole["timeline"] += [{"at": commands_at, **step} for step in system.commands]
        whole["expect"] += [{"finally": system.holds}] if system.holds else []
    return whole
