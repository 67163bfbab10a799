"""The rule of the lab snapshots on the size of Raft's log."""

from netsplit_check import Check, Objection, run, say

MOST_ENTRIES = 30


class LogCheck(Check):
    protocol = "my-raft"
    fields = {"log": "list"}

    def check_bounded(self) -> Objection:
        for node in self.nodes:
            if len(node.log) > MOST_ENTRIES:
                return say("Node {} has {} entries.", "El nodo {} tiene {} entradas.", node.me, len(node.log))
        return None


run(LogCheck)
