# Finds and installs the packages that a command needs, for ./netsplit. Needs command_line.sh, conda.sh, distributions.sh and
# tools.sh.

# As in CMake, CXX may have several words: "ccache g++".
compiler() { if command -v "${CXX:-g++}" >/dev/null; then "${CXX:-g++}" "$@"; else ${CXX:-g++} "$@"; fi; }

header() { printf '#if !__has_include(<%s>)\n#error\n#endif\n' "$1" | compiler ${conda_prefix:+-isystem "$conda_prefix/include"} -E -x c++ -; }

cmake_package() {
  local prefix prefixes
  IFS=: read -ra prefixes <<<"${conda_prefix:-${CMAKE_PREFIX_PATH:-}:/usr:/usr/local}"
  for prefix in "${prefixes[@]}"; do
    compgen -G "$prefix/lib*/cmake/$1/$1Config.cmake" || compgen -G "$prefix/lib*/*/cmake/$1/$1Config.cmake" && return
  done
}

uses_apt() { [[ ! $conda_prefix && ${NETSPLIT_NO_APT:-0} == 0 ]] && command -v apt-get; }

have() {  # Is what the package brings there? Asked of the machine, which need not be a Debian.
  case $1 in
    g++ | cmake | nodejs | emscripten) has_tool "$1" ;;
    libc6-dev) header stdio.h ;;
    binutils) command -v ar ;;
    ninja-build) command -v ninja ;;
    libboost-graph-dev) header boost/graph/adjacency_list.hpp ;;
    libfmt-dev) header fmt/format.h ;;
    nlohmann-json3-dev) header nlohmann/json.hpp ;;
    libcli11-dev) header CLI/CLI.hpp ;;
    libpugixml-dev) header pugixml.hpp ;;
    libsqlitecpp-dev) header SQLiteCpp/SQLiteCpp.h ;;
    libsqlite3-dev) header sqlite3.h ;;
    libarchive-dev) header archive.h ;;
    libns3-dev) header ns3/core-module.h ;;
    zlib1g-dev) header zlib.h ;;
    libyaml-cpp-dev) header yaml-cpp/yaml.h ;;
    libutf8proc-dev) header utf8proc.h ;;
    dpkg-dev) command -v dpkg-shlibdeps ;;
    catch2) header catch2/catch_all.hpp || header catch2/catch.hpp ;;
    qt6-base-dev) cmake_package Qt6Widgets ;;
    qt6-svg-dev) cmake_package Qt6Svg ;;
    qt6-translations-l10n) compgen -G "/usr/share/qt6/translations/qtbase_es.qm" || ! uses_apt ;;  # Optional, like the fonts.
    chromium-driver) command -v chromedriver ;;
    default-jdk-headless) command -v javac ;;
    bubblewrap) command -v bwrap ;;
    time) type -P time ;;
    graphviz) command -v dot ;;
    webkit2gtk-driver) command -v WebKitWebDriver ;;
    xvfb) command -v xvfb-run ;;
    node-js-yaml) [[ -f /usr/share/nodejs/js-yaml/dist/js-yaml.min.js ]] ;;
    libjs-codemirror) [[ -f /usr/share/javascript/codemirror/lib/codemirror.js ]] ;;
    node-typescript) command -v tsc ;;
    iproute2) command -v ip ;;
    etcd-server) command -v etcd ;;
    postgresql) compgen -G "/usr/lib/postgresql/*/bin/postgres" ;;
    slurm-client) command -v sbatch ;;
    slurmctld | slurmd) test -x "/usr/sbin/$1" ;;
    jupyter-nbconvert | mypy | black | flake8) test -x "/usr/bin/$1" ;;
    python3-*) /usr/bin/python3 -I -c "import importlib.util as u, sys; sys.exit(not u.find_spec('${1#python3-}'))" ;;
    debian-archive-keyring) compgen -G "/usr/share/keyrings/debian-archive-keyring.*" ;;
    fonts-inter) compgen -G "/usr/share/fonts/*/inter*/Inter*" || ! uses_apt ;;
    fonts-dejavu-core) compgen -G "/usr/share/fonts/*/dejavu*/DejaVuSans.ttf" || ! uses_apt ;;
    libclang-rt-22-dev) clang++-22 -fsanitize=address,undefined -x c++ - -o /dev/null <<<'int main() {}' ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

