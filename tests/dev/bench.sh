# `./netsplit bench`: builds and runs the benchmarks of tests/bench.
# ./netsplit reads this file, with the command and its arguments in "$@".

set -- bench "${arguments[@]}"
[[ ${2:--} =~ ^(-.*|build|window)$ ]] || die "bench has no argument \"$2\". Use build, window, --page, --peers or --filter NAME."
if [[ ${2:-} == window ]]; then
  need "${to_build_window[@]}"
  build release netsplit_gui_bench
  exec "$builds/release/tests/netsplit_gui_bench"
fi
need "${to_build[@]}"
if [[ ${2:-} == --page ]]; then
  need python3 time
  build release netsplit
  exec "$here/tests/bench/performance_page.py" "$builds/release/netsplit" "$here/docs/trust/performance.md" "${@:3}"
fi
if [[ ${2:-} == --peers ]]; then
  need python3 time libns3-dev
  build release netsplit
  exec python3 -B "$here/tests/bench/peers_page.py" "$builds/release/netsplit" "$builds/release/peers" "$here/docs/trust/performance.md" "${@:3}"
fi
if [[ ${2:-} == build ]]; then
  need python3
  build release build.ninja
  with_large_pages "$here/tests/bench/build_cost.py" "$builds/release" "${@:3}"
  exit
fi
build release netsplit_bench
exec "$builds/release/tests/netsplit_bench" "${@:2}"
