#!/usr/bin/env bash
# What a user does who has the packages and no checkout: runs a scenario by its name, writes a protocol and a strategy, builds
# the program with them. Usage: installed.sh BUILD SOURCES [--all]
# --all also replaces shipped protocols, runs the user's tests, and builds the program of docs/extending/library.md.
set -euo pipefail
build=$1 sources=$2 all=${3:-}
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
fail() { printf 'installed.sh: %s\n' "$*" >&2; exit 1; }

for component in program dev; do
  cmake --install "$build" --prefix "$there/usr" --component "$component" >"$there/log" || { cat "$there/log"; exit 1; }
done
unset NETSPLIT_HOME
export PATH=$there/usr/bin:$PATH CMAKE_PREFIX_PATH=$there/usr LC_ALL=C.UTF-8
mkdir "$there/mine" && cd "$there/mine"

echo '— by name'
netsplit run arena/3-2 --quiet
netsplit check netsplits/two-halves
netsplit run scenarios/netsplits/two-halves.json --quiet  # as the docs write it
netsplit list scenarios --names | grep -x >/dev/null arena/3-2 || fail 'list scenarios does not name arena/3-2'
[[ $(netsplit nothing 2>&1) == *'netsplit --help'* ]] || fail 'a message names the program otherwise than it was called'
mkdir arena && cp "$sources/scenarios/arena/3-2.json" arena/
netsplit run arena/3-2 --quiet 2>said && fail 'a name that is a file and an installed scenario was taken for one of them'
grep -q 'arena/3-2.json' said || fail "the remedy is missing: $(cat said)"
netsplit batch arena/3-2 -o no.sqlite 2>said && fail 'and so it was by batch'
[[ $(wc -l <said) == 1 ]] || fail "one mistake is said as several: $(cat said)"
rm -r arena

echo '— a page'
netsplit page arena/3-2 -o lesson.html 2>said || fail "no page: $(cat said)"
grep -q '"fingerprint"' lesson.html || fail 'the page has no run'

echo '— what help names'
netsplit decide --all docs/examples/members/a.json | grep >/dev/null keep-majority || fail 'decide finds no example of an answer'
netsplit conform docs/examples/conformance/shards.json

