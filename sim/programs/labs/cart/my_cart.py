"""The steps are in the task: netsplit lab cart"""

from netsplit import Node, command, field, run


class MyCart(Node):
    name = "my-cart"
    cart = field("map")
    badge = [{"cells": "cart"}, {"ring": "gossip"}]
    commands = {"add": command(item="text"), "remove": command(item="text")}

    def start(self) -> None:
        """Step 5"""
        self.every("1s", "gossip")

    def do_add(self, item: str) -> None:
        """Step 1"""

    def do_remove(self, item: str) -> None:
        """Step 2"""

    def timer_gossip(self) -> None:
        """Steps 1, 2, 4"""

    def on_state(self, peer: str, added: dict[str, str], removed: set[str]) -> None:
        """Steps 1, 2, 3"""


run(MyCart)
