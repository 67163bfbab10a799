#!/usr/bin/env bash
# Lets another program read what `run` writes for it: readers.sh PROGRAM FOLDER tshark|speedscope|graphviz|networkx|clojure.
# Where that program is not installed it ends with 77, which ctest counts as skipped.
set -euo pipefail
netsplit=$1 folder=$2/$3 reader=$3
scenarios=$(dirname -- "$(readlink -f -- "$0")")/../../scenarios
rm -rf -- "$folder"
mkdir -p -- "$folder"
cd -- "$folder"

fail() { echo "$reader: $*"; exit 1; }
have() { "$@" >have.log 2>&1 || { echo "skipped: $reader is not installed"; exit 77; }; }
run() { "$netsplit" run "$scenarios/$1" --quiet --trace run.jsonl "${@:2}"; }
count() { grep -c -- "$1" run.jsonl || true; }

case $reader in
  tshark)
    have tshark --version
    run netsplits/two-halves.json --pcapng run.pcapng
    [[ -z $(tshark -r run.pcapng -Y _ws.malformed 2>errors) ]] || fail "malformed packets"
    ! grep -v 'Running as user' errors || fail "complains"
    fields() { tshark -r run.pcapng -T fields "$@" 2>>errors; }
    [[ $(fields -e frame.number | wc -l) == "$(count '"kind":"sent"')" ]] || fail "not every message is a packet"
    [[ $(fields -Y 'frame.interface_name == "lost"' -e frame.number | wc -l) == "$(count '"kind":"dropped"')" ]] ||
      fail "not every lost message is marked as lost"
    [[ $(fields -Y 'frame.time_delta < 0' -e frame.number) == '' ]] || fail "not in the order of time"
    [[ $(fields -Y 'ip.checksum.status == 0' -o ip.check_checksum:TRUE -e frame.number) == '' ]] || fail "bad checksums"
    [[ $(fields -N n -c 1 -e ip.src_host) == a ]] || fail "nodes have no names"
    # The payload opens as a tree, by the port that the capture's comment gives.
    port=$(tshark -r run.pcapng -c 1 -T fields -e udp.port 2>>errors | cut -d , -f 1)
    tshark -r run.pcapng -c 1 -d "udp.port==$port,json" -V 2>>errors | grep -q 'Member: message' || fail "the payload is no JSON"
    tshark -r run.pcapng -q -z conv,ip 2>>errors | grep -q '10\.0\.0\.' || fail "no conversations" ;;
  speedscope)  # A page from npm, which tells the browser's console what it finds wrong with a timeline.
    have chromium --version
    there=$folder/../npm
    [[ -d $there/node_modules/speedscope ]] || have npm install --no-audit --no-fund --ignore-scripts --prefix "$there" speedscope@1.25.0
    run netsplits/two-halves.json --chrome-trace run.json
    printf 'speedscope.loadFileFromBase64("run.json", "%s")' "$(base64 -w 0 run.json)" >load.js
    page=$(readlink -f -- "$there/node_modules/speedscope/dist/release/index.html")
    chromium --headless --no-sandbox --disable-gpu --enable-unsafe-swiftshader --allow-file-access-from-files --user-data-dir="$folder/profile" \
      --enable-logging=stderr --virtual-time-budget=20000 --dump-dom "file://$page#localProfilePath=$folder/load.js" >page.html 2>console ||
      fail "$(tail -n 3 console)"
    grep -q 'Importing as Trace Event Format' console || fail "takes it for no timeline"
    ! grep -aE 'CONSOLE.*(Tried to end|still open|Ignoring|Empty|Error)' console || fail "complains"
    threads=$(grep -o '"ph":"M","name":"thread_name"' run.json | wc -l)
    [[ $(grep -o '<tr title=' page.html | wc -l) == "$threads" ]] || fail "not every one of $threads threads is shown" ;;
  graphviz)
    have dot -V
    run netsplits/two-halves.json --dot run.dot
    dot -Tsvg run.dot -o run.svg 2>errors || fail "$(cat errors)"
    [[ ! -s errors ]] || fail "$(cat errors)"
    [[ $(grep -c 'class="node"' run.svg) == "$(count '"kind":"start"')" ]] || fail "not every node is drawn" ;;
  networkx)
    have /usr/bin/python3 -c 'import networkx'
    run netsplits/two-halves.json --graphml run.graphml
    /usr/bin/python3 - run.graphml "$(count '"kind":"sent"')" "$(count '"kind":"dropped"')" <<'END' || fail "the graph is another one"
import sys
import networkx

graph = networkx.read_graphml(sys.argv[1])
assert graph.is_directed() and "a" in graph, graph
for name, wanted in (("messages", sys.argv[2]), ("lost", sys.argv[3])):
    assert sum(line[name] for _, _, line in graph.edges(data=True)) == int(wanted), name
assert 10 < graph["a"]["b"]["delay_ms"] < 100, graph["a"]["b"]
END
    # And netsplit reads it: the same nodes on links as slow as they were measured.
    cat >again.json <<'END'
{"name": "again", "length": "10s", "nodes": {"n": {"names": "a..e, e1, e2, w1, w2", "stack": ["heartbeat"]}},
 "network": {"topology": {"graphml": "run.graphml"}}, "expect": [{"finally": "a.suspects == {}"}]}
END
    "$netsplit" check again.json >again.log 2>&1 || fail "$(cat again.log)" ;;
  clojure)
    have clojure -e 1
    run protocols/register.json --history run.edn
    clojure -e '(require (quote [clojure.edn :as edn]) (quote [clojure.string :as text]))
      (let [all (mapv edn/read-string (text/split-lines (slurp "run.edn")))]
        (assert (= (map :index all) (range (count all))))
        (assert (every? #{:read :write} (map :f all)))
        (println (count all)))' >"read" 2>errors || fail "$(cat errors)"
    [[ $(cat read) == "$(wc -l <run.edn)" ]] || fail "not every line is a value"
    # The Clojure of docs/reference/outputs.md, on two histories that netsplit finds correct.
    run protocols/register.json --variant majority --history register.edn
    run bank/aggregates.json --variant "one aggregate" --history bank.edn
    clojure "$scenarios/../tests/exports/checkers.clj" "$scenarios/../docs/reference/outputs.md" >checked 2>errors || fail "$(cat errors)"
    grep -q '^register 0 true' checked && grep -q '^Elle true' checked && grep -q '^bank true' checked || fail "$(cat checked)"
    ! grep false checked || fail "a checker refuses a correct history" ;;
  *) fail "which reader is that?" ;;
esac
