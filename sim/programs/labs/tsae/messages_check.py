"""The rules of the lab tsae about the content of messages."""

from typing import Any, Iterator

from netsplit import MILLISECOND, SECOND
from netsplit_check import Check, Objection, run, say

TRANSIT = 100 * MILLISECOND  # A message that arrives this much later was sent later too.
REACTION = SECOND  # A replica has read each message that is older.


class MessagesCheck(Check):
    protocol = "my-tsae"
    fields = {"content": "list", "log": "list"}
    sees_messages = True

    def start(self) -> None:
        self.texts: set[str] = set()
        self.applied: dict[tuple[str, str], int] = {}  # the time, by replica and text
        self.logged: dict[tuple[str, str], int] = {}  # the last time at which the log had it
        self.heard: dict[tuple[str, str], list[int]] = {}  # the times, by receiver and sender

    def update(self) -> None:
        me = self.after.me
        if self.command == "write":
            self.texts.add(self.arguments["text"])
        for text in self.after.content:
            self.applied.setdefault((me, str(text)), self.now)
        for text in strings_in(self.before.log + self.after.log):
            self.logged[me, text] = self.now
        if self.received:
            self.heard.setdefault((me, self.received.peer), []).append(self.now)
        self.sent_texts = [(one.peer, text) for one in self.sent for text in strings_in(one.body) if text in self.texts]

    def check_only_log(self) -> Objection:
        for _peer, text in self.sent_texts:
            if self.logged.get((self.after.me, text), -REACTION) <= self.now - REACTION:
                return say(
                    "Node {} sends {}, which is not in its log.",
                    "El nodo {} envía {}, que no está en su registro.",
                    self.after.me,
                    text,
                )
        return None

    def check_only_missing(self) -> Objection:
        for peer, text in self.sent_texts:
            since = self.applied.get((peer, text), self.now)
            if any(since + TRANSIT <= time <= self.now - REACTION for time in self.heard.get((self.after.me, peer), ())):
                return say(
                    "Node {} sends {} to node {}, which has had it for more than 1 s.",
                    "El nodo {} envía {} al nodo {}, que lo tiene desde hace más de 1 s.",
                    self.after.me,
                    text,
                    peer,
                )
        return None


def strings_in(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (list, dict)):
        for item in [*value, *value.values()] if isinstance(value, dict) else value:
            yield from strings_in(item)


run(MessagesCheck)
