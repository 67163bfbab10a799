"""The rules of the lab raft about the terms of messages."""

from netsplit import MILLISECOND
from netsplit_check import Check, Objection, run, say

REACTION = 200 * MILLISECOND  # A program may keep a message until its next tick.


class TermsCheck(Check):
    protocol = "my-raft"
    fields = {"term": "integer", "voted": "node", "leading": "flag", "log": "list", "commit": "integer"}
    sees_messages = True

    def start(self) -> None:
        self.sent_in: dict[tuple[str, str, str], int] = {}  # the sender's latest term, by sender, name and body
        self.unadopted: list[tuple[int, str, str, int]] = []  # the time, receiver, name and term of a message

    def update(self) -> None:
        node, message = self.after, self.received
        for one in self.sent:
            self.sent_in[node.me, one.name, str(one.body)] = node.term
        self.term_of_message = self.sent_in[message.peer, message.name, str(message.body)] if message else node.term
        # A message may have waited for the sender's tick, so its own term counts too.
        if message and isinstance(stated := message.body.get("term"), int):
            self.unadopted.append((self.now, node.me, message.name, min(stated, self.term_of_message)))
        is_settled = [name == node.me and (term <= node.term or self.has_started) for _, name, _, term in self.unadopted]
        self.unadopted = [one for one, settled in zip(self.unadopted, is_settled) if not settled]

    def check_follows(self) -> Objection:
        for time, name, message, term in self.unadopted:
            if self.now - time >= REACTION:
                return say(
                    "Node {} got {} with term {} at {:.3f} s, and has not adopted that term.",
                    "El nodo {} recibió {} con el mandato {} a los {:.3f} s, y no ha adoptado ese mandato.",
                    name,
                    message,
                    term,
                    time / 1e9,
                )
        return None

    def check_ignores_old(self) -> Objection:
        changed = [name for name in self.fields if getattr(self.before, name) != getattr(self.after, name)]
        if self.received and changed and self.term_of_message < self.before.term:
            return say(
                "Node {} is in term {}. The message {} of term {} changes its field {}.",
                "El nodo {} está en el mandato {}. El mensaje {}, del mandato {}, cambia su campo {}.",
                self.after.me,
                self.before.term,
                self.received.name,
                self.term_of_message,
                changed[0],
            )
        return None


run(TermsCheck)
