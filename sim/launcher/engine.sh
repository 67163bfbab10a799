# Builds the simulator for browsers, for ./netsplit. It needs emscripten, but not g++. Needs build.sh, packages.sh and tools.sh.

can_build_engine() { has_tool emscripten || package_manager >/dev/null; }

need_engine_packages() {
  local headers=${conda_prefix:-/usr}/include packages=(emscripten cmake ninja-build python3)
  [[ -d $headers/boost/graph ]] || packages+=(libboost-graph-dev)
  [[ -d $headers/fmt ]] || packages+=(libfmt-dev)
  [[ -d $headers/nlohmann ]] || packages+=(nlohmann-json3-dev)
  if [[ $conda_prefix ]]; then
    need "${packages[@]}" nodejs
    "$here/sim/launcher/npm_package.sh" js-yaml "$builds/js-yaml" || exit 2
  else
    need "${packages[@]}" node-js-yaml
  fi
}

engine_options() {  # Prints the options for CMake, one in each line.
  [[ ! $conda_prefix ]] || printf -- '-DNETSPLIT_%s\n' "HEADERS=$conda_prefix/include" \
    "JS_YAML=$builds/js-yaml/dist/js-yaml.min.js" "JS_YAML_LICENCE=$builds/js-yaml/LICENSE"
}

build_web() {  # build_web [TARGET…]
  need_engine_packages
  build web "$@"
}
