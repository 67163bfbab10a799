"""A solution of the lab primary-backup that is driven by ticks. One batch is in transit at a time."""

from dataclasses import dataclass
from enum import Enum
from typing import Optional

from netsplit import Node, field, run

Role = Enum("Role", "PRIMARY BACKUP ALONE REPLACED")


@dataclass
class Request:
    client: str
    operation: int
    key: int
    value: Optional[int] = None


class MyPrimaryBackup(Node):
    name = "my-primary-backup"
    provides = "register"
    primary = field("flag")
    executed = field("list")

    def start(self):
        self.executed, self.data = self.saved.get("executed", []), self.saved.get("data", {})
        self.number, self.batch, self.waiting = self.saved.get("number", 0), self.saved.get("batch", []), []
        self.become(self.saved.get("role", Role.PRIMARY if self.me == self.nodes[0] else Role.BACKUP))
        self.every("50ms", "tick")

    def become(self, role):
        self.role, self.primary = role, role in (Role.PRIMARY, Role.ALONE)
        self.store()

    def store(self):
        self.save(role=self.role, executed=self.executed, data=self.data, number=self.number, batch=self.batch)

    def execute(self, requests):
        for one in requests:
            if one.value is not None and one.operation not in self.executed:
                self.data[one.key] = one.value
                self.executed.append(one.operation)
            if self.primary and one.value is None:
                self.send(one.client, "get_ok", operation=one.operation, value=self.data.get(one.key, 0))
            elif self.primary:
                self.send(one.client, "put_ok", operation=one.operation)
        self.store()

    def on_put(self, client, operation, key, value):
        self.waiting.append(Request(client, operation, key, value))

    def on_get(self, client, operation, key):
        self.waiting.append(Request(client, operation, key))

    def timer_tick(self):
        if self.role is Role.PRIMARY:
            if self.waiting and not self.batch:
                self.number, self.batch, self.waiting = self.number + 1, self.waiting, []
                self.store()
            if self.batch:
                self.send(self.others, "batch", number=self.number, requests=self.batch)
        elif self.waiting:
            requests, self.waiting = self.waiting, []
            if self.role is Role.ALONE:
                return self.execute(requests)
            for one in requests:
                self.send(one.client, "not_primary", operation=one.operation, hint=self.others[0])

    def on_batch(self, peer, number, requests):
        if self.role is Role.ALONE:
            return self.send(peer, "replaced")
        if number == self.number + 1:
            self.number = number
            self.execute(requests)
        self.send(peer, "confirmed", number=number)

    def on_confirmed(self, peer, number):
        if number == self.number and self.batch:
            requests, self.batch = self.batch, []
            self.execute(requests)

    def on_replaced(self, peer):
        self.batch = []  # The backup may have executed it, so its clients get no answer.
        self.become(Role.REPLACED)

    def do_promote(self):
        self.become(Role.ALONE)


run(MyPrimaryBackup)
