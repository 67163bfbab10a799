"""The rules of the lab primary-backup about the replies to clients."""

from collections import Counter

from netsplit_check import Check, Objection, run, say


class RepliesCheck(Check):
    protocol = "my-primary-backup"
    fields = {"executed": "list"}
    sees_messages = True

    def start(self) -> None:
        self.writes: set[int] = set()
        self.open: Counter[tuple[str, int]] = Counter()  # the requests without a refusal, by server and operation

    def update(self) -> None:
        servers = [node.me for node in self.nodes]
        self.replies = [one for one in self.sent if one.peer not in servers]
        if self.received and self.received.peer not in servers:
            self.open[self.after.me, self.received.body["operation"]] += 1
            if self.received.name == "put":
                self.writes.add(self.received.body["operation"])
        for reply in self.replies:
            if reply.name == "not_primary":
                self.open[self.after.me, reply.body["operation"]] -= 1

    def check_listed(self) -> Objection:
        node = self.after
        for reply in self.replies:
            if reply.name == "put_ok" and reply.body["operation"] not in node.executed:
                return say(
                    "Node {} confirms operation {}, which its field executed lacks.",
                    "El nodo {} confirma la operación {}, que no figura en su campo executed.",
                    node.me,
                    reply.body["operation"],
                )
        if others := [entry for entry in node.executed if not isinstance(entry, int) or entry not in self.writes]:
            return say(
                "Node {} lists {}, which is not the number of a write.",
                "El nodo {} enumera {}, que no es el número de una escritura.",
                node.me,
                others[0],
            )
        return None

    def check_ignored(self) -> Objection:
        for operation in sorted(self.writes):
            executors = [node.me for node in self.nodes if operation in node.executed]
            if executors and all(self.open[node.me, operation] <= 0 for node in self.nodes):
                return say(
                    "Each request for operation {} got not_primary, but node {} has executed it.",
                    "Todas las peticiones de la operación {} recibieron not_primary, pero el nodo {} la ha ejecutado.",
                    operation,
                    executors[0],
                )
        return None

    def check_hinted(self) -> Objection:
        other = next(node.me for node in self.nodes if node is not self.after)
        for reply in self.replies:
            if reply.name == "not_primary" and reply.body["hint"] != other:
                return say("Node {} gives the hint {}.", "El nodo {} indica {} en hint.", self.after.me, reply.body["hint"])
        return None


run(RepliesCheck)
