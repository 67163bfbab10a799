"""The steps are in the task: netsplit lab store"""

from typing import Any

from netsplit import StateMachine, field, run


class MyStore(StateMachine):
    name = "my-store"
    provides = "register"
    data = field("map")
    badge = [{"cells": "data"}]

    def start(self) -> None:
        """Steps 3, 4"""

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        """Step 1"""

    def on_get(self, client: str, operation: int, key: int) -> None:
        """Step 2"""

    def when_applied(self, command: Any) -> None:
        """Steps 1, 2, 3"""


run(MyStore)
