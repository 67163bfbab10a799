#!/usr/bin/env bash
# Fetches Pyodide's npm package, unless the folder has it already. Usage: pyodide.sh FOLDER
set -euo pipefail
version=0.29.3 checksum=924f3167d6bf5e553bda392615eaa82edd82a9cffc32a1cc49853a926b148c5c
mkdir -p -- "$1"
cd -- "$1"
[[ ! -f $checksum ]] || exit 0
npm pack --loglevel error "pyodide@$version" >/dev/null
sha256sum --check --quiet <<<"$checksum  pyodide-$version.tgz"
tar -xzf "pyodide-$version.tgz" --strip-components 1
touch "$checksum"
