"""A solution of the lab shards. The new owner of a shard fetches it from the former one."""

import random
from typing import Any

from netsplit import StateMachine, field, run

SHARDS = 4


class MyShards(StateMachine):
    name = "my-shards"
    provides = "sharded-register"
    configuration = field("integer")
    owned = field("list")
    data = field("map")

    def start(self) -> None:
        self.group = self.nodes.index(self.me) // 3
        self.owners: list[int] = []
        self.executed: list[list[int]] = [[] for _ in range(SHARDS)]
        self.awaited: dict[int, int] = {}  # the former owner, by shard
        self.given: dict[tuple[int, int], Any] = {}  # the keys and the executed writes, by configuration and shard
        self.waiting: dict[int, str] = {}  # the client, by operation
        self.every("200ms", "poll")

    def servers_of(self, group: int) -> list[str]:
        return self.nodes[3 * group : 3 * group + 3]

    def timer_poll(self) -> None:
        if self.leads and not self.awaited:
            self.send("controller", "ask_configuration", number=self.configuration + 1)
        for shard, group in self.awaited.items() if self.leads else ():
            self.send(self.servers_of(group), "fetch", number=self.configuration, shard=shard)

    def on_configuration(self, controller: str, number: int, owners: list[int]) -> None:
        self.propose(["configure", number, owners])

    def on_fetch(self, peer: str, number: int, shard: int) -> None:
        if (number, shard) in self.given:
            self.send(peer, "shard", number=number, shard=shard, content=self.given[number, shard])

    def on_shard(self, peer: str, number: int, shard: int, content: Any) -> None:
        self.propose(["receive", number, shard, *content])

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        self.request(client, operation, key, value)

    def on_get(self, client: str, operation: int, key: int) -> None:
        self.request(client, operation, key, None)

    def request(self, client: str, operation: int, key: int, value: Any) -> None:
        if key % SHARDS in self.owned or not self.owners:
            self.waiting[operation] = client
            self.propose(["serve", operation, key, value])
        elif (owner := self.owners[key % SHARDS]) != self.group:
            self.send(client, "not_primary", operation=operation, hint=random.choice(self.servers_of(owner)))

    def when_applied(self, command: Any) -> None:
        getattr(self, command[0])(*command[1:])

    def serve(self, operation: int, key: int, value: Any) -> None:
        client, shard = self.waiting.pop(operation, None), key % SHARDS
        if shard not in self.owned:
            return
        if value is not None and operation not in self.executed[shard]:
            self.executed[shard].append(operation)
            self.data[key] = value
        if client and value is not None:
            self.send(client, "put_ok", operation=operation)
        elif client:
            self.send(client, "get_ok", operation=operation, value=self.data.get(key, 0))

    def configure(self, number: int, owners: list[int]) -> None:
        if number != self.configuration + 1 or self.awaited:
            return
        for shard, owner in enumerate(owners):
            if owner != self.group and shard in self.owned:
                self.give(number, shard)
            elif owner == self.group and number == 1:
                self.owned.append(shard)
            elif owner == self.group and shard not in self.owned:
                self.awaited[shard] = self.owners[shard]
        self.configuration, self.owners = number, owners

    def give(self, number: int, shard: int) -> None:
        keys = {key: self.data.pop(key) for key in list(self.data) if key % SHARDS == shard}
        self.given[number, shard] = [keys, self.executed[shard]]
        self.executed[shard] = []
        self.owned.remove(shard)

    def receive(self, number: int, shard: int, keys: dict[int, int], executed: list[int]) -> None:
        if number == self.configuration and shard in self.awaited:
            self.awaited.pop(shard, None)
            self.data.update(keys)
            self.executed[shard] = executed
            self.owned = sorted({*self.owned, shard})

    def take_snapshot(self) -> Any:
        return [self.configuration, self.owners, self.owned, self.data, self.executed, self.awaited, self.given]

    def load_snapshot(self, snapshot: Any) -> None:
        self.configuration, self.owners, self.owned, self.data, self.executed, self.awaited, self.given = snapshot


run(MyShards)
