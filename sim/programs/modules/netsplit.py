"""Write a protocol or a split-brain strategy for netsplit. docs/extending/programs.md is the manual."""

from __future__ import annotations

import copy
import functools
import io
import json
import os
import random
import signal
import sys
from types import FrameType, TracebackType
from typing import Any, BinaryIO, Callable, Dict, Iterable, Iterator, NamedTuple, Tuple, Union

from netsplit_values import decode, encode, pack, plain, plain_collection, unpack

MILLISECOND = 1_000_000
SECOND = 1_000_000_000

Text = Union[str, Dict[str, str]]  # one text, or {"en": …, "es": …}
Time = Union[float, str]  # nanoseconds, or "2s"
About = Union[str, int, None]  # a timer's subject: a node or a number
Json = Dict[str, Any]
Ruling = Tuple[str, Text]  # a decision and its reason

_IS_BROWSER = sys.platform == "emscripten"
_IS_REPLAY = "NETSPLIT_REPLAY" in os.environ
_NO_DEBUGGER = "a debugger cannot stop a simulated run. After a failure, `netsplit lab --debug` repeats one node with it"
_MOST_EFFECTS = 100_000
_PATIENCE = 5  # seconds
_ZEROS: Json = {"flag": False, "text": "", "node": None, "nodes": set(), "list": [], "map": {}}


class _Declared(NamedTuple):
    section: str
    entry: Json


def param(kind: str, default: object = None, help: Text = "", remedy: str | list[Any] | None = None) -> Any:
    """Declares a parameter, which scenarios and --set can change. `remedy` is "raise", "lower", "either" or a list of values."""
    entry = {"type": kind, "default": default, "help": help}
    return _Declared("params", entry if remedy is None else {**entry, "remedy": remedy})


def field(kind: str, default: object = None, help: Text = "") -> Any:
    """Declares an attribute that expectations and the window can read."""
    return _Declared("fields", {"type": kind, "default": default, "help": help})


def mark(says: Text, because: Text = "", ends: str = "", withholds: str = "", settings: str = "", **fields: str) -> Json:
    """Declares an entry of Node.marks."""
    if settings in (*_ZEROS, "integer", "decimal", "duration"):  # The mark has a field with this name.
        fields, settings = {**fields, "settings": settings}, ""
    entry = {"says": says, "because": because, "ends": _hyphens(ends), "fields": _hyphen_keys(fields)}
    optional = {"withholds": withholds, "settings": settings}
    return {**entry, **{key: _hyphens(names) for key, names in optional.items() if names}}


def command(help: Text = "", **fields: str) -> Json:
    """Declares an entry of Node.commands."""
    return {"help": help, "fields": _hyphen_keys(fields)}


