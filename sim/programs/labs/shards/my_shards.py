"""The steps are in the task: netsplit lab shards"""

from typing import Any

from netsplit import StateMachine, field, run

SHARDS = 4


class MyShards(StateMachine):
    name = "my-shards"
    provides = "sharded-register"
    configuration = field("integer")
    owned = field("list")
    data = field("map")
    badge = ["configuration", {"cells": "owned"}, {"cells": "data"}]

    def start(self) -> None:
        self.group = self.nodes.index(self.me) // 3
        self.every("200ms", "poll")

    def servers_of(self, group: int) -> list[str]:
        return self.nodes[3 * group : 3 * group + 3]

    def timer_poll(self) -> None:
        """Steps 2, 4"""
        if self.leads:
            self.send("controller", "ask_configuration", number=self.configuration + 1)

    def on_configuration(self, controller: str, number: int, owners: list[int]) -> None:
        """Step 1"""

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        """Step 1"""

    def on_get(self, client: str, operation: int, key: int) -> None:
        """Step 1"""

    def when_applied(self, command: Any) -> None:
        """Steps 1, 2, 3, 4"""

    def take_snapshot(self) -> Any:
        """Step 5"""

    def load_snapshot(self, snapshot: Any) -> None:
        """Step 5"""


run(MyShards)
