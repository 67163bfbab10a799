// The browser application gives the answers of the command line, and asks no other origin.
// Usage: node app.js PROGRAM chromium|firefox. NETSPLIT_ENGINE, NETSPLIT_PYODIDE and NETSPLIT_HOME must be set.
"use strict";
const assert = require("assert"), fs = require("fs"), http = require("http"), os = require("os"), path = require("path");
const { spawn, spawnSync } = require("child_process"), { once } = require("events"), zlib = require("zlib");

const [program, browser] = process.argv.slice(2), home = process.env.NETSPLIT_HOME;
const there = fs.mkdtempSync(path.join(os.tmpdir(), "app-")), logs = path.join(home, "docs/examples/split");
const unseenPartsSource = fs.readFileSync(path.join(home, "tests/support/unseen_parts.js"), "utf8");
const call = (...words) => spawnSync(program, words, { encoding: "utf8" });

/** Runs in the browser. It uses the unchanged pages in a frame, and returns what they show. */
async function drive({ cases, link, fingerprint, scenario, programs, additions, otherOrigin }) {
  const until = async (found) => {
    while (!found()) await new Promise((woken) => setTimeout(woken, 100));
  };
  let view;
  const by = (id) => view.document.getElementById(id);
  const open = async (address) => {
    const frame = Object.assign(document.createElement("iframe"), { src: address, width: 1366, height: 768 });
    // The frame is the reader's whole screen, whatever the size of the browser's window.
    await new Promise((loaded) => document.body.replaceChildren(Object.assign(frame, { onload: loaded })));
    view = frame.contentWindow;
  };
  const answered = () => until(() => !by("report").hidden && by("busy").hidden);
  const results = (page) => [...page.querySelectorAll("h1, pre, .cell, .ties")].map((e) => e.textContent);
  const drop = (files) => {
    const dataTransfer = new view.DataTransfer();
    for (const [file, bytes] of files) dataTransfer.items.add(new view.File([Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0))], file));
    view.document.dispatchEvent(Object.assign(new view.Event("drop"), { dataTransfer }));
  };
  if (link) {
    await open(link);
    if (fingerprint) {
      const addresses = [];
      view.history.replaceState = (_state, _title, address) => addresses.push(address);
      await until(() => addresses.length && by("run-line").textContent.replace(/\s/g, "").includes(fingerprint));
      return { addresses, command: by("command").textContent, unseen: unseenParts(view) };
    }
    if (by("report")) return answered().then(() => results(by("answer")));
    await until(() => !view.document.body.classList.contains("opening") || !by("complaint").hidden);
    if (!scenario) return by("run-line").textContent + by("complaint").textContent;
    drop([scenario]);
    await until(() => view.location.hash.includes("&do=") || !by("complaint").hidden);
    return view.location.href;
  }
  if (additions) {
    await open("index.html#lang=en");
    const card = view.document.querySelector("#cards a[href*=leader-dies]").href, shown = [];
    for (const address of [card, ...additions.map((addition) => card.replace("&play", addition))]) {
      await open(address);
      await until(() => view.document.body.dataset.opened && !view.document.body.classList.contains("opening"));
      const seconds = () => by("playhead").value / 1e6, isPlaying = () => by("play").className === "icon-pause";
      await new Promise((woken) => view.requestAnimationFrame(woken));
      const began = seconds();
      await until(() => !isPlaying() || seconds() > 10.1);
      shown.push({ began, isPlaying: isPlaying() });
    }
    return shown;
  }
  if (programs) {
    const shown = [];
    for (const { lab = "cart", source, runs = true } of programs) {
      await open(`labs.html#lab=${lab}&lang=en`);
      Object.assign(by("code"), { value: source }).dispatchEvent(new view.Event("input"));
      if (!runs) continue;
      await open(`labs.html#lab=${lab}&lang=en`);
      if (!by("stop").disabled || by("verdict").textContent) throw new Error("a program ran unasked");
      const stages = () => [...by("stages").children].map((stage) => stage.className);
      const first = { title: by("labs").selectedOptions[0].text, stages: stages(), task: by("task").textContent,
        isColoured: Boolean(view.document.querySelector(".CodeMirror .cm-keyword")) };
      by("run").click();
      await until(() => !by("stop").disabled || by("verdict").textContent);
      if (source.startsWith("while")) setTimeout(() => by("stop").click(), 5000);
      await until(() => by("stop").disabled);
      const outcome = () => by("frame").firstChild?.contentDocument.querySelector("body:not(.opening) #outcome")?.textContent;
      if (!by("diagram").hidden) {
        await until(() => !by("watch").hidden);
        by("watch").click();
        await until(outcome);
      }
      const isInSight = by("verdict").getBoundingClientRect().bottom <= view.innerHeight && view.scrollY === 0;
      shown.push({ first, stages: stages(), isInSight, verdict: by("verdict").textContent, events: by("events").textContent, outcome: outcome(),
        unseen: outcome() && unseenParts(by("frame").firstChild.contentWindow, view) });
    }
    return shown;
  }
  const seen = {};
  for (const [name, { files, flags, native = "" }] of Object.entries(cases)) {
    await open("index.html#lang=en");
    if (files) {
      drop(files);
      await answered();
    } else {
      view.document.querySelector("[data-system=pekko]").click();
      await until(() => !by("fields").hidden || by("busy").hidden);
    }
    const began = performance.now();
    if (flags && !by("fields").hidden) {
      for (const [flag, value] of Object.entries(flags)) by("fields").elements[flag].value = value;
      by("fields").requestSubmit();
      await answered();
    }
    seen[name] = { results: results(by("answer")), native: results(new DOMParser().parseFromString(native, "text/html")),
      message: by("message").textContent, link: view.location.href, cell: by("answer").querySelector("a.cell")?.href,
      images: view.document.images.length, seconds: (performance.now() - began) / 1000 };
  }
  await view.fetch(otherOrigin).catch(() => {});
  return seen;
}

