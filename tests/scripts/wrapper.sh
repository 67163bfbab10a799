#!/usr/bin/env bash
# Tests ./netsplit in a checkout without sources: cmake, ninja and em++ are scripts that write down how they are called. The
# programs that "cmake" builds print their name and arguments.
set -euo pipefail
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
fail() { printf 'wrapper.sh: %s\n' "$*" >&2; [[ ! -f $there/err ]] || cat -- "$there/err" >&2; exit 1; }
holds() { [[ $1 == *"$2"* ]] || fail "«$2» is missing in «$1»"; }

mkdir -p "$there/bin" "$there/sim/protocols/ping" "$there/gui" "$there/tests/bench"
cp -- "$sources/netsplit" "$there"
cp -r -- "$sources"/sim/{cmake,launcher} "$there/sim"
# The engine's build needs js-yaml, which the launcher finds by its path. An empty file replaces it.
sed -i "s|/usr/share/nodejs/js-yaml/dist|$there|" "$there/sim/launcher/packages.sh" && touch -- "$there/js-yaml.min.js"
mkdir "$there/sim/install" && cp -- "$sources/sim/install/package.sh" "$there/sim/install"
cp -r -- "$sources/tests/dev" "$there/tests"
cp -- "$sources/tests/bench/build_cost.py" "$there/tests/bench"
printf '%s\n' 'basic heartbeat ping' 'commit two_phase' 'cluster +commit replicated_register' >"$there/sim/cmake/families.txt"
touch -- "$there/CMakeLists.txt" "$there/CMakePresets.json" "$there/sim/one.cpp" "$there"/sim/protocols/ping/ping.{c,h}pp
find "$there" -exec touch -d '1 minute ago' -- {} +
cat >"$there/bin/cmake" <<'END'
#!/usr/bin/env bash
[[ $1 != --version ]] || exec echo cmake version 4.4.0
there=$(dirname -- "$0")/..
echo "$*" >>"$there/calls"
if [[ $1 == --preset ]]; then
  echo "CMAKE_HOME_DIRECTORY:INTERNAL=$(readlink -f -- "$there")" >"$4/CMakeCache.txt"
  printf '%s\n' "${@:5}" | sed 's/^-D//; s/=/:BOOL=/' >>"$4/CMakeCache.txt"
  : >"$4/build.ninja"
  exit
fi
target=${*: -1}
echo "${GLIBC_TUNABLES:-}" >"$there/tunables"
[[ ! -e $there/$target.breaks ]] || { echo 'error: it breaks'; cat "$there/$target.breaks"; exit 1; }
for step in {1..20}; do echo "[$step/20] Building CXX object one/$step.cpp.o"; done
# Without the trap, bash ignores a Ctrl-C that arrives just as a sleep ends.
trap 'trap - INT; kill -INT $$' INT
while [[ -e $there/$target.waits ]]; do sleep 0.1; done
# netsplit-page writes into the file after -o which page it is.
printf '#!/bin/sh\necho "%s $*"\n[ "$1" != page ] || echo "$*" >"%s/page.html"\n' "$target" "$there" >"$2/program"
chmod +x "$2/program"
mv -- "$2/program" "$2/${target/netsplit_page/netsplit-page}"
END
# "ninja -t commands" prints how two files, a unit and a header are compiled.
cat >"$there/bin/ninja" <<'END'
#!/bin/sh
echo "$3" >>"$(dirname "$0")/../ninja-calls"
[ "$3" != -t ] || for file in sim/base/names.cpp unity_basic_family_0_cxx.cxx unity_setup_0_cxx.cxx cmake_pch.hxx.cxx; do
  echo "${CXX:-g++} -MD -MF x.d -o $file.o -c $(readlink -f "$(dirname "$0")/..")/$file"
