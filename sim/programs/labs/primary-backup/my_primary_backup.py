"""The steps are in the task: netsplit lab primary-backup"""

from netsplit import Node, field, run


class MyPrimaryBackup(Node):
    name = "my-primary-backup"
    provides = "register"
    primary = field("flag")
    executed = field("list")
    badge = [{"cells": "executed"}]

    def start(self) -> None:
        """Step 5"""
        self.primary = self.me == self.nodes[0]

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        """Steps 1, 2"""
        if not self.primary:
            return self.send(client, "not_primary", operation=operation, hint=self.others[0])

    def on_get(self, client: str, operation: int, key: int) -> None:
        """Steps 1, 4"""

    def do_promote(self) -> None:
        """Step 3"""


run(MyPrimaryBackup)