let task = null;
const foreign = [], asked = [];
const other = http.createServer((request, response) => response.end(String(foreign.push(request.url))));
const server = http.createServer(async (request, response) => {
  const type = { ".js": "text/javascript", ".mjs": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" }[path.extname(request.url)] ?? "text/html";
  response.setHeader("Content-Type", type.startsWith("text") ? type + "; charset=utf-8" : type);
  if (request.url === "/") return response.end('<link rel="icon" href="data:,"><body><script src="drive.js"></script>');
  if (request.url === "/drive.js")
    return response.end(`${unseenPartsSource}(${drive})(${JSON.stringify(task)}).catch(String).then((seen) => fetch("seen", {method: "POST", body: JSON.stringify(seen)}))`);
  if (request.url === "/seen") return response.end(String(server.emit("seen", await require("stream/consumers").json(request))));
  if (request.url.startsWith("/seen?")) {
    server.emit("seen", decodeURIComponent(request.url.slice("/seen?".length)));
    return response.writeHead(204).end();
  }
  asked.push(request.method + " " + request.url);
  return fs.readFile(path.join(there, "site", request.url), (_, bytes) => response.end(bytes));
});
const addressOf = (listening) => `http://127.0.0.1:${listening.address().port}/`;

async function inNewProfile(wanted, address = addressOf(server)) {
  task = wanted;
  const profile = fs.mkdtempSync(path.join(there, "profile-"));
  const [command, ...words] = browser === "firefox" ? ["firefox-esr", "--headless", "--no-remote", "--profile", profile]
    : ["chromium", "--headless", "--no-sandbox", "--disable-background-networking", "--remote-debugging-port=0", "--user-data-dir=" + profile];
  const child = spawn(command, [...words, address], { stdio: "ignore", detached: true, env: { ...process.env, HOME: there } });
  try {
    return (await once(server, "seen", { signal: AbortSignal.timeout(1200e3) }))[0];
  } finally {
    process.kill(-child.pid, "SIGKILL");
  }
}

/** Pages on a disk cannot be driven from a frame. So two of them get a script, and the second one reports its heading. */
function dropSheetOnDisk() {
  const disk = path.join(there, "disk");
  fs.cpSync(path.join(there, "site"), disk, { recursive: true });
  const append = (file, script, value) => fs.appendFileSync(path.join(disk, file), `(${script})(${JSON.stringify(value)});`);
  append("netsplit-app.js", (sheet) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([sheet], "sheet.json"));
    document.dispatchEvent(Object.assign(new Event("drop"), { dataTransfer }));
  }, fs.readFileSync(path.join(home, "docs/examples/class/sheet.json"), "utf8"));
  append("course/netsplit-syllabus.js", (address) => {
    const timer = setInterval(() => {
      if (!document.getElementById("hand-in")) return;
      clearInterval(timer);
      location.href = address + encodeURIComponent(document.querySelector("h1").textContent + " " + location.hash);
    }, 100);
  }, addressOf(server) + "seen?");
  return inNewProfile(null, "file://" + path.join(disk, "index.html"));
}

