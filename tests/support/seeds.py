"""The seeds of a test that draws its cases."""

import os

# `./netsplit test` derives it from the commit for the group `sweeps`. All other tests begin with 1.
FIRST_SEED = int(os.environ.get("NETSPLIT_SEED", "1"))


def seeds(count: int) -> range:
    return range(FIRST_SEED, FIRST_SEED + count)
