#!/usr/bin/env bash
# The tests that need conda-forge. FOLDER keeps the environment and the build, so a second run compiles only the changes.
#   conda.sh build FOLDER            a user without root runs the README's commands and the window
#   conda.sh archive FOLDER          that user packs the portable archive, which then runs in a bare Debian 13
#   conda.sh workflows FOLDER        actionlint checks the GitHub workflows
# Without micromamba, it exits with 77, which ctest counts as skipped. So does `archive` without root's rights.
set -Eeuo pipefail
sources=$(readlink -f -- "$(dirname -- "$0")/../..")
home=$(readlink -m -- "$2")
prefix=$home/mamba/envs/netsplit
skip() { echo "skipped: $*"; exit 77; }
micromamba=$(command -v micromamba) || skip 'micromamba is not installed'
trap 'echo "failed: $BASH_COMMAND" >&2' ERR

user=1234 as_user=()
mkdir -p -- "$home"
if [[ $(id -u) == 0 ]]; then
  chown $user -- "$home"
  as_user=(setpriv --reuid "$user" --regid "$user" --clear-groups)
fi
as_user+=(env -i "HOME=$home" "MAMBA_ROOT_PREFIX=$home/mamba" "MAMBA_EXE=$micromamba" PATH=/usr/bin:/bin LC_ALL=C.UTF-8 CCACHE_DISABLE=1)
"${as_user[@]}" test -w "$home" -a -x "$micromamba" || skip "an ordinary user cannot reach $home or $micromamba"
netsplit() { "${as_user[@]}" "$micromamba" run -n netsplit "$home/netsplit/netsplit" "$@"; }
cd -- "$home"

build() {
  mkdir -p -m 777 netsplit
  find netsplit -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf -- {} +
  tar -c -C "$sources" --exclude=./build --exclude=./.git . | "${as_user[@]}" tar -x -C netsplit --strip-components 1
  if ! cmp -s netsplit/sim/install/environment.yml environment.yml; then
    rm -rf -- "$prefix" netsplit/build
    "${as_user[@]}" "$micromamba" env create -q -y -f netsplit/sim/install/environment.yml
    cp netsplit/sim/install/environment.yml .
  fi
  netsplit run netsplits/two-halves
  netsplit test --acceptance
  netsplit test -LE acceptance
  rm -f window.png
  netsplit gui netsplits/two-halves --screenshot window.png
  [[ -s window.png ]]
}

in_bare_system() {
  unshare --mount-proc --root="$home/bare" --wd=/course -S $user -G $user env -i PATH=/usr/bin LC_ALL=C.UTF-8 HOME=/course "$@"
}

archive() {
  [[ $(id -u) == 0 ]] || skip 'only root can create a second system'
  local packed unpacked='/opt/my tools' glibc=("$prefix"/*/sysroot/lib64)
  packed=$(netsplit package --portable)
  rm -rf --one-file-system bare
  mmdebstrap --mode=root --variant=essential --dpkgopt=force-unsafe-io trixie bare >bare.log 2>&1 ||
    skip "Debian 13 could not be created; the log is in $home/bare.log"
  mkdir "bare$unpacked"
  tar -x -f "$packed" -C "bare$unpacked" --strip-components 1
  install -d -o $user bare/course

  echo '— only glibc comes from the system, and version 2.28 is sufficient'
  in_bare_system ldd "$unpacked"/bin/netsplit{,-page} | grep -F '=>' >libraries
  [[ $(grep -cvE "=> $unpacked/|lib(c|m|dl|pthread|rt)\.so" libraries || true) == 0 ]]
  [[ -f ${glibc[0]}/libc-2.28.so ]]
  LD_BIND_NOW=1 "${glibc[0]}"/ld-2.28.so --library-path "${glibc[0]}" "bare$unpacked/bin/netsplit" \
    run "$sources/scenarios/arena/3-2.json" -q

  echo '— the commands run in another folder'
  local netsplit=(in_bare_system "$unpacked/netsplit")
  "${netsplit[@]}" run netsplits/two-halves | grep -F "'$unpacked/netsplit' why"
  "${netsplit[@]}" check "$unpacked/docs/tutorial.json"
  "${netsplit[@]}" grade "$unpacked/docs/examples/class/answers" --key "$unpacked/docs/examples/class/key.json" -o marks
  "${netsplit[@]}" new strategy mine | grep -e '--language python'
  "${netsplit[@]}" compare arena/3-2 --seeds 1..3
  echo 'pekko { actor.provider = cluster, cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider" }' \
    >bare/course/application.conf
  { "${netsplit[@]}" review application.conf --nodes 3 --details || [[ $? == 1 ]]; } | grep keep-majority
  "${netsplit[@]}" page netsplits/two-halves -o live.html
  (($(stat -c %s bare/course/live.html) > $(stat -c %s netsplit/build/conda-netsplit/web/netsplit-engine.js)))
  ls "bare$unpacked"/site/{index.html,run.html,netsplit-engine.js}
  "${netsplit[@]}" course
  "${netsplit[@]}" new protocol heartbeat --language python
  # The bare system has no Python.
  (cd bare/course && "${as_user[@]}" "..$unpacked/netsplit" run two-halves -q --program 'python3 heartbeat.py')

  echo '— the golden runs'
  cp -r -- "$sources/tests/golden" "bare$unpacked/share/netsplit/tests"
  in_bare_system "$unpacked"/{share/netsplit/tests/golden/replay.sh,netsplit,share/netsplit/tests/golden/scenarios.tsv}
}

workflows() {
  [[ -x lint/bin/actionlint ]] || "${as_user[@]}" "$micromamba" create -q -y -p "$home/lint" --override-channels -c conda-forge actionlint
  lint/bin/actionlint "$sources"/.github/workflows/*.yml
}

"$1"