apt_get() {  # apt_get WORD…: runs apt-get for `need`, whose $sudo and $missing it reads. A failure exits with 2.
  local log
  log=$(mktemp) || die "cannot write to ${TMPDIR:-/tmp}"
  "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qy -o DPkg::Lock::Timeout=300 "$@" >"$log" 2>&1 </dev/null || {
    tail -n 20 "$log" >&2
    tell "apt-get could not install ${missing[*]}; the whole log is in" \
      "apt-get no ha podido instalar ${missing[*]}; el registro completo está en" "$log"
    suggest_conda "${missing[@]}"
  }
  rm -f -- "$log"
}

need() {  # need PACKAGE…: installs those that are missing, or says which they are and ends with 2.
  local package wanted_tools=() missing=() sudo=() obstacle=()
  # The compiler comes first, because it finds the headers.
  for package; do ! is_tool "$package" || wanted_tools+=("$package"); done
  need_tools "${wanted_tools[@]}"
  for package; do is_tool "$package" || have "$package" || missing+=("$package"); done
  if ((${#missing[@]})); then
    [[ $(id -u) == 0 ]] || sudo=(sudo)
    if [[ $conda_prefix ]]; then
      obstacle=('this conda environment lacks the equivalents of these Debian packages:'
        'a este entorno de conda le faltan los equivalentes de estos paquetes de Debian:')
    elif [[ ${NETSPLIT_NO_APT:-0} != 0 ]]; then
      refuse_to_install "${missing[*]}"
    elif is_fedora; then
      refuse_on_fedora "${missing[@]}"
    elif [[ " ${missing[*]} " == *' libsqlitecpp-dev '* ]] && is_old_release; then
      refuse_old_release
    elif ! command -v apt-get >/dev/null; then
      obstacle=('apt-get is not available. Install the equivalents of these Debian packages:'
        'apt-get no está disponible. Instale los equivalentes de estos paquetes de Debian:')
    elif ! command -v "${sudo[@]:-true}" >/dev/null; then
      obstacle=({'packages are missing. Run as root:','faltan paquetes. Ejecute como root:'}' apt-get install --no-install-recommends')
    fi
    [[ ! ${obstacle[*]} ]] || { tell "${obstacle[@]}" "${missing[*]}"; suggest_conda "${missing[@]}"; }
    tell "installing ${missing[*]} (apt-get)" "instalando ${missing[*]} (apt-get)"
    apt_get update
    apt_get install --no-install-recommends "${missing[@]}"
  fi
}

to_build=(g++ cmake ninja-build binutils libc6-dev libboost-graph-dev libfmt-dev nlohmann-json3-dev libcli11-dev
  libpugixml-dev libsqlitecpp-dev libsqlite3-dev libarchive-dev zlib1g-dev libyaml-cpp-dev libutf8proc-dev)
to_build_window=("${to_build[@]}" qt6-base-dev qt6-svg-dev qt6-translations-l10n fonts-dejavu-core fonts-inter)
to_accept=("${to_build[@]}" python3)
to_test=("${to_accept[@]}" catch2)  # The tests declare what else they need: tests/tiers.cmake.
to_draw=(jupyter-nbconvert python3-ipykernel python3-pandas python3-matplotlib python3-scipy)
to_format=(clang-format-19 black elixir)
to_lint=(clang-tidy-22 mypy flake8 shellcheck nodejs node-typescript)
to_sanitize=(clang-22 libclang-rt-22-dev)
