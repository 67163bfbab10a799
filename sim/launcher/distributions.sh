# Advice for Linux distributions on which ./netsplit cannot install the packages. Needs command_line.sh and conda.sh.

release_field() { cat /etc/os-release 2>/dev/null | sed -n "s/^$1=//p" | tr -d "\"'"; }  # release_field NAME

# Succeeds on a release that has no libsqlitecpp-dev: Ubuntu before 24.04, Debian before 12, and systems based on them.
is_old_release() { [[ " $(release_field '\(UBUNTU\|VERSION\)_CODENAME' | tr '\n' ' ')" =~ \ (bionic|focal|jammy|buster|bullseye)\  ]]; }

refuse_old_release() {
  tell "$(release_field PRETTY_NAME) lacks the library SQLiteCpp. apt-get has all libraries in Ubuntu 24.04, Debian 12 and newer releases." \
    "$(release_field PRETTY_NAME) no incluye la biblioteca SQLiteCpp. apt-get tiene todas las bibliotecas a partir de Ubuntu 24.04 y Debian 12."
  tell 'use the portable archive, which needs no compiler (docs/install.md), or use conda.' \
    'use el paquete portable, que no necesita compilador (docs/install.md), o bien conda.'
  suggest_conda
}

is_fedora() { [[ $(release_field ID) == fedora ]]; }

fedora_name() {  # fedora_name DEBIAN_PACKAGE: fails if the name is not known.
  case $1 in
    ninja-build | binutils | python3 | bubblewrap | ccache | elixir | git) echo "$1" ;;
    libc6-dev) echo glibc-devel ;;
    libboost-graph-dev) echo boost-devel ;;
    libfmt-dev) echo fmt-devel ;;
    nlohmann-json3-dev) echo json-devel ;;
    libcli11-dev) echo cli11-devel ;;
    libpugixml-dev) echo pugixml-devel ;;
    libsqlitecpp-dev) echo sqlitecpp-devel ;;
    libsqlite3-dev) echo sqlite-devel ;;
    libarchive-dev) echo libarchive-devel ;;
    zlib1g-dev) echo zlib-devel ;;
    libyaml-cpp-dev) echo yaml-cpp-devel ;;
    libutf8proc-dev) echo utf8proc-devel ;;
    catch2) echo catch-devel ;;
    qt6-base-dev) echo qt6-qtbase-devel ;;
    qt6-svg-dev) echo qt6-qtsvg-devel ;;
    *) return 1 ;;
  esac
}

# refuse_on_fedora PACKAGE…: prints the command that installs these Debian packages, and exits with 2.
refuse_on_fedora() {
  local package name known=() unknown=() sudo='sudo '
  [[ $(id -u) != 0 ]] || sudo=''
  for package; do
    if name=$(fedora_name "$package"); then known+=("$name"); else unknown+=("$package"); fi
  done
  [[ ! ${known[*]} ]] || tell 'packages are missing. Install them, and repeat your command:' \
    'faltan paquetes. Instálelos y repita el comando:' "${sudo}dnf install ${known[*]}"
  [[ ! ${unknown[*]} ]] || tell 'netsplit knows no Fedora package for these Debian packages (docs/install.md):' \
    'netsplit no conoce el equivalente en Fedora de estos paquetes de Debian (docs/install.md):' "${unknown[*]}"
  exit 2
}
