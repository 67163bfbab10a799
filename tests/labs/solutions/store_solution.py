"""A solution of the labs store and snapshots."""

from typing import Any

from netsplit import StateMachine, field, run


class MyStore(StateMachine):
    name = "my-store"
    provides = "register"
    data = field("map")

    def start(self) -> None:
        self.executed: set[int] = set()
        self.waiting: dict[int, str] = {}  # the client, by operation

    def on_put(self, client: str, operation: int, key: int, value: int) -> None:
        self.waiting[operation] = client
        self.propose(["put", operation, key, value])

    def on_get(self, client: str, operation: int, key: int) -> None:
        self.waiting[operation] = client
        self.propose(["get", operation, key, None])

    def when_applied(self, command: Any) -> None:
        verb, operation, key, value = command
        if verb == "put" and operation not in self.executed:
            self.executed.add(operation)
            self.data[key] = value
        client = self.waiting.pop(operation, None)
        if client and verb == "put":
            self.send(client, "put_ok", operation=operation)
        elif client:
            self.send(client, "get_ok", operation=operation, value=self.data.get(key, 0))

    def take_snapshot(self) -> Any:
        return [self.data, self.executed]

    def load_snapshot(self, snapshot: Any) -> None:
        self.data, self.executed = snapshot


run(MyStore)