function nativeReport(...words) {
  const folder = fs.mkdtempSync(path.join(there, "report-")), began = Date.now();
  spawnSync(program, [...words, "-q", "--out", folder], { cwd: path.join(home, "docs/examples") });
  console.log(`${words[0]} on the command line: ${(Date.now() - began) / 1000} s`);
  return fs.readFileSync(path.join(folder, "report.html"), "utf8");
}

async function main() {
  assert.equal(spawnSync(path.join(home, "sim/launcher/npm_package.sh"), ["pyodide", process.env.NETSPLIT_PYODIDE], { stdio: "inherit" }).status, 0);
  process.env.NETSPLIT_MANUAL = path.join(there, "manual");
  assert.equal(spawnSync(path.join(home, "docs/site/build.py"), [process.env.NETSPLIT_MANUAL], { stdio: "inherit" }).status, 0);
  const written = call("page", "--app", "--python", "--manual", path.join(home, "docs/examples/class"), "-o", path.join(there, "site"));
  assert.equal(written.status, 0, written.stderr);
  for (const name of ["index.html", "labs.html", "course/index.html"]) {
    const page = path.join(there, "site", name), [, manual] = /id="manual" href="(.*?)"/.exec(fs.readFileSync(page, "utf8"));
    assert.ok(fs.existsSync(path.join(page, "..", manual)), name);
  }
  for (const name of ["index.html", "search.html", "sim/protocols/raft/index.html"]) {
    const page = path.join(there, "site/manual", name), [, back] = /id="application" href="(.*?)"/.exec(fs.readFileSync(page, "utf8"));
    assert.equal(path.join(page, "..", back), path.join(there, "site/index.html"));
  }
  assert.match(fs.readFileSync(path.join(there, "site/codemirror-licence.txt"), "utf8"), /Permission is hereby granted/);
  await Promise.all([server, other].map((one) => once(one.listen(0, "127.0.0.1"), "listening")));
  assert.match(await dropSheetOnDisk(), /^week-1: Ana Ruiz #assignment=open&lang=e.$/);
  const dropped = (file) => [path.basename(file), fs.readFileSync(file, "base64")];
  const packed = (name, bytes) => [name + ".gz", zlib.gzipSync(bytes).toString("base64")];
  const conf = path.join(home, "docs/examples/night/application.conf"), yaml = path.join(home, "docs/examples/patroni.yml");
  const cases = {
    logs: { native: nativeReport("replay", logs),
      files: fs.readdirSync(logs).map((name) => (name === "b.log" ? packed(name, fs.readFileSync(path.join(logs, name))) : dropped(path.join(logs, name)))) },
    conf: { files: [dropped(conf)], flags: { nodes: "3" }, native: nativeReport("review", conf, "--nodes", "3") },
    // The steps contain the path as it was given, and a browser knows only the file's name.
    yaml: { files: [dropped(yaml)], flags: { nodes: "2" }, native: nativeReport("review", path.basename(yaml), "--nodes", "2") },
    five: { flags: { nodes: "5", zones: "" }, native: nativeReport("review", "--nodes", "5") },
    large: { files: [packed("large.log", Buffer.alloc(201e6))] },
    markup: { files: [["<img src=x>.zip", btoa("PK\x03\x04")]] },
  };
  const seen = await inNewProfile({ cases, otherOrigin: addressOf(other) });
  assert.equal(typeof seen, "object", seen);
  for (const name of ["logs", "conf", "yaml", "five"]) {
    console.log(`${name}: ${seen[name].seconds.toFixed(1)} s after the form. ${seen[name].results[0]} ${seen[name].message}`);
    assert(seen[name].native.length > 5);
    assert.deepEqual(seen[name].results, seen[name].native);
  }
  assert.match(seen.large.message, /at most 200 MB/);
  assert.match(seen.markup.message, /<img src=x>.zip.*Unpack this archive/s);
  assert.equal(seen.markup.images, 0);

  const partsOf = (link) => new URLSearchParams(new URL(link).hash.slice(1));
  const carried = (link, part) => zlib.inflateRawSync(Buffer.from(partsOf(link).get(part), "base64url")).toString();
  assert.doesNotMatch(carried(seen.yaml.link, "ask"), /not-for-output|etcd1|shop/);
  assert.deepEqual(await inNewProfile({ link: seen.yaml.link }), seen.yaml.results);
  const cell = partsOf(seen.five.cell);
  const fingerprintOf = (...words) => call("run", ...words).stdout.match(/fingerprint ([0-9a-f ]{19})/)[1];
  const native = fingerprintOf(cell.get("open"), "--seed", cell.get("seed"), ...cell.getAll("set").flatMap((set) => ["--set", set]));
  assert.match(await inNewProfile({ link: seen.five.cell }), new RegExp(native.replaceAll(" ", " ?")));

  // The leader crashes at 10 s, after a question at 9 s.
  const [fromCard, ...fromLinks] = await inNewProfile({ additions: ["", "&play&t=4"] });
  assert(fromCard.isPlaying && fromCard.began > 8 && fromCard.began < 10, JSON.stringify(fromCard));
  assert.deepEqual(fromLinks, [{ began: 0, isPlaying: false }, { began: 4, isPlaying: false }]);

  // A reload loses no change while a link opens.
  const opened = await inNewProfile({ link: "run.html#open=arena/3-2&do=" + zlib.deflateRawSync('{"seed": "9"}').toString("base64url"),
    fingerprint: fingerprintOf("arena/3-2", "--seed", "9").replaceAll(" ", "") });
  for (const address of opened.addresses) assert.equal(JSON.parse(carried(address, "do")).seed, "9");
  assert.deepEqual(opened.unseen, []);
  assert.equal(opened.command, "./netsplit run 3-2-by-hand.json --seed 9");

  const mine = path.join(there, "mine.json"), sent = path.join(there, "sent.json");
  fs.writeFileSync(mine, "// not-for-output\n" + fs.readFileSync(path.join(home, "scenarios/netsplits/two-halves.json"), "utf8"));
  const shared = carried(await inNewProfile({ link: seen.five.cell, scenario: dropped(mine) }), "do");
  assert.doesNotMatch(shared, /not-for-output/);
  fs.writeFileSync(sent, JSON.parse(shared).text);
  assert.equal(fingerprintOf(sent), fingerprintOf(mine));

  const wrong = fs.readFileSync(path.join(home, "tests/labs/solutions/cart_solution.py"), "utf8").replace(", count=self.count", "");
  const fetching = `import js\nasking = js.XMLHttpRequest.new()\nasking.open("GET", "${addressOf(other)}", False)\nasking.send()`;
  const solved = (file) => fs.readFileSync(path.join(home, "tests/labs/solutions", file), "utf8");
  const [endless, failed, refused, stacked] = await inNewProfile({ programs: [
    ...["while True: pass", wrong, fetching].map((source) => ({ source })),
    { lab: "raft", source: solved("raft_stacked.py").replace("if agrees else []", "if index <= self.commit else []"), runs: false },
    { lab: "snapshots", source: solved("store_solution.py") }] });
  assert.match(stacked.verdict, /only entries that conflict.*Passed 3 of 5/);
  assert.match(stacked.outcome, /not met/);
  fs.writeFileSync(path.join(there, "cart.py"), wrong);
  assert.equal(endless.verdict, "Stopped.");
  assert.match(failed.verdict, /Passed 4 of 5/);
  assert.match(failed.first.title, /A replicated cart/);
  assert.deepEqual([failed.first.stages, failed.stages], [Array(5).fill("waiting"), [...Array(4).fill("passed"), "failed"]]);
  assert(failed.first.isColoured && failed.isInSight);
  assert.match(stacked.first.task, /take_snapshot.*self\.send/s);
  assert.doesNotMatch(stacked.first.task, /Elixir|Java|takeSnapshot|send_to/);
  assert.match(failed.outcome, /not met/);
  assert.deepEqual([failed.unseen, stacked.unseen], [[], []]);
  assert(failed.events && call("lab", "cart", "--stage", "5", "--program", `python3 ${there}/cart.py`, "-o", there).stdout.includes(failed.events));
  assert.match(refused.verdict, /program.py:4/);

  process.env.NETSPLIT_CODEMIRROR = path.join(there, "missing");
  const plainSite = call("page", "--app", "--python", path.join(home, "docs/examples/class"), "-o", path.join(there, "site"));
  assert.match(plainSite.stderr, /editor has no colours/);
  const [plain] = await inNewProfile({ programs: [{ source: fetching }] });
  assert.deepEqual([plain.first.isColoured, plain.verdict], [false, refused.verdict]);

  assert.deepEqual(foreign, []);
  assert.deepEqual(asked.filter((line) => !/^GET \/(index.html|run.html|labs.html|pyodide\/.*|(netsplit-\w+|codemirror)\.(js|css))$/.test(line)), []);
}

main().then(() => 0, (error) => (console.log(error), 1)).then((code) => {
  fs.rmSync(there, { recursive: true, force: true, maxRetries: 5 });
  process.exit(code);
});
