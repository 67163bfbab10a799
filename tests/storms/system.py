"""What a family declares about its system, and the parts that several families share."""

import random
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
FIRST = 30  # No fault begins before this second.
LAST = 180  # All faults have ended by this second.
MEASURED = 30  # Metrics count only the last seconds of a run.

ANSWERED = "register.ok > 0 and register.not-ok == 0"
SERVED = "request.ok > 0 and request.not-ok == 0"
RING = [("a", "b"), ("b", "c"), ("c", "a")]


@dataclass
class System:
    nodes: Json
    victims: list[str]  # These node sets crash and pause. They also make the sides of cuts.
    promises: dict[str, str]  # These conditions must hold at the end.
    numbers: list[str]  # Random expectations compare these values.
    measures: list[str] = field(default_factory=list)
    steps: list[Json] = field(default_factory=list)  # The workload and the operator.
    # If one of these conditions is ever true, the real system would not recover either.
    excuses: dict[str, str] = field(default_factory=dict)
    calm: int = 150  # Seconds between the last fault and the measured time.
    survives_restarts: bool = True  # False: its page promises nothing after a restart, so no node crashes.
    survives_new_names: bool = True  # False: the real system needs an operator after a change of name.
    survives_resets: bool = True  # False: its page promises nothing once a connection has broken.


def do(at: float, command: str, on: str, **details: Any) -> Json:
    return {"at": f"{at:.1f}s", "do": command, "on": on, **details}


def pick(rng: random.Random, **options: list[Any]) -> Json:
    return {name.replace("_", "-"): rng.choice(values) for name, values in options.items()}


def one_of(rng: random.Random, *options: Json) -> Json:
    return rng.choice(options)


def client(**settings: Any) -> Json:
    return {"register-client": {"rate": "1/s", "keys": 4, **settings}}
