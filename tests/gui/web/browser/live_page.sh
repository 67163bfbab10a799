#!/usr/bin/env bash
# A page that runs its scenario, in Firefox or in WebKit, which Safari is built on. Usage: live_page.sh PROGRAM firefox|webkit
# NETSPLIT_ENGINE says where the simulator of pages lies, NETSPLIT_HOME where the scenarios are.
set -euo pipefail
program=$1 browser=$2
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
skip() { printf 'skipped: there is no %s here\n' "$1"; exit 77; }

case $browser in
  firefox) command=(firefox-esr --headless --no-remote --profile "$there/profile") ;;
  webkit) command=(xvfb-run -a "$(compgen -G '/usr/lib/*/webkit2gtk-4.1/MiniBrowser' || true)") ;;
esac
command -v "${command[0]}" >/dev/null && [[ ${command[-1]} ]] || skip "$browser"
mkdir "$there/profile"
"$program" page netsplits/two-halves -o "$there/page.html"
HOME=$there node "$(dirname -- "$0")/live_page.js" "$there/page.html" "${command[@]}"