done
END
printf '#!/bin/sh\necho %s\n' 4.0.9 >"$there/bin/em++"
printf '#!/bin/sh\necho %s\n' "'$there'" >"$there/bin/em-config"
printf '#!/bin/sh\necho %s\n' 'wasm-opt version 123' >"$there/bin/wasm-opt"
chmod +x "$there"/bin/*
export PATH=$there/bin:$PATH NETSPLIT_NO_APT=1 LC_ALL=C.UTF-8 XDG_CACHE_HOME=$there/cache
unset NETSPLIT_BUILD_DIR NETSPLIT_WERROR CONDA_PREFIX NETSPLIT_PRECOMPILE NETSPLIT_SMALL_UNITS GLIBC_TUNABLES CI CMAKE_BUILD_PARALLEL_LEVEL
cd -- "$there"
netsplit() { ./netsplit "$@" 2>err; }
calls() { [[ ! -f calls ]] || grep -c -- "${1:-}" calls || true; }
called_once() { [[ $(calls "$1") == 1 ]]; }
await() {  # await COMMAND…: repeats the command until it succeeds. Fails if the latest background job ends first.
  until "$@"; do
    kill -0 "$!" 2>/dev/null || fail "the background job ended before this held: $*"
    sleep 0.1
  done
}

echo '— help builds nothing'
for words in '' --help -h help 'help run' 'run --help' 'why x.json -h' '--lang es run --help' 'gui --help' 'page --help' 'clean --help' \
  'build --help' 'test --help' 'setup --help' '--ascii --color never --help'; do
  # shellcheck disable=SC2086
  [[ $(netsplit $words) ]] || fail "nothing is printed by: ./netsplit $words"
  [[ ! -e calls ]] || fail "a build was started by: ./netsplit $words"
done
holds "$(netsplit run --help)" 'Usage: ./netsplit run SCENARIO'
holds "$(netsplit run --help --lang es)" 'Uso: ./netsplit run'
holds "$(LC_ALL='' LANG=es_AR.UTF-8 ./netsplit help run 2>/dev/null)" 'Uso: ./netsplit run'
[[ $(netsplit run --help --ascii --lang es | LC_ALL=C tr -d '\n -~') == '' ]] || fail 'the help for --ascii has other characters'
own=$(sed -n '2,/^$/s/^#   .\/netsplit \([a-z]*\).*/\1/p' ./netsplit | sort -u)
[[ $own == "$(sed -n 's/^  .\/netsplit \([a-z]*\).*/\1/p' sim/launcher/own_verbs.es | sort -u)" ]] || fail 'the languages have other verbs'
for verb in $own; do holds " $(netsplit --help --all | tr '\n' ' ')" " $verb "; done
[[ $(netsplit --help) != *conform* && $(netsplit run --help) != *--shiviz* ]] || fail 'the short help has rare commands or flags'
holds "$(netsplit help --all)" conform
holds "$(netsplit run --all -h)" --shiviz
holds "$(netsplit why --help --all)" --diagram
holds "$(netsplit clean --help)" 'remove everything'
holds "$(netsplit clean --help)" NETSPLIT_BUILD_DIR

echo '— a mistyped command builds nothing'
for words in 'rnu x.json' 'help rnu' '--ascii rnu'; do
  # shellcheck disable=SC2086
  netsplit $words && fail "accepted: $words" || [[ $? == 2 ]] || fail "wrong exit code: $words"
  holds "$(<err)" '"rnu" is not a command'
done
netsplit ayuda --lang es && fail 'accepted: ayuda'
holds "$(<err)" '"ayuda" no es un comando'
holds "$(<err)" 'por ejemplo: ./netsplit run'
netsplit --help --lang ES && fail 'accepted: --lang ES'
holds "$(<err)" 'must be en or es'
[[ ! -e calls ]] || fail 'a mistyped command started a build'

echo '— a first run builds the small program, and says how far the build is'
[[ $(netsplit run x.json) == 'netsplit_first run x.json' ]] || fail 'run did not start netsplit_first'
grep -q '^netsplit: building ([0-9]* %)$' err || fail 'there is no progress'
holds "$(<err)" 'compiling the commands run and why for the first time'
grep -q 'cpp' err && fail 'the progress names files'
[[ $(grep -c 'building (' err) -le 11 ]] || fail 'the progress has more than a line every 10 %'

[[ $(netsplit --lang es run x.json) == 'netsplit_first --lang es run x.json' ]] || fail 'a flag before run changes the program'

