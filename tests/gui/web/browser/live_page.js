// Cuts a network by hand in a page, in a browser that has no driver here: the page is served with a script that does what a
// reader would, and says what it saw. Usage: node live_page.js PAGE BROWSER [ARGUMENT…]; the address comes last.
const fs = require("fs"), http = require("http"), { spawn } = require("child_process");

const [file, browser, ...words] = process.argv.slice(2);
const LONGEST = 600_000;

/** Within the page: draws a line across the network, and plays the explanation of the new run. */
async function read() {
  const by = (id) => document.getElementById(id);
  const until = async (is) => {
    while (!is()) await new Promise((done) => setTimeout(done, 50));
  };
  const before = by("run-line").textContent;
  // WebKit can run scripts before its window has a size. The map then still has the default size of a canvas.
  await until(() => by("map").getBoundingClientRect().height > 150);
  by("build").click();
  await until(() => by("form-rows").children.length);
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const box = by("map").getBoundingClientRect();
  const point = (type, share) => by("map").dispatchEvent(new PointerEvent(type, {
    bubbles: true, pointerId: 1, clientX: box.left + box.width / 2, clientY: box.top + box.height * share, buttons: 1 }));
  by("map").setPointerCapture = () => {};
  point("pointerdown", 0.02);
  point("pointermove", 0.98);
  point("pointerup", 0.98);
  await until(() => by("run-line").textContent !== before || !by("complaint").hidden);
  // The second step of Why? moves the playhead on.
  by("why").click();
  await until(() => (by("why-steps") && !document.querySelector(".tried")) || !by("complaint").hidden);
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const first = Number(by("playhead").value);
  document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
  await until(() => Number(by("playhead").value) > first || !by("complaint").hidden);
  const says = [navigator.userAgent, before, by("run-line").textContent, by("complaint").textContent];
  await fetch("/says", { method: "POST", body: JSON.stringify(says) });
}

const page = fs.readFileSync(file, "utf8")
  .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "") + `<script>(${read})()</script>`;
const server = http.createServer((request, response) => {
  if (request.method !== "POST") return response.setHeader("Content-Type", "text/html; charset=utf-8").end(page);
  let said = "";
  request.on("data", (part) => (said += part));
  request.on("end", () => {
    response.end();
    const [agent, before, after, complaint] = JSON.parse(said);
    console.log([agent, before, after, complaint].join("\n"));
    finish(complaint === "" && after !== before && /[0-9a-f]{4}/.test(after) ? 0 : 1);
  });
});

/** @param {number} code */
function finish(code) {
  process.exitCode = code;
  // xvfb-run does not pass a signal on to the browser, so the whole process group gets it.
  if (child.pid && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
  server.close();
  server.closeAllConnections();
  clearTimeout(patience);
}

let child = null;
const patience = setTimeout(() => {
  console.log("the page said nothing within " + LONGEST / 1000 + " s");
  finish(1);
}, LONGEST);
server.listen(0, "127.0.0.1", () => {
  const address = "http://127.0.0.1:" + server.address().port + "/";
  child = spawn(browser, [...words, address], { stdio: "ignore", detached: true });
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => finish(1));
  child.on("error", (error) => {
    console.log(String(error));
    finish(1);
  });
});
