# Builds in a conda environment, for ./netsplit. Needs $here, $builds and command_line.sh.

# An environment counts only if it has the compiler. Many users have an active environment for other work.
conda_prefix=''
[[ ! ${CONDA_PREFIX:-} || $(command -v "${CXX:-g++}") != "$CONDA_PREFIX"/* ]] || conda_prefix=$CONDA_PREFIX
system_builds=$builds
if [[ $conda_prefix ]]; then
  # The objects of two compilers must not share a folder.
  [[ ${NETSPLIT_BUILD_DIR:-} ]] || builds+=/conda-${conda_prefix##*/}
  export CMAKE_PREFIX_PATH=$conda_prefix${CMAKE_PREFIX_PATH:+:$CMAKE_PREFIX_PATH}
fi

conda_command() {  # conda_command create|update: prints the command that provides the environment.
  local tool file=$here/sim/install/environment.yml
  for tool in conda mamba micromamba conda; do ! command -v $tool >/dev/null || break; done
  printf '%s env %s -f %q && %s activate netsplit' "$tool" "$1" "${file#"$PWD/"}" "$tool"
}

is_in_environment_file() { [[ " ${to_build_window[*]} ${to_test[*]} patchelf " == *" $1 "* ]]; }

suggest_conda() {  # suggest_conda PACKAGE…: prints the command if it provides these Debian packages, and exits with 2.
  local package verb=create
  for package; do
    ! is_in_environment_file "$package" || continue
    [[ ! $conda_prefix ]] || tell 'run this command on Debian, outside the environment.' 'ejecute este comando en Debian, fuera del entorno.'
    exit 2
  done
  [[ ${conda_prefix##*/} != netsplit ]] || verb=update
  tell 'conda-forge has all libraries, and needs no root (docs/install.md):' \
    'conda-forge tiene todas las bibliotecas, y no necesita root (docs/install.md):' "$(conda_command $verb)"
  exit 2
}
