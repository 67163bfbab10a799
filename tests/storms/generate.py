#!/usr/bin/env python3
"""Prints seeded scenarios in which every fault ends, so that the system must recover.

A storm has four periods: start-up, faults, a calm time, and a measured time. A family draws the settings
of one kind of system, and declares what must hold at the end.
"""

import argparse
import json
import random
from collections.abc import Callable

import classics
import clusters
import peers
import services
import stores
from system import ANSWERED, FIRST, LAST, MEASURED, Json, System

FAMILIES: dict[str, Callable[[random.Random], System]] = {
    make.__name__.replace("_", "-"): make for module in (clusters, peers, stores, services, classics) for make in module.FAMILIES
}
EXCUSE = "an excuse"  # The `says` of the expectations that come from System.excuses.


def fault(rng: random.Random, system: System) -> Json:
    one, other, *others = rng.sample(system.victims, len(system.victims))
    some = ", ".join([one, *others[: rng.choice([0, 0, 0, 1, len(others)])]])
    restarts: list[Json] = [{"crash": some}, {"crash": one}, {"crash": some, "how": "process"}, {"leave": one, "disk": "kept"}]
    delays: list[Json] = [
        {"pause": one},
        {"split": f"{some} | rest"},
        {"cut": f"{one} -> {other}"},
        {"degrade": rng.choice(["all", one]), "loss": f"{rng.choice([10, 30, 60])}%"},
    ]
    return rng.choice(restarts + delays if system.survives_restarts else delays)


def faults(rng: random.Random, system: System) -> list[Json]:
    """Half of the faults begin soon after the previous one, when the system is still reacting."""
    steps: list[Json] = []
    at = rng.uniform(FIRST, FIRST + 10)
    for number in range(1, rng.randint(1, 3) + 1):
        length = 0.5 * 180 ** rng.random() if rng.random() < 0.5 else rng.uniform(0.5, 90)
        steps.append(
            {"name": f"fault{number}", "at": f"{at:.1f}s", **fault(rng, system), "for": f"{min(length, LAST - at):.1f}s"}
        )
        at = min(at + rng.choice([0, length]) + rng.uniform(0, rng.choice([3, 30])), LAST - 10)
    return steps


def with_resets_and_names(rng: random.Random, system: System, steps: list[Json]) -> list[Json]:
    """Cuts reject their packets, nodes return under new names, and connections are reset."""
    for step in steps:
        if "split" in step or "cut" in step:
            step["how"] = "reject"
        if ("crash" in step or "leave" in step) and system.survives_new_names:
            step["identity"] = "new"
    links = rng.choice(["all", rng.choice(system.victims), " -> ".join(rng.sample(system.victims, 2))])
    return [*steps, {"name": "resets", "at": f"{rng.uniform(FIRST, LAST):.1f}s", "reset": links}]


def draw(family: str, seed: int) -> tuple[random.Random, System, Json]:
    """Returns the generator, the system, and a scenario that has only the faults in its timeline."""
    rng = random.Random(f"{family} {seed}")
    system = FAMILIES[family](rng)
    timeline = faults(rng, system)
    if seed % 5 == 1 and system.survives_resets:  # Its own generator leaves the other draws alone.
        timeline = with_resets_and_names(random.Random(f"resets {family} {seed}"), system, timeline)
    delay = rng.choice(["1ms", {"lognormal": {"median": "5ms", "p99": "20ms"}}])
    streams: list[Json] = [{}, {"streams": {"congestion": "none"}}]
    network = {"delay": delay, **rng.choice(streams)}
    return (
        rng,
        system,
        # A pod restarts its process by itself, whatever a drawn step says.
        {
            "name": f"{family} {seed}",
            "seed": seed,
            "on-purpose": ["idle-step"],
            "nodes": system.nodes,
            "network": network,
            "timeline": timeline,
        },
    )


def steps_before(second: int, steps: list[Json]) -> list[Json]:
    return [step for step in steps if float(step["at"][:-1]) < second and "every" not in step]


