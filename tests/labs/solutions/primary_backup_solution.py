"""A solution of the lab primary-backup."""

from typing import Any

from netsplit import Node, field, run


class MyPrimaryBackup(Node):
    name = "my-primary-backup"
    provides = "register"
    primary = field("flag")
    executed = field("list")

    def start(self) -> None:
        self.primary = self.me == self.nodes[0] or self.saved.get("promoted", False)
        self.log: list[list[Any]] = self.saved.get("log", [])
        self.data: dict[int, int] = {}
        self.done = 0
        self.execute(self.saved.get("done", 0), answers=False)

    def execute(self, until: int, answers: bool) -> None:
        for client, operation, key, value in self.log[self.done : until]:
            self.done += 1
            if value and operation not in self.executed:
                self.data[key] = value
                self.executed.append(operation)
            if answers and value:
                self.send(client, "put_ok", operation=operation)
            elif answers:
                self.send(client, "get_ok", operation=operation, value=self.data.get(key, 0))
        self.save(log=self.log, done=self.done)

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        if not self.primary:
            return self.send(client, "not_primary", operation=operation, hint=self.others[0])
        self.log.append([client, operation, key, value])
        if self.me != self.nodes[0]:
            return self.execute(len(self.log), answers=True)
        self.save(log=self.log)
        # The client's next attempt repeats a lost copy.
        self.send(self.others, "copy", first=self.done, requests=self.log[self.done :])

    def on_get(self, client: str, operation: int, key: int) -> None:
        self.on_put(client, operation, key, 0)

    def on_copy(self, peer: str, first: int, requests: list[list[Any]]) -> None:
        if self.primary:
            return
        self.log += requests[len(self.log) - first :]
        self.execute(len(self.log), answers=False)
        self.send(peer, "copied", until=self.done)

    def on_copied(self, peer: str, until: int) -> None:
        self.execute(until, answers=True)

    def do_promote(self) -> None:
        self.primary = True
        self.save(promoted=True)


run(MyPrimaryBackup)
