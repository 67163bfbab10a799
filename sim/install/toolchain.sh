#!/usr/bin/env bash
# Makes g++ 16, CMake 4.4 and Node.js 26 of conda-forge the defaults of a Debian or Ubuntu system. The compiler then uses the
# system's libraries. The script needs root and micromamba, and is meant for containers: it writes to /opt and /usr/local, and
# all programs get its libstdc++.
set -euo pipefail
home=/opt/netsplit-toolchain
machine=$(uname -m)
multiarch=$machine-linux-gnu

# Each tool has its own folder, so that the compiler finds none of the libraries that CMake and Node.js bring.
fetch() { micromamba create -q -y -p "$home/$1" --override-channels -c conda-forge "$2"; }
fetch gcc "gxx_impl_linux-${machine/x86_64/64}=16"
fetch cmake cmake=4.4
fetch node nodejs=26

export DEBIAN_FRONTEND=noninteractive
apt-get -q update
apt-get -qy install --no-install-recommends libc6-dev binutils

# conda's specs would write the compiler's folder into each program.
rm -f -- "$home"/gcc/lib/gcc/*/*/specs
for name in gcc cc g++ c++; do
  cat >"/usr/local/bin/$name" <<END
#!/bin/sh
exec $home/gcc/bin/$machine-conda-linux-gnu-$name --sysroot=/ -idirafter /usr/include/$multiarch -B /usr/lib/$multiarch \\
  -Wl,-rpath-link,/usr/local/lib:/usr/lib/$multiarch "\$@"
END
  chmod +x -- "/usr/local/bin/$name"
done
ln -sf -t /usr/local/bin -- "$home"/cmake/bin/{cmake,ctest,cpack} "$home"/node/bin/{node,npm,npx}
cp -L -t /usr/local/lib -- "$home"/gcc/lib/{libstdc++.so.6,libgcc_s.so.1}
ldconfig