class Node:
    """One life of one node. Add the handlers on_MESSAGE, timer_NAME and do_COMMAND."""

    name: str
    about: Text = ""
    provides: str | None = None
    uses: str | None = None
    marks: dict[str, Json] = {}
    commands: dict[str, Json] = {}
    invariants: dict[str, Json] = {}
    badge: list[Any] = []  # names of fields, and parts such as {"cells": "log"}

    me: str
    nodes: list[str]
    others: list[str]
    now: int
    wall: int
    saved: Json
    suspected: set[str]

    def start(self) -> None:
        """Called when the node starts or restarts."""

    def configured(self) -> None:
        """Called after a timeline step has changed a parameter."""

    def when_suspect(self, peer: str) -> None:
        """Called when the failure detector below begins to suspect the peer."""

    def when_restore(self, peer: str) -> None:
        """Called when the failure detector below trusts the peer again."""

    def send(self, to: str | Iterable[str], message: str, /, **body: object) -> None:
        """Sends a copy of the body to on_MESSAGE of one node, or of several. A client gets a reply."""
        serves_clients = self.provides not in (None, "failure-detector", "consensus")
        if serves_clients and isinstance(to, str) and not (to in self.nodes and hasattr(self, "on_" + message.replace("-", "_"))):
            return _effect("send", to, _hyphens(message), _pack(body))
        name, packed = _handler_name(self, "on_", message), _pack(body)
        _check_body(getattr(self, "on_" + name.replace("-", "_")), body)
        for peer in [to] if isinstance(to, str) else sorted(to) if isinstance(to, (set, frozenset)) else to:
            if peer not in self.nodes:
                raise ValueError(f"{peer!r} is not one of self.nodes")
            _effect("send", peer, name, packed)

    def after(self, delay: Time, timer: str, about: About = None) -> None:
        """Calls timer_NAME once. It replaces a timer with the same name and subject."""
        _effect("arm", _handler_name(self, "timer_", timer), about, delay, 0)

    def every(self, period: Time, timer: str, about: About = None) -> None:
        _effect("arm", _handler_name(self, "timer_", timer), about, period, period)

    def cancel(self, timer: str, about: About = None) -> None:
        _effect("disarm", _handler_name(self, "timer_", timer), about)

    def mark(self, name: str, /, because: Text | None = None, **fields: object) -> None:
        """Records a moment for reports and `why`."""
        if name not in self.marks:
            raise ValueError(f"declare {name!r} in the class attribute marks")
        _effect("mark", _hyphens(name), {_hyphens(key): plain(value) for key, value in fields.items()}, because)

    def missing(self, peer: str, since: int) -> None:
        """Tells `why` that the following effects happen because nothing came from the peer since that time."""
        _effect("missing", peer, since)

    def save(self, /, **values: object) -> None:
        """Adds copies of the values to self.saved, which survives a crash."""
        _Step.life.durable = {**_Step.life.durable, **_pack(values)}
        self.saved = _Saved(unpack(_Step.life.durable))
        _effect("durable", _Step.life.durable)

    def _handle_other(self, event: Json) -> None:
        """Handles an event that only a subclass knows."""


class StateMachine(Node):
    """Runs above a replicated log. All nodes of that log apply the same commands in the same order."""

    uses = "consensus"
    leads = field("flag", help={"en": "the log below believes that it leads", "es": "el registro inferior cree ser el líder"})

    def propose(self, command: object) -> None:
        """Asks the log to append a copy of the command. It may be applied never, once or several times."""
        _effect("propose", pack(command, _warn))

    def when_applied(self, command: Any) -> None:
        """Called for each committed command. After a restart, the commands since the last snapshot come again."""
        raise NotImplementedError("a state machine needs the method when_applied(self, command)")

    def take_snapshot(self) -> object:
        """Returns all state that the applied commands have made. With None, the log keeps its entries."""
        return None

    def load_snapshot(self, snapshot: Any) -> None:
        """Replaces that state by a snapshot of any node."""
        raise NotImplementedError("a state machine with take_snapshot also needs load_snapshot(self, snapshot)")

    def _handle_other(self, event: Json) -> None:
        if event["on"] == "applied":
            self.when_applied(unpack(event["command"]))
        elif event["on"] == "leader":
            self.leads = event["leads"]
        elif event["on"] == "load-snapshot":
            self.load_snapshot(unpack(event["snapshot"]))
        elif event["on"] == "take-snapshot" and (snapshot := self.take_snapshot()) is not None:
            _effect("snapshot", pack(snapshot, _warn))


class Consensus(Node):
    """A replicated log below a StateMachine. It needs the flag `leading`. Commands and snapshots are texts to it."""

    provides = "consensus"

    def when_proposed(self, command: str) -> None:
        """Called when the state machine of this node proposes a command."""
        raise NotImplementedError("a log needs the method when_proposed(self, command)")

    def apply(self, command: str) -> None:
        """Gives the state machine the next committed command, after this handler."""
        _effect("apply", command)

    def ask_snapshot(self, index: int) -> None:
        """Asks for a snapshot of the commands that were applied so far. when_snapshot gets it, with this index."""
        _effect("ask-snapshot", index)

    def when_snapshot(self, index: int, snapshot: str) -> None:
        raise NotImplementedError("a log that calls ask_snapshot needs the method when_snapshot(self, index, snapshot)")

    def install(self, snapshot: str) -> None:
        """Replaces the state of the state machine, after this handler."""
        _effect("install", snapshot)

    def _handle_other(self, event: Json) -> None:
        if event["on"] == "proposed":
            self.when_proposed(event["command"])
        elif event["on"] == "snapshot":
            self.when_snapshot(event["index"], event["snapshot"])


