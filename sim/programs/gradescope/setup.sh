#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image.
set -euo pipefail
shopt -s extglob
source_folder=$(dirname -- "$0")
[[ -d $source_folder/netsplit-home ]] || source_folder=/autograder/source

missing=()
[[ -x /usr/bin/python3 ]] || missing+=(python3)
command -v setpriv >/dev/null || missing+=(util-linux)
command -v elixir >/dev/null || missing+=(elixir)
# Ubuntu 22.04 has Java 11 as its default.
compgen -G '/usr/lib/jvm/java-@(1[7-9]|2?)-*/bin/javac' >/dev/null || missing+=(openjdk-17-jdk-headless)
if ((${#missing[@]})); then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"
fi

# A ZIP file may lose the modes of its files.
chmod u+x "$source_folder"/netsplit-home/netsplit "$source_folder"/netsplit-home/lib/ld-linux*
