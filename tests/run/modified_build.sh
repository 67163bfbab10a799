#!/bin/bash
# Checks that a build names changed sources, and tells two changes apart. Usage: modified_build.sh sim/cmake/commit.cmake
set -euo pipefail
script=$1
folder=$(realpath "$(mktemp -d)")
trap 'rm -rf "$folder"' EXIT
cd "$folder"

build_name() {
  cmake -DSOURCE="$folder" -DOUTPUT=name.txt -P "$script"
  sed -n 's/.*return "\(.*\)".*/\1/p' name.txt
}

mkdir sim
echo first >sim/a.cpp
git init -q .
git add .
git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm first
commit=$(git rev-parse --short=10 HEAD)
set -x
echo text >sim/README.md
[[ $(build_name) == "$commit" ]]
echo second >sim/a.cpp
edited=$(build_name)
[[ $edited == "$commit"-modified-* ]]
echo new >sim/b.cpp
[[ $(build_name) == "$commit"-modified-* && $(build_name) != "$edited" ]]