class Member(NamedTuple):
    name: str
    status: str
    reachable: bool
    indirect: bool
    age: int
    roles: list[str]
    zone: str


class View:
    """What one side knows. All lists are in the order of the addresses."""

    def __init__(self, me: str, members: list[Member]) -> None:
        self.me = me
        self.all = members
        self.joining = [m for m in members if m.status in ("joining", "weakly-up")]
        self.members = [m for m in members if m.status not in ("joining", "weakly-up", "exiting", "down", "removed")]
        self.reachable = [m for m in self.members if m.reachable]
        self.unreachable = [m for m in self.members if not m.reachable]
        self.indirect = [m for m in members if m.indirect]


class Strategy:
    name: str
    about: Text = ""

    def decide(self, view: View) -> Ruling:
        raise NotImplementedError("a strategy needs the method decide(self, view)")


def run(kind: type[Node] | type[Strategy]) -> None:
    """Declares the class to netsplit, and answers its events."""
    if issubclass(kind, Strategy):
        _serve(_declaration(kind), functools.partial(_decide, kind))
    else:
        _serve(_declaration(kind), functools.partial(_live, functools.partial(_Life, kind)))


def _live(begin: Callable[[Json], Any], event: Json) -> None:
    if event["on"] == "start":
        _Step.lives[event["id"]] = begin(event)
    _Step.lives[event["id"]].handle(event)


def _serve(declaration: Json, handle: Callable[[Json], None]) -> None:
    def answer(line: str) -> None:
        event, _end = decode(line)
        if "drop" in event:
            _Step.lives.pop(event["drop"], None)
            return
        _Step.effects, _Step.seconds = [], 0
        try:
            handle(event)
            sys.stdout.flush()
            _write(_Step.effects)
        except (Exception, SystemExit) as error:
            _write([["error", _error_text(error)]])
        _Step.seconds = None

    if _IS_REPLAY:
        from netsplit_replay import replay  # It imports this module.

        return replay(declaration["name"], handle)
    if "NETSPLIT_MODULES" not in os.environ:
        sys.exit(f"Start this program through netsplit: netsplit run SCENARIO --program 'python3 {sys.argv[0]}'")
    _write(declaration)
    _Step.seconds, _Step.in_browser = None, answer
    if not _IS_BROWSER:
        for line in _events:
            answer(line)


class _Step:
    """The current event."""

    life: _Life
    lives: dict[int, Any] = {}
    effects: list[tuple[object, ...]] = []
    in_browser: Callable[[str], None] | None = None  # answers a line
    seconds: int | None = -4 * _PATIENCE  # Imports may be slow. None between events.


class _Saved(Json):
    def __setitem__(self, key: str, value: object) -> None:
        raise TypeError(f"this would not survive a crash; write self.save({key}=...)")


class _Life:
    def __init__(self, kind: type[Node], start: Json) -> None:
        self.seed: int = start["seed"] << 32
        self.durable: Json = start["durable"]
        self.node = node = kind.__new__(kind)
        for name in dir(kind):
            if isinstance(getattr(kind, name), (list, dict, set)) and not hasattr(Node, name):
                setattr(node, name, copy.deepcopy(getattr(kind, name)))  # Nodes share no state.
        self.fields: Json = {}
        self.collections: set[str] = set()
        for name, entry in _entries(kind, "fields").items():
            value = copy.deepcopy(entry["default"] or _ZEROS.get(entry["type"], 0))
            if entry["type"] in ("list", "map"):
                self.collections.add(name)
            setattr(node, name, value)
            self.fields[name] = plain(value)
        node.me, node.nodes, node.saved, node.suspected = start["me"], start["nodes"], _Saved(unpack(self.durable)), set()
        node.others = [name for name in node.nodes if name != node.me]

    def handle(self, event: Json) -> None:
        node, on = self.node, event["on"]
        _Step.life, node.now, node.wall = self, event["now"], event["wall"]
        self.seed += 1
        random.seed(self.seed)
        name, known = event.get("name", "").replace("-", "_"), len(vars(node))
        if on == "message":
            getattr(node, "on_" + name)(event["from"], **unpack(event["body"]))
        elif on == "timer":
            getattr(node, "timer_" + name)(*([] if event["about"] is None else [event["about"]]))
        elif on == "command":
            getattr(node, "do_" + name)(**_underscore_keys(event["body"]))
        elif on in ("suspect", "restore"):
            (node.suspected.add if on == "suspect" else node.suspected.discard)(event["peer"])
            getattr(node, "when_" + on)(event["peer"])
        elif on == "broken":
            getattr(node, "when_broken", lambda _peer: None)(event["peer"])
        elif on in ("start", "configured"):
            vars(node).update(_underscore_keys(event["params"]))
            if on == "start":
                type(node).__init__(node)
            getattr(node, on)()
        else:
            node._handle_other(event)
        if on != "start" and len(vars(node)) > known:
            _warn_of_typos(list(vars(node))[known:], list(self.fields))
        for name, before in self.fields.items():
            if (value := getattr(node, name)) == before:
                continue
            if (value := plain_collection(value) if name in self.collections else plain(value)) != before:
                self.fields[name] = value
                _effect("field", _hyphens(name), value)


