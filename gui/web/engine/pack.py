"""Puts the simulator into one script: pack.py GLUE OUT LICENCE SCRIPT…; GLUE.wasm lies beside GLUE.js."""

import base64
import itertools
import lzma
import pathlib
import re
import sys

# LZMA packs the code a tenth smaller if opcodes and each kind of operand are in separate streams. streams.js joins them.
OPCODES, LOCALS, CONSTANTS, LONG_CONSTANTS, AFTER_CODE = range(5)
# The stream of each operand, by opcode: https://webassembly.github.io/spec/core/binary/instructions.html
# A missing or wrong entry costs only space, because streams.js reads by the same table.
OPERANDS = {
    **dict.fromkeys([0x02, 0x03, 0x04, 0x06, 0x07, 0x08, 0x09, 0x0C, 0x0D, 0x18], [OPCODES]),  # blocks, exceptions, branches
    **dict.fromkeys([0x10, 0x23, 0x24], [OPCODES]),  # call, global.get, global.set
    0x11: [OPCODES, OPCODES],  # call_indirect
    **dict.fromkeys([0x20, 0x21, 0x22], [LOCALS]),  # local.get, local.set, local.tee
    **dict.fromkeys(range(0x28, 0x3F), [OPCODES, CONSTANTS]),  # loads and stores: alignment, offset
    0x41: [CONSTANTS],  # i32.const
    0x42: [LONG_CONSTANTS],  # i64.const
}
FIRST_SECTION, CODE_SECTION = 8, 10  # a position, and an id


def end_of_number(wasm: bytes, at: int) -> int:
    """The position after the LEB128 number that begins at `at`."""
    while wasm[at] >= 0x80:
        at += 1
    return at + 1


def end_of_code(wasm: bytes) -> int:
    """The position after the code section. A section is an id, a length and the content."""
    at, section = FIRST_SECTION, None
    while section != CODE_SECTION:
        section, length = wasm[at], at + 1
        content = end_of_number(wasm, length)
        at = content + sum((byte & 0x7F) << (7 * i) for i, byte in enumerate(wasm[length:content]))
    return at


def move_to_front(stream: bytearray) -> bytearray:
    """Replaces each byte by its rank among the most recent ones, so that equal code with other locals looks alike."""
    recent, ranks = bytearray(range(256)), bytearray()
    for byte in stream:
        rank = recent.index(byte)
        ranks.append(rank)
        recent.insert(0, recent.pop(rank))
    return ranks


def split_streams(wasm: bytes) -> list[bytearray]:
    """Treats all bytes up to the end of the code as instructions. Few of them are not, and those are restored too."""
    streams = [bytearray() for _ in range(AFTER_CODE + 1)]
    at, end = 0, end_of_code(wasm)
    while at < end:
        opcode, at = wasm[at], at + 1
        streams[OPCODES].append(opcode)
        for stream in OPERANDS.get(opcode, ()):
            begin, at = at, end_of_number(wasm, at)
            streams[stream] += wasm[begin:at]
    streams[LOCALS] = move_to_front(streams[LOCALS])
    streams[AFTER_CODE] += wasm[at:]
    return streams


glue, out, licence, *scripts = (pathlib.Path(name) for name in sys.argv[1:])
wasm = glue.with_suffix(".wasm").read_bytes()
streams = split_streams(wasm)
starts = [0, *itertools.accumulate(len(stream) for stream in streams[:-1])]
operands = [OPERANDS.get(opcode, []) for opcode in range(256)]
# Code of WebAssembly is not aligned; browsers load a third less than with gzip.
LZMA = {"id": lzma.FILTER_LZMA1, "preset": 9 | lzma.PRESET_EXTREME, "lc": 4, "lp": 0, "pb": 0}
packed = base64.b64encode(lzma.compress(b"".join(streams), lzma.FORMAT_ALONE, filters=[LZMA])).decode()
parts = "\n".join(part.read_text(encoding="utf-8") for part in scripts)
notice = "".join(f"// {line}\n" for line in licence.read_text(encoding="utf-8").splitlines())
script = f"""const netsplitEngine = function () {{
{glue.read_text()}
const packed = "{packed}", size = {len(wasm)}, streamStarts = {starts}, operandStreams = {operands};
{parts}}};
if (typeof document === "undefined") netsplitEngine();
else globalThis.netsplitEngine = netsplitEngine;
// This script contains js-yaml:
{notice}"""
# It stands within a page's script element.
if re.search("</script|<!--", script, re.IGNORECASE):
    sys.exit("the script would end its element")
out.write_text(script)