echo '— man page and completion'
page=$there/usr/share/man/man1/netsplit.1.gz
! command -v man >/dev/null || [[ -z $(man --warnings -l "$page" 2>&1 >/dev/null) ]] || fail 'troff warns of the man page'
zcat "$there/usr/share/man/man1/netsplit-page.1.gz" | grep >/dev/null '^netsplit, netsplit\\-page ' || fail 'no man page names netsplit-page'
mkdir 'my runs'
bash -c 'source "$1"
  completes() {
    COMP_WORDS=("${@:2}") COMP_CWORD=$(($# - 2))
    _netsplit
    [[ ${COMPREPLY[*]} == "$1" ]] || { echo "${*:2}: ${COMPREPLY[*]}"; exit 1; }
  }
  completes run netsplit ru
  completes arena/3-2 netsplit run arena/3-
  completes "my runs" netsplit run "my\\ r"
  completes heartbeat netsplit describe heartb
  completes keep-majority netsplit describe keep-maj
  completes --seed netsplit run x --see' - "$there/usr/share/bash-completion/completions/netsplit" || fail 'bash completes otherwise'

echo '— a protocol and a strategy'
netsplit new protocol my-raft | tee said
grep -qF -- "-DCMAKE_PREFIX_PATH=$there/usr" said || fail 'CMake is not told where the package lies'
netsplit new strategy my-rule
netsplit run scenarios/my-raft.json 2>said && fail 'the installed program knows a protocol that it was not built with'
grep -q 'build/mine' said || fail "nothing says which program knows the protocol: $(cat said)"
mkdir old && sed 's/netsplit [0-9.]* REQUIRED/netsplit 99.0 REQUIRED/; s/CXX/NONE/' CMakeLists.txt >old/CMakeLists.txt
cmake -S old -B old/build -G Ninja >said 2>&1 && fail 'a project for another version is built'
grep -q 'write find_package(netsplit [0-9.]* REQUIRED)' said || fail "the remedy is missing: $(cat said)"
rm -r old
# A project that was written for the first version still builds.
sed -i 's/netsplit [0-9.]* REQUIRED/netsplit 0.1 REQUIRED/' CMakeLists.txt
# A protocol may have the name of a shipped one, and of its type.
for name in ${all:+deployment pod}; do
  mkdir protocols/$name
  rename="s/my[-_]raft/$name/g; s/MyRaft/${name^}/g; s/Deployment/Rollout/g"
  for ending in hpp cpp; do sed "$rename" protocols/my_raft/my_raft.$ending >protocols/$name/$name.$ending; done
  sed "$rename" scenarios/my-raft.json >scenarios/own-$name.json
done
# CMake would pad the search path of a program that is installed with another one.
echo 'install(TARGETS mine)' >>CMakeLists.txt
cmake -S . -B build -G Ninja "-DCMAKE_INSTALL_RPATH=$there/mine/lib" >"$there/log" 2>&1 || { cat "$there/log"; exit 1; }
cmake --build build >"$there/log" || { cat "$there/log"; exit 1; }
build/mine check scenarios/my-raft.json ${all:+scenarios/own-*.json}
build/mine run arena/3-2 --set split-brain.strategy=my-rule --quiet || [[ $? == 1 ]]
build/mine describe split-brain | grep my-rule >/dev/null || fail 'describe does not know the strategy'
[[ ! $all ]] || (cd build && ctest --output-on-failure)
build/mine page scenarios/my-raft.json -o raft.html 2>said && [[ ! -s said ]] || fail "a page, and: $(cat said)"
grep -q my-raft raft.html || fail 'the page does not know the protocol'
netsplit new protocol my-raft 2>said && fail 'a protocol was written over'

echo '— a thousand runs in parts, with fewer'
build/mine batch scenarios/my-raft.json --seeds 1..20 --only-plan -o plan.sqlite --quiet
for part in 0 1; do build/mine batch plan.sqlite --part $part/2 -o part-$part.sqlite --quiet; done
build/mine batch merge part-*.sqlite -o raft.sqlite
build/mine compare raft.sqlite >said
netsplit compare raft.sqlite >>said  # also shown by a program that does not know the protocol

echo '— no program searches the current folder for libraries'
"$sources/tests/installed/search_path.sh" "$build" "$there"
mkdir submissions
(cd submissions && touch libz.so.1 libstdc++.so.6 libc.so.6 && netsplit --version && "$build/netsplit" --version && ../build/mine --version)
[[ $all ]] || exit 0

echo '— the program of docs/extending/library.md'
mkdir story && cd story
awk '/^```/ { file = $0 == "```cmake" ? "CMakeLists.txt" : $0 == "```cpp" ? "story.cpp" : ""; next } file { print > file }' \
  "$sources/docs/extending/library.md"
cmake -S . -B build -G Ninja >"$there/log" 2>&1 || { cat "$there/log"; exit 1; }
cmake --build build >"$there/log" || { cat "$there/log"; exit 1; }
build/story | tee said
[[ $(grep -c '^seed' said) == 10 ]] || fail 'ten seeds have ten lines'
"$sources/tests/installed/search_path.sh" build
[[ ! -e $there/usr/include/netsplit/sim/batch/plan.hpp ]] || fail 'a private header is installed'
# Each header that the manual names compiles alone.
for header in $(grep -oh 'sim/[a-z_/]*\.hpp' "$sources"/docs/extending/*.md | sort -u); do
  [[ -f $sources/$header ]] || continue  # an example of the reader's own
  printf '#include "%s"\n' "$header" >header.cpp
  ${CXX:-c++} -std=c++23 -fsyntax-only -I"$there/usr/include/netsplit" -I"$there/usr/include" header.cpp || fail "$header does not compile"
done