def _warn_of_typos(attributes: list[str], fields: list[str]) -> None:
    from difflib import get_close_matches  # Few programs need it, and it slows the start.

    for name in attributes:
        for near in get_close_matches(name, fields, 1, 0.85):
            _write({"warning": f"self.{name} was not set in start(). Did you mean the field {near}?", "at": _place([])})


def _decide(kind: type[Strategy], event: Json) -> None:
    random.seed(json.dumps(event))
    strategy = kind()
    vars(strategy).update(_underscore_keys(event["params"]))
    ruling = strategy.decide(View(event["me"], [Member(*(m[key] for key in Member._fields)) for m in event["members"]]))
    if not isinstance(ruling, tuple) or len(ruling) != 2:
        raise TypeError(f"decide must return a decision and a reason, not {ruling!r}")
    _effect("ruling", _hyphens(ruling[0]), ruling[1])


def _entries(kind: type, section: str) -> Json:
    attributes = {name: value for base in reversed(kind.__mro__) for name, value in vars(base).items()}
    entries = {name: v.entry for name, v in attributes.items() if isinstance(v, _Declared) and v.section == section}
    for name in entries:
        if issubclass(kind, Node) and (hasattr(Node, name) or name in Node.__annotations__):
            raise ValueError(f"Node already has {name!r}; choose another name")
    return entries


def _declaration(kind: type[Node] | type[Strategy]) -> Json:
    def handlers(prefix: str) -> list[str]:
        return [_hyphens(name[len(prefix) :]) for name in dir(kind) if name.startswith(prefix) and callable(getattr(kind, name))]

    paths = [getattr(module, "__file__", None) for module in list(sys.modules.values())]
    declared: Json = {"netsplit": 1, "name": kind.name, "about": kind.about, "params": _hyphen_keys(_entries(kind, "params"))}
    declared["files"] = [path for path in paths if path and _is_own_file(path)]
    if issubclass(kind, Strategy):
        return {**declared, "kind": "strategy"}
    for name in ("start", "configured"):
        if name in handlers("on_") and getattr(kind, "on_" + name).__code__.co_argcount == 1:
            raise ValueError(f"on_{name} would handle a message; call the method {name}")
    if isinstance(getattr(kind, "invariant", None), dict):
        raise ValueError("rename invariant to invariants")
    declared.update(messages=handlers("on_"), timers=handlers("timer_"), provides=kind.provides, uses=kind.uses)
    declared.update(fields=_hyphen_keys(_entries(kind, "fields")))
    badge = [kind.badge] if kind.badge and isinstance(kind.badge, (str, dict)) else kind.badge
    declared.update(badge=[_hyphens(entry) if isinstance(entry, str) else entry for entry in badge])
    declared.update(marks=_hyphen_keys(kind.marks), commands={name: {} for name in handlers("do_")} | _hyphen_keys(kind.commands))
    declared.update(invariants=_hyphen_keys(kind.invariants))
    return {**declared, "ordered-channels": True} if getattr(kind, "ordered_channels", False) is True else declared


