"""A solution of the lab cart that is driven by ticks. A version vector replaces the removed tags."""

from dataclasses import dataclass

from netsplit import Node, command, field, run

TICKS_IN_ROUND = 18


@dataclass(frozen=True, order=True)
class Dot:
    item: str
    replica: str
    count: int


class MyCart(Node):
    name = "my-cart"
    cart = field("map")
    commands = {"add": command(item="text"), "remove": command(item="text")}

    def start(self):
        self.ticks, self.inbox = 0, []
        self.store(self.saved.get("dots", set()), self.saved.get("seen", dict.fromkeys(self.nodes, 0)))
        self.every("50ms", "tick")

    def store(self, dots, seen):
        self.dots, self.seen, self.cart = dots, seen, {}
        self.save(dots=dots, seen=seen)
        for dot in sorted(dots):
            self.cart.setdefault(dot.item, []).append(f"{dot.replica}{dot.count}")

    def without(self, item):
        return {dot for dot in self.dots if dot.item != item}

    def do_add(self, item):
        count = self.seen[self.me] + 1
        self.store(self.without(item) | {Dot(item, self.me, count)}, {**self.seen, self.me: count})

    def do_remove(self, item):
        self.store(self.without(item), self.seen)

    def on_state(self, peer, dots, seen):
        self.inbox.append((dots, seen))

    def timer_tick(self):
        while self.inbox:
            dots, seen = self.inbox.pop(0)
            kept = {dot for dot in self.dots if dot in dots or dot.count > seen[dot.replica]}
            new = {dot for dot in dots if dot.count > self.seen[dot.replica]}
            self.store(kept | new, {name: max(count, seen[name]) for name, count in self.seen.items()})
        self.ticks += 1
        if self.ticks % TICKS_IN_ROUND == 0:
            self.send(self.others, "state", dots=self.dots, seen=self.seen)


run(MyCart)