echo '— while the whole program is built, run uses the small one'
touch netsplit.waits
./netsplit list 2>listing >listed &
await called_once '--target netsplit$'
[[ $(netsplit run y.json) == 'netsplit_first run y.json' ]] || fail 'run did not start netsplit_first'
[[ ! -s err ]] || fail 'there is something to say'
touch -- sim/one.cpp
netsplit why y.json >late &
await grep -q waiting err
rm netsplit.waits
wait
[[ $(<listed) == 'netsplit list' ]] || fail "list started: $(<listed)"
holds "$(<listing)" 'compiling all commands for the first time'
[[ $(<late) == 'netsplit_first why y.json' ]] || fail "after a change, why started: $(<late)"
[[ $(calls '--target netsplit_first$') == 3 ]] || fail 'an outdated program was used'

[[ $(netsplit show --help) == *Usage* ]] || fail 'an outdated program told its help'
touch -d '1 minute ago' -- sim/one.cpp
netsplit list >/dev/null
before=$(calls)
[[ $(netsplit help show) == 'netsplit show --help --lang en' ]] || fail 'a current program did not tell its help'
[[ $(calls) == "$before" ]] || fail 'help was built'

echo '— a new command needs no stored help'
rm -r build
mkdir sim/cli && echo 'Command rate_command() {' >sim/cli/rate.cpp
[[ $(netsplit rate) == 'netsplit rate' ]] || fail 'a new command was refused'

echo "— an unfinished first build continues, in the user's language"
rm -r build
for name in heartbeat two_phase swim; do mkdir sim/protocols/$name && touch sim/protocols/$name/$name.hpp; done
for name in ping two-phase swim; do echo "[\"$name\"]" >$name.json; done
find . -exec touch -d '1 minute ago' -- {} +
touch netsplit_first.breaks
netsplit run ping.json --lang es --ascii && fail 'a failed build ended well'
holds "$(<err)" 'compilando los comandos run y why por primera vez. Tardara'
holds "$(<err)" 'ha fallado'
rm netsplit_first.breaks
netsplit run ping.json --lang es >out
holds "$(<err)" 'continúa la compilación'
holds "$(<err)" 'compilando (100 %)'
[[ $(netsplit --version) == 'netsplit_first --version' ]] || fail '--version built the full program'

echo '— another scenario adds its families, and an unfinished build of them delays no other run'
touch netsplit_first.breaks
netsplit run two-phase.json && fail 'a failed build ended well'
holds "$(<err)" 'more families of protocols for this scenario: commit'
[[ $(netsplit run ping.json) == 'netsplit_first run ping.json' && ! -s err ]] || fail 'a run waited for protocols that it does not need'
rm netsplit_first.breaks
netsplit run swim.json >out
[[ $(calls 'FAMILIES=basic;other$') == 1 ]] || fail "cmake was called like this: $(<calls)"
netsplit run two-phase.json >out
grep -q '=basic;commit;other$' build/release/CMakeCache.txt || fail 'a built family was dropped'

echo "— a protocol's name can differ from its folder"
cp -r -- "$sources/sim/protocols/replicated_register" sim/protocols
echo '["register"]' >register.json
netsplit run register.json >out
grep -q ';cluster;' build/release/CMakeCache.txt || fail 'the protocol "register" was overlooked'

echo '— the percentage grows before the first step ends'
: >said
timeout 600 sh -c 'until grep -q "building ([1-9][0-9] %)" said; do sleep 0.1; done' |
  jobs=2 language=en bash -c '. sim/launcher/command_line.sh; . sim/launcher/build_progress.sh
    progress building "15000 one.o"' 2>said || fail "the progress is: $(<said)"

echo '— --ascii does not change a path'
NETSPLIT_BUILD_DIR=simulación netsplit run x.json --ascii --lang es >out
holds "$(<err)" "compilacion en $PWD/simulación"

