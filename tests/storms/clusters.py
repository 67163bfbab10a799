"""Families of Pekko clusters."""

import random
from typing import Any

from system import ANSWERED, LAST, Json, System, client, do, pick


def cluster(rng: random.Random, layers: list[Any], promises: dict[str, str], numbers: list[str]) -> System:
    """A Pekko cluster. A supervisor restarts the members that the resolver has stopped."""
    names = list("abcde"[: rng.choice([3, 3, 4, 5])])
    strategy = rng.choice(["keep-majority", "keep-majority", "keep-oldest", "down-all"])
    membership = {"shutdown-after-unsuccessful-join-seed-nodes": "30s", **pick(rng, discovery=["seed-nodes", "bootstrap"])}
    stack = ["phi-accrual", {"membership": membership}, {"split-brain": {"strategy": strategy}}, *layers]
    every = rng.randint(10, 40)
    return System(
        {"member": {"names": ", ".join(names), "stack": stack}},
        names,
        {"all-up": f"all of member: (status == up and size(up-members) == {len(names)} and unreachable == {{}})", **promises},
        ["size(a.members)", "size(b.unreachable)", "count(downed)", "count(removed)", *numbers],
        steps=[
            {"name": "supervisor", "at": "45s", "restart": "member that is down", "every": f"{every}s", "times": 300 // every}
        ],
        # A first seed node that restarts during a cut founds a cluster of its own.
        excuses={"second-cluster": "two-clusters"},
        calm=270,
    )


def akka(rng: random.Random) -> System:
    system = cluster(
        rng,
        [{"singleton": pick(rng, use_lease=[False, True], stopping=["0s", "5s"])}],
        {"one-singleton": "exactly 1 of member: instance"},
        ["count(singleton.starts)"],
    )
    system.nodes["arbiter"] = {"stack": ["lease"]}
    system.victims = [*system.victims, "arbiter"]
    return system


def shards(rng: random.Random) -> list[Any]:
    settings = pick(
        rng,
        remember_entities=[False, True],
        rebalancing=["old-least-shards", "new-least-shards"],
        removal_margin=["0s", "1ms", "1ms"],
        idle_timeout=["120s", "120s", "10s"],
    )
    return ["replicated-data", "singleton", {"sharding": {"number-of-shards": 8, **settings}}]


def sharding(rng: random.Random) -> System:
    promises = {
        "answered": "visits.made > 0 and visits.given-up == 0",
        "one-coordinator": "exactly 1 of member: sharding.coordinates",
        "registered": "all of member: (registered and kept == 0)",
        "single": "not entity.held-twice",
    }
    system = cluster(
        rng,
        [*shards(rng), {"visits": {"rate": "1/s", "entities": 16}}],
        promises,
        ["a.shards", "b.entities", "sum(entities of member)", "visits.given-up"],
    )
    system.measures = ["visits.answer", "sharding.wait"]
    if rng.random() < 0.3:  # The coordinator's table is in a journal.
        system.nodes["member"]["stack"].insert(-2, "journal")
        system.nodes["database"] = {"stack": [{"journal-store": {"unique-key": True}}]}
        system.victims = [*system.victims, "database"]
    return system


def bank(rng: random.Random) -> System:
    promises = {"answered": "tom.pending == 0", "whole": "database.sum == 1000USD", "settled": "all of member: under-way == 0"}
    system = cluster(
        rng,
        [*shards(rng), "journal", "bank"],
        promises,
        ["tom.done", "tom.pending", "database.events", "sum(under-way of member)"],
    )
    system.nodes["tom"] = {
        "stack": [{"bank-client": {"begin": "15s", "transfers": "20/min", "balances": "0/s", "patience": "5s"}}]
    }
    system.nodes["database"] = {"stack": [{"journal-store": {"unique-key": True}}, "bank-books"]}
    system.victims = [*system.victims, "database"]
    system.steps.append({"at": "200s", "set": "bank-client.transfers", "on": "tom", "to": "0/s"})
    system.measures = ["bank.latency"]
    return system


def replicated_data(rng: random.Random) -> System:
    settings = pick(rng, durable=[False, True], delta_crdt=[True, True, False], write_level=["local", "majority"])
    system = cluster(
        rng,
        [{"replicated-data": {"pruning-interval": "5s", "max-pruning-dissemination": "20s", **settings}}],
        {"agree": "distinct(digest of member) == 1", "has-data": "all of member: keys > 0"},
        ["a.elements", "b.total", "sum(keys of member)", "distinct(digest of member)"],
    )
    for at in [*(rng.uniform(20, LAST) for _ in range(24)), 400]:
        commands: list[tuple[str, Json]] = [
            ("add", {"key": "set", "element": rng.choice("xyz")}),
            ("remove", {"key": "set", "element": rng.choice("xyz")}),
            ("increment", {"key": "count"}),
            ("increment", {"key": "map", "entry": rng.choice("xy")}),
            ("add", {"key": "multi", "entry": rng.choice("xy"), "element": rng.choice("pq")}),
            ("write", {"key": "cell", "value": int(at)}),
        ]
        command, details = rng.choice(commands)
        system.steps.append(do(at, f"replicated-data.{command}", rng.choice(system.victims), **details))
    return system


def register(rng: random.Random) -> System:
    promises = {"answered": ANSWERED, "one-primary": "exactly 1 of member: primary", "agree": "distinct(store of member) == 1"}
    system = cluster(rng, ["register"], promises, ["a.writes", "b.epoch", "register.not-ok"])
    system.nodes["app"] = {"count": 2, "stack": [client()]}
    system.measures = ["register.latency"]
    return system


def entity_store(rng: random.Random) -> System:
    promises = {"answered": ANSWERED, "single": "not entity.held-twice"}
    system = cluster(rng, [*shards(rng), "journal", "entity-store"], promises, ["a.shards", "app1.done", "register.not-ok"])
    system.nodes["app"] = {"count": 2, "stack": [client()]}
    system.nodes["database"] = {"stack": [{"journal-store": {"unique-key": True}}]}
    system.victims = [*system.victims, "database"]
    system.measures = ["register.latency"]
    return system


FAMILIES = [akka, sharding, bank, replicated_data, register, entity_store]
