"""Families of equal nodes that spread news or watch each other."""

import random

from system import LAST, RING, Json, System, do, one_of, pick


def tsae(rng: random.Random) -> System:
    names = list("abcde")
    settings = pick(
        rng,
        partner=["random", "oldest-first", "ring"],
        preparation=["0s", "200ms"],
        interval=["4s", {"exponential": {"mean": "4s"}}],
    )
    # Seed 865588: with a fixed interval, two sites of a ring always found their partners busy.
    if settings["partner"] == "ring":
        settings["interval"] = {"exponential": {"mean": "4s"}}
    return System(
        {"site": {"names": "a..e", "stack": [{"tsae": settings}]}},
        names,
        {"agree": "distinct(digest of site) == 1", "purged": "all of site: entries == 0"},
        ["a.entries", "b.entries", "sum(entries of site)", "distinct(digest of site)", "count(gave-up)"],
        ["tsae.delay"],
        [do(rng.uniform(1, LAST), "tsae.write", rng.choice(names), text=f"t{i}") for i in range(12)],
        calm=240,
    )


def gossip(rng: random.Random) -> System:
    names = list("abcdef")
    settings = pick(rng, way=["push", "pull", "push-pull"], fanout=[1, 2], phase=["random", "lock-step"]) | one_of(
        rng, {}, {"connections": 1, "hunts": 2}
    )
    return System(
        {"site": {"names": "a..f", "stack": [{"gossip": {"style": "anti-entropy", **settings}}]}},
        names,
        {"agree": "distinct(news-digest of site) == 1 and a.knows"},
        ["a.news", "b.news", "sum(news of site)", "count(learns)"],
        [],
        [do(at, "gossip.tell", rng.choice(names), news=i + 1) for i, at in enumerate([20, 50, 80, 110, 190])],
        calm=240,
    )


def swim(rng: random.Random) -> System:
    settings = pick(
        rng,
        suspicion=[True, True, False],
        selection=["round-robin", "random"],
        send_error=["counts", "ignored"],
        phase=["random", "lock-step"],
    )
    return System(
        {"member": {"names": "a..e", "stack": [{"swim": {"reconnect": "10s", **settings}}]}},
        list("abcde"),
        {"whole": "all of member: (members == {a..e} and under-suspicion == {})"},
        ["size(a.members)", "b.incarnation", "sum(failed-rounds of member)", "count(faulty)"],
    )


def memberlist(rng: random.Random) -> System:
    system = swim(rng)
    system.nodes["member"]["stack"] = [{"swim": {"like": "memberlist", "reconnect": "10s"}}]
    return system


def beam(rng: random.Random) -> System:
    names = list("abcd")
    settings = pick(rng, net_ticktime=["8s", "20s", "60s"], prevent_overlapping_partitions=[True, True, False])
    steps = [do(rng.uniform(5, LAST), "beam.register", rng.choice(names), process=f"p{i % 3}", scope="global") for i in range(5)]
    steps += [do(330 + i, "beam.register", name, process=f"late-{name}", scope="global") for i, name in enumerate(names)]
    return System(
        {"vm": {"names": "a..d", "stack": [{"beam": {"discovery": "kubernetes-pods", **settings}}]}},
        names,
        {"mesh": "all of vm: size(nodes) == 3", "registers": "erlang.register.ok == 4"},
        ["a.connections", "b.registered-names", "sum(own-names of vm)", "count(nodedown)"],
        [],
        steps,
    )


def epmd(rng: random.Random) -> System:
    nodes: Json = {
        "mapper": {"count": 3, "host": "h1..h3", "stack": ["epmd"]},
        "vm": {"names": "a..c", "host": "h1..h3", "stack": [{"beam": {"net-ticktime": rng.choice(["8s", "60s"])}}]},
    }
    steps = [do(at + i, "beam.ping", one, to=other) for at in (2, 300) for i, (one, other) in enumerate(RING)]
    numbers = ["a.connections", "size(mapper1.registered)", "count(nodedown)"]
    return System(nodes, ["host h1", "host h2", "host h3"], {"mesh": "all of vm: size(nodes) == 2"}, numbers, [], steps)


def detector(rng: random.Random) -> Json:
    heartbeat = pick(rng, connection=[False, False, True], phase=["lock-step", "random"])
    heartbeat |= {"lane": "beats"} if heartbeat.get("connection") else {}
    detectors: list[Json] = [{"heartbeat": heartbeat}, {"nfd-s": {}}, {"net-ticks": {"tick-time": "8s"}}, {"phi-accrual": {}}]
    return rng.choice(detectors)


def detectors(rng: random.Random) -> System:
    numbers = ["size(a.suspects)", "count(suspect)", "size(b.suspects)"]
    nodes = {"n": {"names": "a..d", "stack": [detector(rng)]}}
    return System(nodes, list("abcd"), {"trusted": "all of n: suspects == {}"}, numbers)


def status_news(rng: random.Random) -> System:
    stack = [
        {"heartbeat": {"monitor": {"ring": {"k": rng.choice([2, 3])}}}},
        {"gossip": {"style": "anti-entropy"}},
        "status-news",
    ]
    numbers = ["size(a.status-news.suspects)", "size(b.status-news.suspects)", "a.news"]
    promises = {"trusted": "all of n: status-news.suspects == {}"}
    return System({"n": {"names": "a..f", "stack": stack}}, list("abcdef"), promises, numbers)


def broadcast(rng: random.Random) -> System:
    names = list("abcd")
    orders: list[list[Json]] = [[], [{"causal-broadcast": {}}], [{"total-order-broadcast": {"sequencer": "a"}}]]
    order = rng.choice(orders)
    promises = {"delivered": "all of n: notes == 12"}
    if order == orders[-1]:
        promises["one-order"] = "distinct(order of n) == 1"
    steps = [do(rng.uniform(1, LAST), "notice-board.post", "poster", text=f"t{i}") for i in range(12)]
    nodes = {
        "n": {"names": "a..d, poster", "stack": [{"reliable-broadcast": pick(rng, relay=[True, False])}, *order, "notice-board"]}
    }
    return System(
        nodes,
        names,
        promises,
        ["a.notes", "b.notes", "sum(notes of n)"],
        [],
        steps,
        survives_restarts=False,
        survives_resets=False,
    )


FAMILIES = [tsae, gossip, swim, memberlist, beam, epmd, detectors, status_news, broadcast]