def storm(family: str, seed: int) -> Json:
    """Its expectations hold, unless an excuse fails."""
    _, system, file = draw(family, seed)
    length = LAST + system.calm + MEASURED
    timeline = file["timeline"] + system.steps
    if ANSWERED in system.promises.values():  # The replicas can agree only when the writes have stopped.
        timeline.append({"at": f"{length - 10}s", "set": "register-client.rate", "on": "app", "to": "0/s"})
    expect = [{"name": name, "finally": condition} for name, condition in system.promises.items()]
    expect += [{"name": name, "says": EXCUSE, "never": condition} for name, condition in system.excuses.items()]
    return {**file, "length": f"{length}s", "measure-from": f"{length - MEASURED}s", "timeline": timeline, "expect": expect}


def calm(family: str, seed: int) -> Json:
    """It has no fault, counts from the start, and ends while the clients are at work."""
    rng, system, file = draw(family, seed)
    length = rng.randint(60, 120)
    return {**file, "length": f"{length}s", "timeline": [step for step in steps_before(length, system.steps) if "do" in step]}


def condition(rng: random.Random, system: System) -> str:
    left, right = rng.sample(system.numbers, 2)
    order = rng.choice(["==", "!=", "<", ">", ">="])
    promise = rng.choice(list(system.promises.values()))
    conditions = [
        f"{left} {order} {right}",
        f"{left} {order} {rng.choice([0, 1, 3, 100])}",
        f"{left} {order} 50% of {right}",
        f"share({left} of {right}) {order} 50%",
        f"not ({promise})",
        promise,
    ]
    statistic, period = rng.choice(["p50", "p99", "max", "mean"]), rng.choice(["", " during fault1", " from fault1.end"])
    conditions += [f"{statistic}({measure}{period}) {order} 5ms" for measure in system.measures[:1]]
    return rng.choice([" and ", " or "]).join(f"({part})" for part in rng.sample(conditions, rng.choice([1, 1, 2])))


def probes(family: str, seed: int) -> Json:
    """It is short, and often ends during a fault. It has random expectations of each mode, and most of them fail."""
    rng, system, file = draw(family, seed)
    length = rng.randint(95, 130)
    windows: list[Json] = [{}, {"from": "fault1"}, {"from": "20s", "until": "fault1.end"}, {"despite": "fault1"}]
    deadlines: list[Json] = [
        {},
        {"by": "60s"},
        {"after": rng.choice(["fault1", "fault1.end"]), "within": f"{rng.choice([1, 10])}s"},
    ]
    modes: list[Json] = [
        {"finally": condition(rng, system)},
        {"always": condition(rng, system), **rng.choice(windows)},
        {"never": condition(rng, system), **rng.choice(windows)},
        {"at": f"{rng.randint(FIRST, 90)}s", "that": condition(rng, system)},
        {"eventually": condition(rng, system), **rng.choice(deadlines)},
        {"finally": f"{system.numbers[0]} == {system.numbers[1]}"},
    ]
    # A file has one language, in each of the ways to write that.
    language = rng.choice(["", "en", "es"])
    text = {language: "a text"} if language else "a text"
    texts: list[Json] = [{}, {"says": text}, {"says": text, "hint": text}, {"says": text, "fails": text}]
    expect = [{"name": f"probe{number}", **rng.choice(texts), **mode} for number, mode in enumerate(modes, 1)]
    timeline = steps_before(length, file["timeline"] + system.steps)
    return {**file, "about": text, "length": f"{length}s", "timeline": timeline, "expect": expect}


def main() -> None:
    kinds = {make.__name__: make for make in (storm, calm, probes)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kind", choices=kinds)
    parser.add_argument("family", choices=FAMILIES)
    parser.add_argument("seed", type=int)
    arguments = parser.parse_args()
    print(json.dumps(kinds[arguments.kind](arguments.family, arguments.seed), indent=1))


if __name__ == "__main__":
    main()
