#!/usr/bin/env bash
# Fetches a package of npm, unless the folder has it already. Usage: npm_package.sh NAME FOLDER
set -euo pipefail
case $1 in
  pyodide) version=314.0.8 checksum=9a52704e0ae5b07aaacb8e4fed9f1658e8024694a078695ea45ac79dee4cefcb ;;
  # yaml_events.js is written for version 4, which Debian has.
  js-yaml) version=4.4.2 checksum=8476d38f17eb34087a17aad765456ae9df243b58be44ad860cca9bd3f27b1e28 ;;
esac
mkdir -p -- "$2"
cd -- "$2"
[[ ! -f $checksum ]] || exit 0
npm pack --loglevel error "$1@$version" >/dev/null
sha256sum --check --quiet <<<"$checksum  $1-$version.tgz"
tar -xzf "$1-$version.tgz" --strip-components 1
touch "$checksum"