echo '— the recorded page is there before the live one'
find . -exec touch -d '1 minute ago' -- {} +
rm -r build
touch netsplit_engine.waits
# As from a terminal: a shell's background jobs ignore Ctrl-C.
env --default-signal=INT setsid ./netsplit page x.json -o page.html >out 2>err &
await called_once 'netsplit_engine$'
[[ $(<page.html) == 'page --recorded x.json -o page.html' ]] || fail "the page is: $(<page.html)"
holds "$(<err)" '10 to 20 min'
holds "$(<err)" 'compiling the command page for the first time'
kill -INT -- "-$!"
wait "$!" && fail 'an interrupted command ended well'
[[ $(<page.html) == 'page --recorded x.json -o page.html' ]] || fail "after an interrupt, the page is: $(<page.html)"
rm netsplit_engine.waits
touch netsplit_engine.breaks
netsplit page x.json -o page.html >out && fail 'the simulator was not built, and nobody says so'
[[ $(<page.html) == *--recorded* ]] || fail 'a failed build has changed the page'
rm netsplit_engine.breaks
[[ $(netsplit page x.json -o page.html) == 'netsplit_page page x.json -o page.html' ]] || fail 'stdout has more than the result'
[[ $(<page.html) == 'page x.json -o page.html' ]] || fail "the page is not replaced: $(<page.html)"
netsplit page y.json -o page.html >out
grep -q recorded err && fail 'with a simulator, a recorded page is written too'
touch sim/one.cpp
for words in '- -o page.html' 'x.json -o -' 'x.json --output=/dev/stdout'; do
  # shellcheck disable=SC2086
  netsplit page $words >out
  [[ $(wc -l <out) == 1 && $(<err) != *recorded* ]] || fail "written twice: page $words"
done

echo '— a build for browsers starts again with another emscripten'
touch build/web/object.o
netsplit build web netsplit_engine
[[ -e build/web/object.o ]] || fail 'the same emscripten started the build again'
mv bin/em++ em++ && ln -s ../em++ bin/em++
netsplit build web netsplit_engine
[[ ! -e build/web/object.o ]] || fail 'the objects of two emscriptens share a folder'

echo '— a build starts again if its CMake is too old, or if a tool is gone'
for lines in 'CMAKE_CACHE_MAJOR_VERSION:INTERNAL=3 CMAKE_CACHE_MINOR_VERSION:INTERNAL=25' CMAKE_{COMMAND,CXX_COMPILER}:FILEPATH=/gone/tool; do
  touch build/release/object.o
  netsplit build release netsplit_page
  [[ -e build/release/object.o ]] || fail 'the same tools started the build again'
  tr ' ' '\n' <<<"$lines" >>build/release/CMakeCache.txt
  netsplit build release netsplit_page
  [[ ! -e build/release/object.o ]] || fail "the build continued with $lines"
done

echo "— flags may precede the wrapper's own commands"
before=$(calls '--target netsplit$')
[[ $(netsplit --lang=es page x.json -o -) == 'netsplit_page page --lang=es x.json -o -' ]] || fail 'page lost a flag'
netsplit --lang es build release netsplit_page
holds "$(<err)" compilando
[[ $(calls '--target netsplit$') == "$before" ]] || fail 'a flag started the build of the full program'

echo "— a failed build shows the compiler's notes"
printf 'void arm(char*);\n' >inner.hpp
printf '#include "inner.hpp"\n' >outer.hpp
printf '#include "outer.hpp"\nvoid arm(int, int);\nvoid f() { arm(1.5); }\n' >wrong.cpp
"${CXX:-g++}" -fsyntax-only wrong.cpp 2>netsplit.breaks && fail 'a wrong call compiles'
netsplit list && fail 'a failed build ended well'
holds "$(<err)" 'void arm(char*);'
[[ $(<err) != *'included from'* ]] || fail 'the chain of includes is shown'
printf '[1/1] Linking CXX executable netsplit\nFAILED: netsplit\n' >netsplit.breaks
netsplit list && fail 'a failed build ended well'
[[ $(<err) != *'100 %'* ]] || fail 'a failed build reached 100 %'
rm netsplit.breaks

echo '— the processor time of a build'
mkdir sim/base && touch sim/base/names.cpp unity_{setup,basic_family}_0_cxx.cxx cmake_pch.hxx.cxx
spent=$(netsplit bench build)
for row in '^base  *1  *[0-9.]*$' '^basic_family  *1  *[0-9.]*$' '^setup  *1  *[0-9.]*$' '^headers  *1 ' '^all  *4  *[0-9.]*$'; do
  grep -q "$row" <<<"$spent" || fail "no row «$row» in: $spent"