def _hyphens(name: str) -> str:
    return name.replace("_", "-")


def _hyphen_keys(values: Json) -> Json:
    return {_hyphens(key): value for key, value in values.items()}


def _underscore_keys(values: Json) -> Json:
    return {key.replace("-", "_"): value for key, value in values.items()}


def _pack(values: Json) -> Any:
    return pack(values, _warn)


def _handler_name(node: Node, prefix: str, name: str) -> str:
    if not isinstance(name, str) or not hasattr(node, prefix + name.replace("-", "_")):
        raise ValueError(f"{type(node).__name__} has no method {prefix}{name}")
    return _hyphens(name)


def _check_body(handler: Any, body: Json) -> None:
    """Raises at the sender, where the traceback has the user's line."""
    code, takes_any_key = handler.__code__, 0x08
    for key in body:
        if key not in code.co_varnames[2 : code.co_argcount + code.co_kwonlyargcount] and not code.co_flags & takes_any_key:
            raise TypeError(f"{code.co_name}(self, peer, ...) has no parameter {key!r}")


def _effect(*words: object) -> None:
    if len(_Step.effects) == _MOST_EFFECTS:
        raise RuntimeError(f"one handler has more than {_MOST_EFFECTS} effects; look for an endless loop")
    _Step.effects.append(words)


def _warn(text: str) -> None:
    _write({"warning": text, "at": _place(_callers(sys._getframe()))})


def _write(value: object) -> None:
    _answers.write(encode(value).encode() + b"\n")
    _answers.flush()


def _is_own_file(path: str) -> bool:
    return not path.startswith((os.path.splitext(__file__)[0], os.path.dirname(os.__file__), "<")) and "-packages/" not in path


def _place(frames: Iterable[tuple[FrameType, int]]) -> str:
    """Returns the first line that is in the user's files."""
    own = (f"{os.path.basename(f.f_code.co_filename)}:{line}" for f, line in frames if _is_own_file(f.f_code.co_filename))
    return next(own, os.path.basename(sys.argv[0]))


def _callers(frame: FrameType | None) -> Iterator[tuple[FrameType, int]]:
    while frame is not None:
        yield frame, frame.f_lineno or frame.f_code.co_firstlineno
        frame = frame.f_back


def _error_text(error: BaseException) -> str:
    frames = []
    trace: TracebackType | None = error.__traceback__
    while trace is not None:
        frames.append((trace.tb_frame, trace.tb_lineno))
        trace = trace.tb_next
    text = _NO_DEBUGGER if type(error).__module__ == "bdb" else f"{type(error).__name__}: {error}"
    return f"{_place(reversed(frames))}: {text}"


def _watch(_signal: int, frame: FrameType | None) -> None:
    if _Step.seconds is None:
        return
    _Step.seconds += 1
    # Another line may be half written.
    if _Step.seconds >= _PATIENCE and frame is not None and frame.f_code is not _write.__code__:
        _write({"timeout": _place(_callers(frame))})


class _Printer(io.StringIO):
    """Replaces sys.stdout, and tells netsplit which line has printed."""

    def write(self, text: str) -> int:
        super().write(text)
        if text.endswith("\n"):
            self.flush()
        return len(text)

    def flush(self) -> None:
        if self.tell():
            _write({"print": self.getvalue()[:100_000], "at": _place(_callers(sys._getframe()))})
            self.truncate(self.seek(0))


_answers: BinaryIO = io.BytesIO()  # netsplit_browser.py reads this one.
if _IS_REPLAY:
    random.seed(0)
elif "NETSPLIT_MODULES" in os.environ:
    random.seed(0)
    sys.breakpointhook = lambda *_words, **_keys: _warn(_NO_DEBUGGER)
    if not _IS_BROWSER:
        _events, _answers = open(os.dup(0), encoding="utf-8"), open(os.dup(1), "wb")
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        sys.stdout = _Printer()
        sys.excepthook = lambda _kind, error, _trace: print(_error_text(error), file=sys.stderr)
        signal.signal(signal.SIGALRM, _watch)
        signal.setitimer(signal.ITIMER_REAL, 1, 1)
