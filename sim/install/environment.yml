# The compiler and the libraries of netsplit, for Linux without root. docs/install.md explains the use.
name: netsplit
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The libraries below use libstdc++, so the compiler is g++.
  - gxx=16
  # The oldest glibc that the programs run on.
  - sysroot_linux-64=2.28
  - binutils
  - cmake=4.4
  - ninja
  - cli11
  - fmt
  # The other variant links LZO, whose licence would cover the portable archive.
  - libarchive=*=lgpl*
  - libboost-devel
  - libutf8proc
  - nlohmann_json
  - pugixml
  - sqlitecpp
  - yaml-cpp
  - zlib
  # ./netsplit gui
  - qt6-main
  # ./netsplit page --app --python
  - nodejs=26
  # ./netsplit test
  - catch2
  - python>=3.11
  # ./netsplit package --portable
  - patchelf
