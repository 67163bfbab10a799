#!/usr/bin/env bash
# Checks the Debian packages with lintian, where it is installed. Then installs them in a system of its own that has nothing
# else, and does there what docs/extending/own-project.md says, from an empty folder to a page that is handed on, with a real Slurm.
# Usage: package.sh BUILD ROOT
# It ends with 77 where no such system can be made, which ctest counts as skipped.
set -euo pipefail
build=$1 root=$2
tests=$(dirname -- "$(dirname -- "$(readlink -f -- "$0")")")
skip() { echo "skipped: $*"; exit 77; }

[[ $(id -u) == 0 ]] || skip "a second system is made by root only"
for command in mmdebstrap micromamba dpkg-shlibdeps cpack; do command -v $command >/dev/null || skip "$command is not installed"; done
. /etc/os-release  # A package fits the release that it was built on.
[[ $ID == debian ]] || skip "this is no Debian"
rm -rf --one-file-system -- "$root" "$root.debs"
mmdebstrap --mode=root --variant=apt --include=slurmctld,slurmd,slurm-client,munge --dpkgopt=force-unsafe-io \
  "$VERSION_CODENAME" "$root" >"$root.log" 2>&1 || { tail -n 3 "$root.log"; skip "no second system could be made; the log is in $root.log"; }
trap 'rm -rf --one-file-system -- "$root" "$root.debs"' EXIT

cpack --config "$build/CPackConfig.cmake" -B "$root.debs" >"$root.log" 2>&1 || { cat "$root.log"; exit 1; }
! command -v lintian >/dev/null || lintian --fail-on error,warning "$root.debs"/*.deb
cp -- "$root.debs"/*.deb "$tests/installed/your_own.sh" "$tests/real_programs/start_slurm.sh" "$root/srv"
# The program must start without the compiler's libraries, so your_own.sh fetches the compiler only after that.
mkdir -p -- "$root/srv/clone/sim"
cp -- "$tests/../netsplit" "$root/srv/clone" && cp -r -- "$tests/../sim/launcher" "$root/srv/clone/sim"
cp -L -- "$(command -v micromamba)" "$root/usr/local/bin"
. "$tests/toolchains/certificates.sh"
trust_like_host "$root"
cp -- /etc/hosts "$root/etc/hosts"  # slurmd asks for the name of this machine
# All that is started there ends with it.
unshare --mount --pid --fork --kill-child env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 HOME=/root bash -c '
  for place in proc sys dev; do mount --rbind --make-rslave "/$place" "$0/$place"; done
  mount -t proc proc "$0/proc"
  exec chroot "$0" /srv/your_own.sh' "$root"
