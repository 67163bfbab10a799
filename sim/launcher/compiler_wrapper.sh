#!/usr/bin/env bash
# Starts conda-forge's gcc or g++ with the system's headers and libraries, and with its own libstdc++. fetch.sh copies this file
# into the tool's bin/ under the name of each command.
self=$(readlink -f -- "$0")
folder=${self%/*/*} system=$HOSTTYPE-linux-gnu

# A program that searches relative to its own place is meant to be moved, so it gets no path of this machine.
[[ $* == *"\$ORIGIN"* ]] || set -- -Xlinker "-rpath=$folder/runtime" "$@"
# CMake learns the system's folders from the linker's line in this output. It would overlook a path with a space.
[[ " $* " != *' -v '* ]] || exec 2> >(sed 's|^ \(/.*/collect2\) | "\1" |' >&2)
exec "$folder/conda/bin/$HOSTTYPE-conda-linux-gnu-${self##*/}" --sysroot=/ -idirafter "/usr/include/$system" -B "/usr/lib/$system" \
  -Xlinker "-rpath-link=$folder/runtime:/usr/local/lib:/usr/lib/$system:/usr/lib64" "$@"
