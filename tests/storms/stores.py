"""Families of replicated and partitioned stores."""

import random

from peers import detector
from system import ANSWERED, RING, Json, System, client, do, pick


def mnesia(rng: random.Random) -> System:
    stack = [{"beam": {"net-ticktime": rng.choice(["8s", "60s"])}}, {"mnesia": pick(rng, majority=[True, False])}]
    steps = [do(260 + 5 * i, "beam.ping", one, to=other) for i, (one, other) in enumerate(RING)]
    steps += [do(at, "mnesia.restart", "any 1 of vm that is waiting") for at in (280, 290, 300)]
    return System(
        {"vm": {"names": "a..c", "stack": stack}, "app": {"count": 2, "stack": [client()]}},
        list("abc"),
        {
            "answered": ANSWERED,
            "joined": "not database-split and not table-awaited",
            "agree": "distinct(mnesia.store of vm) == 1",
        },
        ["a.rows", "app1.done", "sum(rows of vm)", "register.not-ok"],
        ["register.latency"],
        steps,
        # Mnesia never repairs a split.
        {"inconsistent": "some of vm: split-from != {}"},
        survives_resets=False,  # Each reset is such a split, and would only excuse the storm.
    )


def raft(rng: random.Random) -> System:
    names = [f"s{i + 1}" for i in range(rng.choice([3, 3, 5]))]
    settings = pick(rng, pre_vote=[True, False], check_quorum=[True, False], transport=["tcp", "datagrams"])
    settings |= rng.choice([{}, {"snapshot-count": 10, "snapshot-catchup-entries": 3, "batch": 4}])
    return System(
        {
            "server": {"names": ", ".join(names), "stack": [{"raft": settings}, "raft-store"]},
            "app": {"count": 2, "stack": [client()]},
        },
        names,
        {
            "answered": ANSWERED,
            "one-leader": "exactly 1 of server: leader",
            "agree": "distinct(store of server) == 1 and distinct(committed of server) == 1",
        },
        ["s1.committed", "s2.committed", "s3.term", "sum(entries of server)", "app1.done", "register.not-ok"],
        ["register.latency"],
    )


def quorum_store(rng: random.Random) -> System:
    settings = pick(
        rng,
        sloppy=[False, True],
        reads_ask=["all", "quorum"],
        blocking_repair=[False, True],
        sync=["each-write", "periodic"],
        asks=["all", "all", "quorum"],
    )
    return System(
        {"n": {"names": "a..e", "stack": [{"quorum-store": settings}]}, "app": {"count": 2, "stack": [client()]}},
        list("abcde"),
        {"answered": ANSWERED, "handed-over": "all of n: (hints == 0 and coordinates == 0)"},
        ["a.hints", "b.keys", "sum(hints of n)", "quorums.missed", "app1.done"],
        ["register.latency", "quorum-store.write"],
        calm=60,
    )


def databases(rng: random.Random, server: Json, others: Json) -> System:
    nodes = {
        "db": {"count": 3, "host": "h1..h3", "stack": [{"primary-replica": server}]},
        **{name: {"count": 3, "host": "h1..h3", "stack": stack} for name, stack in others.items()},
        "app": {"count": 2, "stack": [client()]},
    }
    promises = {
        "answered": ANSWERED,
        "one-primary": "exactly 1 of db: primary",
        "streaming": "exactly 2 of db: streaming",
        "agree": "distinct(store of db) == 1",
    }
    victims = rng.choice(
        [
            ["host h1", "host h2", "host h3"],
            [f"{group}{i}" for group in ["db", *others] for i in (1, 2, 3)],
            ["db1", "db2", "db3"],
        ]
    )
    return System(
        nodes,
        victims,
        promises,
        ["db1.received", "db2.applied", "sum(applied of db)", "app1.done", "register.not-ok"],
        ["register.latency", "primary-replica.lag"],
    )


def patroni(rng: random.Random) -> System:
    settings = pick(rng, failsafe_mode=[False, True], watchdog=[False, True])
    settings |= rng.choice([{}, {"synchronous-mode": True}, {"synchronous-mode": True, "synchronous-mode-strict": True}])
    system = databases(rng, {}, {"agent": [{"patroni": {"use-pg-rewind": True, **settings}}], "etcd": ["raft", "lease-store"]})
    # Both modes store the names of the members that may lead.
    system.survives_new_names = not (settings.get("synchronous-mode") or settings["failsafe-mode"])
    return system


def sentinel(rng: random.Random) -> System:
    settings = pick(rng, down_after_milliseconds=["5s", "30s"], failover_timeout=["20s", "60s"])
    system = databases(
        rng,
        {"engine": "redis", **pick(rng, min_replicas_to_write=[0, 1], appendonly=[True, True, False])},
        {"sentinel": [{"sentinel": settings}]},
    )
    system.promises["one-name"] = "distinct(master of sentinel) == 1"
    system.calm = 270
    return system


def orchestrator(rng: random.Random) -> System:
    system = databases(rng, pick(rng, replication=["async", "semi-sync"]), {})
    system.nodes["watch"] = {
        "stack": [{"orchestrator": pick(rng, fences=[True, False], patience=["10s", "30s"], ask_every=["2s"])}]
    }
    system.victims = ["db1", "db2", "db3", "watch"]
    return system


def repmgr(rng: random.Random) -> System:
    settings = pick(rng, reconnect_attempts=[2, 6], primary_visibility_consensus=[False, True])
    system = databases(rng, {}, {"agent": [{"repmgr": {"failover": "automatic", **settings}}]})
    # Nobody demotes the old primary.
    system.excuses = {"old-primary": "two-primaries"}
    return system


def primary_backup(rng: random.Random) -> System:
    stack = [detector(rng), {"primary-backup": pick(rng, replication=["sync", "async"])}]
    promises = {"answered": ANSWERED, "one-primary": "exactly 1 of replica: primary", "agree": "distinct(store of replica) == 1"}
    return System(
        {"replica": {"names": "a..c", "stack": stack}, "app": {"count": 2, "stack": [client()]}},
        list("abc"),
        promises,
        ["a.writes", "b.epoch", "sum(writes of replica)", "register.not-ok"],
        ["register.latency"],
    )


def read_back(rng: random.Random) -> System:
    server = {"forwards-writes": True, "reads": "any", **pick(rng, replication=["async", "sync"])}
    # Only programs use the controller, so it has no family of its own.
    user = {"near": "b", "stack": ["read-back", "shard-controller"]}
    nodes = {"db": {"names": "a..c", "stack": [{"primary-replica": server}]}, "user": user}
    promises = {"answered": f"{ANSWERED} and user.written > 0", "streaming": "exactly 2 of db: streaming"}
    promises["published"] = "user.published == 1"
    return System(nodes, [*"abc", "user"], promises, ["user.written", "user.stale", "b.applied"], ["register.latency"])


def sharded_store(rng: random.Random) -> System:
    store = {"shards": "a..c", "keys": 200, **pick(rng, method=["ring", "rendezvous"])}
    nodes = {"shelf": {"names": "a..d", "stack": [{"sharded-store": store}]}, "app": {"count": 2, "stack": [client(keys=200)]}}
    steps = [do(rng.uniform(20, 100), "sharded-store.take-shard", "d")]
    promises = {"answered": ANSWERED, "settled": "none of shelf: moving"}
    return System(
        nodes, list("abcd"), promises, ["a.keys", "d.keys", "keys.moved", "register.not-ok"], ["register.latency"], steps
    )


FAMILIES = [mnesia, raft, quorum_store, patroni, sentinel, orchestrator, repmgr, primary_backup, read_back, sharded_store]
