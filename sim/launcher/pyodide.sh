#!/usr/bin/env bash
# Fetches Pyodide's npm package, unless the folder has it already. Usage: pyodide.sh FOLDER
set -euo pipefail
version=314.0.8 checksum=9a52704e0ae5b07aaacb8e4fed9f1658e8024694a078695ea45ac79dee4cefcb
mkdir -p -- "$1"
cd -- "$1"
[[ ! -f $checksum ]] || exit 0
npm pack --loglevel error "pyodide@$version" >/dev/null
sha256sum --check --quiet <<<"$checksum  pyodide-$version.tgz"
tar -xzf "pyodide-$version.tgz" --strip-components 1
touch "$checksum"
