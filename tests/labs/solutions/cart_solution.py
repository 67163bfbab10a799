"""A solution of the lab cart."""

from netsplit import Node, command, field, run


class MyCart(Node):
    name = "my-cart"
    cart = field("map")
    commands = {"add": command(item="text"), "remove": command(item="text")}

    def start(self) -> None:
        self.added: dict[str, str] = self.saved.get("added", {})
        self.removed: set[str] = self.saved.get("removed", set())
        self.count: int = self.saved.get("count", 0)
        self.store()
        self.every("1s", "gossip")

    def store(self) -> None:
        self.save(added=self.added, removed=self.removed, count=self.count)
        self.cart = {}
        for tag, item in sorted(self.added.items()):
            if tag not in self.removed:
                self.cart.setdefault(item, []).append(tag)

    def do_add(self, item: str) -> None:
        self.count += 1
        self.added[f"{self.me}{self.count}"] = item
        self.store()

    def do_remove(self, item: str) -> None:
        self.removed.update(self.cart.get(item, []))
        self.store()

    def timer_gossip(self) -> None:
        self.send(self.others, "state", added=self.added, removed=self.removed)

    def on_state(self, peer: str, added: dict[str, str], removed: set[str]) -> None:
        self.added.update(added)
        self.removed |= removed
        self.store()


run(MyCart)
