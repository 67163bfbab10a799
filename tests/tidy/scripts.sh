#!/usr/bin/env bash
# Lints Python and shell scripts, and checks the types of the Python sources. Usage: scripts.sh CACHE_FOLDER FILE…
set -euo pipefail
code=0 python=() typed=() shell=()
for file in "${@:2}"; do
  case $file in
    *_test.py | */tests/data/*.py | */tests/labs/*.py | */notebooks/*.py) python+=("$file") ;;  # notebooks.sh checks the types of the notebooks' modules.
    *.py) python+=("$file") typed+=("$file") ;;
    *) shell+=("$file") ;;
  esac
done
# black decides the layout.
[[ ! ${python[*]} ]] || /usr/bin/flake8 --extend-ignore=E203,E501 "${python[@]}" || code=$?
[[ ! ${typed[*]} ]] || /usr/bin/mypy --strict --no-error-summary --cache-dir "$1" "${typed[@]}" || code=$?
# The parts of ./netsplit share variables (SC2034, SC2154).
[[ ! ${shell[*]} ]] || shellcheck --shell=bash --severity=warning --exclude=SC2034,SC2154 "${shell[@]}" || code=$?
exit $code