done
rm ninja-calls
[[ $(netsplit bench build ping --lang es) =~ ^ping\ +[0-9]+\.[0-9]\ s$ ]] || fail 'the time of a protocol is missing'
holds "$(<ninja-calls)" cmake_pch.hxx.cxx.o
netsplit bench build pong && fail 'an unknown protocol was measured'
holds "$(<err)" 'no protocol pong. Did you mean ping?'
echo '#error broken' >sim/protocols/ping/ping.cpp
netsplit bench build sim/protocols/ping/ && fail "a folder's sources were not compiled"
holds "$(<err)" 'netsplit: ping does not compile'
netsplit bench biuld ping && fail 'a mistyped argument was accepted'
holds "$(<err)" 'bench has no argument "biuld"'
mkdir sim/protocols/actors
netsplit bench build actors && fail 'a folder without a protocol was measured'
holds "$(<err)" 'no protocol actors. A protocol NAME has the file'

echo "— compilers get large pages, unless the user has set the variable"
netsplit build
holds "$(<tunables)" hugetlb=1
GLIBC_TUNABLES=glibc.malloc.hugetlb=0 netsplit build
[[ $(<tunables) == glibc.malloc.hugetlb=0 ]] || fail "the variable became $(<tunables)"

echo '— an option in the environment changes a configured build, once'
for value in ON ON OFF; do NETSPLIT_PRECOMPILE=$value NETSPLIT_SMALL_UNITS=$value netsplit build; done
[[ $(calls PRECOMPILE=ON) == 1 && $(calls PRECOMPILE=OFF) == 1 ]] || fail "cmake was called like this: $(<calls)"
[[ $(calls SMALL_UNITS=ON) == 1 && $(calls SMALL_UNITS=OFF) == 1 ]] || fail "cmake was called like this: $(<calls)"

echo '— a missing library names the command for conda-forge, and a conda environment never calls apt'
printf '#!/bin/sh\ntouch "%s/apt-was-called"\nexit 1\n' "$there" | tee bin/sudo >bin/apt-get
mkdir -p env/bin
printf '#!/bin/sh\nexec "%s" "$@"\n' "$(command -v "${CXX:-g++}")" >env/bin/g++
chmod +x bin/{sudo,apt-get} env/bin/g++
in_conda() { CONDA_PREFIX=$there/env PATH=$there/env/bin:$PATH CXX='' NETSPLIT_NO_APT=0 netsplit "$@"; }
in_conda build release netsplit_gui && fail "the system's Qt was taken for that of the environment"
holds "$(<err)" 'Debian packages: qt6-base-dev qt6-svg-dev'
holds "$(<err)" 'env create -f sim/install/environment.yml &&'
for module in Qt6Widgets Qt6Svg; do mkdir -p env/lib/cmake/$module && touch env/lib/cmake/$module/${module}Config.cmake; done
in_conda build release netsplit_gui
[[ -x build/conda-env/release/netsplit_gui && ! -e apt-was-called ]] || fail 'the environment was not used'
in_conda setup no-such-program && fail 'a missing program was accepted'
[[ $(<err) != *environment.yml* ]] || fail 'the environment is suggested for a program that it lacks'
CXX=no-such-compiler NETSPLIT_NO_APT=0 netsplit build && fail 'built without a compiler'
holds "$(<err)" 'unset CXX'
CONDA_PREFIX=$there/unrelated netsplit build
[[ ! -e build/conda-unrelated ]] || fail 'an environment without a compiler changed the build'

echo '— package refuses wrong arguments before it builds'
before=$(calls)
netsplit package --portable && fail "packed with the system's glibc"
holds "$(<err)" 'env create'
netsplit package --portabel && fail 'a mistyped flag was accepted'
in_conda package && fail "Debian packages were built with conda's libraries"
[[ $(calls) == "$before" ]] || fail 'a build was started'
netsplit clean --dry-run && fail 'clean accepted an argument'
[[ -e build/release ]] || fail 'clean --dry-run removed the build'
netsplit clean
[[ ! -e build ]] || fail "clean left: $(find build)"
