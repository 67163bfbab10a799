#!/usr/bin/env bash
# What a user does who has neither the packages nor a checkout: CMake fetches the sources at a tag, for a program with a
# protocol of the user's own. The test compiles only that protocol. Usage: fetched.sh PROGRAM SOURCES
set -euo pipefail
netsplit=$1 sources=$2
git -C "$sources" rev-parse HEAD >/dev/null 2>&1 || { echo 'skipped: the sources are in no repository'; exit 77; }
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
unset NETSPLIT_HOME

git clone -q -- "$sources" "$there/repository"
git -C "$there/repository" tag v-under-test
mkdir "$there/mine" && cd "$there/mine"
"$netsplit" new protocol my-raft
cat >CMakeLists.txt <<CMAKE
cmake_minimum_required(VERSION 4.4)
project(mine LANGUAGES CXX)
include(FetchContent)
FetchContent_Declare(netsplit GIT_REPOSITORY "file://$there/repository" GIT_TAG v-under-test)
FetchContent_MakeAvailable(netsplit)
enable_testing()
netsplit_program(mine)
CMAKE
cmake -S . -B build -G Ninja -DCMAKE_EXPORT_COMPILE_COMMANDS=ON
own=$(grep '"command".*/my_raft.cpp' build/compile_commands.json)
[[ $own == *-ffp-contract=off* && $own != *-Wconversion* ]] || { echo "flags that are passed on: $own"; exit 1; }
ninja -C build -t inputs mine | grep >/dev/null libnetsplit_main.a
# As a target, the object would wait for the whole library.
cd build
ninja -t commands -s CMakeFiles/mine_own.dir/protocols/my_raft/my_raft.cpp.o | sh -ex
