"""Write a check over the states of all nodes. docs/teaching/labs.md is the manual."""

from __future__ import annotations

import functools
from types import SimpleNamespace as State
from typing import NamedTuple, Optional

from netsplit import Json, Text, _effect, _hyphen_keys, _hyphens, _live, _serve, _underscore_keys

Objection = Optional[Text]  # None: the rule holds


class Message(NamedTuple):
    peer: str  # the sender of a received message, or the receiver of a sent one
    name: str
    body: Json


class Check:
    """Follows one run. Add a method check_RULE for each rule. netsplit calls them all after each change."""

    protocol: str
    fields: dict[str, str] = {}
    sees_messages = False  # True: each message that a node receives or sends is a change too.

    nodes: list[State]  # Each has the fields, and its name in `me`.
    before: State
    after: State
    now: int
    has_started: bool
    command: str | None
    arguments: Json
    received: Message | None
    sent: list[Message]

    def start(self) -> None:
        """Called once, before the first change."""

    def update(self) -> None:
        """Called after each change, before the rules."""


def say(english: str, spanish: str, *values: object) -> Text:
    """Fills the gaps of a sentence in both languages."""
    return {"en": english.format(*values), "es": spanish.format(*values)}


def run(kind: type[Check]) -> None:
    rules = [name[len("check_") :] for name in dir(kind) if name.startswith("check_")]
    declared: Json = {"netsplit": 1, "kind": "check", "name": "check-" + kind.protocol[:34], "protocol": kind.protocol}
    declared.update(fields=_hyphen_keys(kind.fields), rules=[_hyphens(rule) for rule in rules])
    if kind.sees_messages:
        declared["sees-messages"] = True
    _serve(declared, functools.partial(_live, functools.partial(_Follower, kind, rules)))


def _message(peer: str, name: str, body: Json) -> Message:
    return Message(peer, name.replace("-", "_"), body)


class _Follower:
    def __init__(self, kind: type[Check], rules: list[str], start: Json) -> None:
        self.defaults = _underscore_keys(start["fields"])
        self.places = {name: place for place, name in enumerate(start["nodes"])}
        self.objections: dict[str, Objection] = dict.fromkeys(rules)
        self.check = kind()
        self.check.nodes = [State(**self.defaults, me=name) for name in self.places]
        self.check.start()

    def handle(self, event: Json) -> None:
        if event["on"] != "change":
            return
        check, place = self.check, self.places[event["node"]]
        check.before, check.has_started = check.nodes[place], "starts" in event
        fields = {**vars(check.before), **(self.defaults if check.has_started else {}), **_underscore_keys(event["fields"])}
        check.after = check.nodes[place] = State(**fields)
        check.now, check.command, check.arguments = event["now"], event.get("command"), _underscore_keys(event.get("body", {}))
        if check.sees_messages:
            check.received = _message(*event["received"]) if "received" in event else None
            check.sent = [_message(*one) for one in event.get("sent", ())]
        check.update()
        for rule, earlier in self.objections.items():
            objection = getattr(self.check, "check_" + rule)()
            if not isinstance(objection, (str, dict, type(None))):
                raise RuntimeError(f"check_{rule} must return None, or a text that says what is wrong")
            if objection != earlier:
                self.objections[rule] = objection
                _effect("verdict", _hyphens(rule), objection)
