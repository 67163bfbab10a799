"""Puts the simulator into one script: pack.py GLUE OUT LICENCE SCRIPT…; GLUE.wasm lies beside GLUE.js."""

import base64
import lzma
import pathlib
import re
import sys

glue, out, licence, *scripts = (pathlib.Path(name) for name in sys.argv[1:])
wasm = glue.with_suffix(".wasm").read_bytes()
# Code of WebAssembly is not aligned; browsers load a third less than with gzip.
LZMA = {"id": lzma.FILTER_LZMA1, "preset": 9 | lzma.PRESET_EXTREME, "lc": 4, "lp": 0, "pb": 0}
packed = base64.b64encode(lzma.compress(wasm, lzma.FORMAT_ALONE, filters=[LZMA])).decode()
parts = "\n".join(part.read_text(encoding="utf-8") for part in scripts)
notice = "".join(f"// {line}\n" for line in licence.read_text(encoding="utf-8").splitlines())
script = f"""const netsplitEngine = function () {{
{glue.read_text()}
const packed = "{packed}", size = {len(wasm)};
{parts}}};
if (typeof document === "undefined") netsplitEngine();
else globalThis.netsplitEngine = netsplitEngine;
// This script contains js-yaml:
{notice}"""
# It stands within a page's script element.
if re.search("</script|<!--", script, re.IGNORECASE):
    sys.exit("the script would end its element")
out.write_text(script)
