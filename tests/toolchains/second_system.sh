# Prepares a second system in a folder for sim/install/toolchain.sh. Its functions take that folder, and need root.

# Copies the host's own certificates, such as that of a proxy. The package ca-certificates reads them when it is installed.
trust_like_host() {
  mkdir -p -- "$1/usr/local/share"
  [[ ! -d /usr/local/share/ca-certificates ]] || cp -rL -- /usr/local/share/ca-certificates "$1/usr/local/share"
}

offer_toolchain() {
  trust_like_host "$1"
  cp -L -- "$(command -v micromamba)" "$(dirname -- "${BASH_SOURCE[0]}")/../../sim/install/toolchain.sh" "$1/usr/local/bin"
}

# in_system FOLDER COMMAND…: CMake and Node.js of conda-forge find their libraries through $ORIGIN, which needs /proc.
in_system() { unshare --mount-proc --root="$1" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin LC_ALL=C.UTF-8 "${@:2}"; }

add_toolchain() {
  offer_toolchain "$1"
  in_system "$1" env HOME=/root DEBIAN_FRONTEND=noninteractive \
    sh -c 'apt-get -q update && apt-get -qy install --no-install-recommends ca-certificates && toolchain.sh'
}
