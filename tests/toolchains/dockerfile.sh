#!/usr/bin/env bash
# Runs the commands of docs/docker.md and the pods of docs/jobs/kubernetes.yaml, with fake_docker.py as `docker`.
# It also replays golden runs with the program and the simulator for browsers of that build.
# Usage: dockerfile.sh FOLDER [--without-engine]. It keeps the build stage in FOLDER until the Dockerfile changes, so ninja
# compiles only changes. --without-engine leaves out the simulator for browsers.
# Without root's rights, mount namespaces, micromamba or a Debian mirror, it exits with 77, which ctest counts as skipped.
set -euo pipefail
sources=$(readlink -f -- "$(dirname -- "$0")/../..")
roots=$(readlink -m -- "$1")
manifest=$sources/docs/jobs/kubernetes.yaml
skip() { echo "skipped: $*"; exit 77; }
. "$sources/tests/toolchains/certificates.sh"
has_engine=yes skipped=''
[[ ${2:-} != --without-engine ]] || has_engine='' skipped=netsplit_engine
docker() { FAKE_DOCKER_ROOTS=$roots FAKE_DOCKER_SKIP=$skipped "$sources/tests/toolchains/fake_docker.py" "$@"; }
block() { awk -v wanted="$1" '/^```/ { inside = /shell/ && ++count == wanted; next } inside' "$sources/docs/docker.md"; }
manifest_value() { sed -n "s/^ *$1: //p" "$manifest"; }

[[ $(id -u) == 0 ]] || skip "only root can create a second system"
unshare --mount-proc true || skip "mount namespaces are not available"
command -v micromamba >/dev/null || skip "micromamba is not installed"
mkdir -p -- "$roots"
if ! cmp -s -- "$sources/Dockerfile" "$roots/Dockerfile"; then
  rm -rf --one-file-system -- "$roots"/{Dockerfile,base,build}
  mmdebstrap --mode=root --variant=minbase --dpkgopt=force-unsafe-io trixie "$roots/base" >"$roots/base.log" 2>&1 ||
    skip "Debian 13 could not be created; the log is in $roots/base.log"
  trust_like_host "$roots/base"
  cp -- "$sources/Dockerfile" "$roots"
fi
# Deleted sources must not survive in the build stage.
[[ ! -d $roots/build/netsplit ]] || find "$roots/build/netsplit" -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf -- {} +

trap 'echo "failed: $BASH_COMMAND"' ERR
[[ $(block 4) && ! $(block 5) ]]
cd -- "$sources"
eval "$(block 1)"

# The reader is an ordinary user, who has no account in the image.
id() { echo 1234; }
rm -rf -- "$roots/my work"
install -d -o "$(id)" -- "$roots/my work"
cd -- "$roots/my work"
eval "$(block 2)"
[[ $(stat -c %u lesson.html) == "$(id)" ]]
"$sources/tests/installed/search_path.sh" "$roots/image/usr/local/bin" "$roots/build/netsplit/build/release"

for language in python elixir; do netsplit new protocol heartbeat --language $language; rm heartbeat.json; done
netsplit run two-halves --program 'python3 heartbeat.py' -q
netsplit run two-halves --program 'elixir heartbeat.exs' -q

# A second container sees the progress of the first.
lessons=$(netsplit course)
netsplit course 1 < <(yes 1) >/dev/null
[[ -s .local/state/netsplit/courses/distributed-systems.json && $(netsplit course) != "$lessons" ]]

eval "$(block 3)"
script=$(sed -n '/^ *- |$/,/^ *resources:/s/^ \{14\}//p' "$manifest")
volume=$(sed -n 's/.*mountPath: \([^}]*\).*/\1/p' "$manifest")
for ((index = 0; index < $(manifest_value completions); ++index)); do
  docker run -e "JOB_COMPLETION_INDEX=$index" -v "$PWD:$volume" -w "$(manifest_value workingDir)" --entrypoint sh \
    "$(manifest_value image)" -c "$script"
done
eval "$(block 4)"  # Fails if a run is missing.

docker run -v "$roots/build/netsplit:/data" -e NETSPLIT_GOLDEN_SEEDS=first --entrypoint tests/golden/replay.sh netsplit \
  /usr/local/bin/netsplit tests/golden/scenarios.tsv
[[ $has_engine ]] || exit 0

netsplit page netsplits/two-halves --recorded -o recorded.html
engine_bytes=$(stat -c %s "$roots/image/usr/local/share/netsplit/netsplit-engine.js")
(($(stat -c %s lesson.html) - $(stat -c %s recorded.html) > engine_bytes / 2))
cd -- "$roots/build/netsplit"
node tests/gui/web/browser/golden.js build/web/gui/web/engine/netsplit_wasm.js tests/golden/scenarios.tsv 1
