"""Converts the values of a program to JSON, and back."""

from __future__ import annotations

import json
from collections import deque
from enum import Enum, Flag
from typing import Any, Callable

Warn = Callable[[str], None]

_BUILT_IN: dict[str, Callable[[Any], Any]] = {"$int": int, "$tuple": tuple, "$set": set, "$frozenset": frozenset, "$dict": dict}
_TOO_LARGE = 2**63
_NESTED = list, dict
_RECORD = "$:"  # begins the tag of a NamedTuple, a dataclass or an enum
_records: dict[str, type] = {}  # by tag


def pack(value: Any, warn: Warn) -> Any:
    """Returns JSON from which unpack restores tuples, sets, records and keys that are no strings."""
    kind = type(value)
    if kind is int:
        return value if -_TOO_LARGE < value < _TOO_LARGE else {"$int": str(value)}
    if value is None or kind is str or kind is bool or kind is float:
        return value
    if kind is list:
        return [pack(item, warn) for item in value]
    if kind is tuple:
        return {"$tuple": [pack(item, warn) for item in value]}
    if kind is set or kind is frozenset:
        return {"$" + kind.__name__: pack(sorted(value, key=repr), warn)}
    if kind is not dict:
        return _pack_other(value, warn)
    for key in value:
        if type(key) is not str or key[:1] == "$":
            return {"$dict": [[pack(key, warn), pack(item, warn)] for key, item in value.items()]}
    return {key: pack(item, warn) for key, item in value.items()}


def unpack(value: Any) -> Any:
    if type(value) is list:
        return [unpack(item) if type(item) in _NESTED else item for item in value]
    if type(value) is not dict:
        return value
    tag = next(iter(value), "")
    if tag[:1] != "$":
        return {key: unpack(item) if type(item) in _NESTED else item for key, item in value.items()}
    return _record(tag, unpack(value[tag])) if tag.startswith(_RECORD) else _BUILT_IN[tag](unpack(value[tag]))


def plain(value: object) -> object:
    """Returns a copy of a field's value, as plain JSON."""
    if isinstance(value, (set, frozenset)):
        return sorted(value)
    return json.loads(encode(value)) if isinstance(value, (list, tuple, dict, Enum)) else value


def plain_collection(value: object) -> object:
    """The same for a list or a map. Equal values get equal texts."""
    return json.loads(_encode_sorted(value))


def _pack_other(value: Any, warn: Warn) -> Any:
    kind = type(value)
    if isinstance(value, Enum):
        content = value.value if isinstance(value, Flag) else value.name
    elif isinstance(value, tuple) and hasattr(kind, "_fields"):
        content = list(value)
    elif hasattr(kind, "__dataclass_fields__"):
        content = _attributes(value)
    else:
        for base in str, int, float, list, tuple, set, frozenset, dict:
            if isinstance(value, base):
                warn(
                    f"a {kind.__name__} arrives as a plain {base.__name__}. Write {base.__name__}(...) where you send or save it"
                )
                return pack(base(value), warn)
        raise TypeError(
            f"a {kind.__name__} cannot be sent or saved; use numbers, strings, lists, tuples, sets, dicts, enums and dataclasses"
        )
    _records[_tag_of(kind)] = kind
    return {_tag_of(kind): pack(content, warn)}


def _attributes(record: Any) -> dict[str, Any]:
    """Returns the attributes of a dataclass, in the order of their declaration."""
    from dataclasses import fields  # Few programs need it, and it slows the start.

    return {**{field.name: getattr(record, field.name) for field in fields(record)}, **getattr(record, "__dict__", {})}


def _tag_of(kind: type) -> str:
    return _RECORD + ("" if kind.__module__ == "__main__" else f"{kind.__module__}.") + kind.__qualname__


def _record(tag: str, content: Any) -> Any:
    kind: Any = _records.get(tag) or _find_class(tag)
    if issubclass(kind, Enum):
        return kind(content) if issubclass(kind, Flag) else kind[content]
    if issubclass(kind, tuple):
        return tuple.__new__(kind, content)
    record = object.__new__(kind)  # Its __post_init__ has run at the sender.
    for name, item in content.items():
        object.__setattr__(record, name, item)
    return record


def _find_class(tag: str) -> type:
    """A process that repeats one node gets records that it has never packed."""
    kinds: list[type] = [object]
    for kind in kinds:
        if _tag_of(kind) == tag:
            return _records.setdefault(tag, kind)
        kinds += type.__subclasses__(kind)
    raise TypeError(f"define the class {tag[len(_RECORD):]} at the top level of a file, so that the receiver knows it")


def _as_json(value: Any) -> object:
    """In a field, a dataclass is the list of its values, as a NamedTuple is."""
    if isinstance(value, Enum):
        return value.value if isinstance(value.value, str) else value.name
    if hasattr(type(value), "__dataclass_fields__"):
        return list(_attributes(value).values())
    return list(value) if isinstance(value, deque) else sorted(value)


encode = json.JSONEncoder(separators=(",", ":"), default=_as_json, allow_nan=False, check_circular=False).encode
decode = json.JSONDecoder().raw_decode
_encode_sorted = json.JSONEncoder(sort_keys=True, default=_as_json, allow_nan=False).encode
