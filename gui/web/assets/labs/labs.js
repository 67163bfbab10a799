// The page of the labs. Only the button and its key start a program, and no link carries one.

import { all, element, made, renew } from "../shared/elements.js";
import { engineAddress, hasEngine } from "../shared/engine_script.js";
import { offerFile, textOfFile } from "../shared/files.js";
import { inLanguage, pick, showSiteTexts, site, takeLanguage, text } from "../shared/site_texts.js";
import { beginEditor, codeText, openCode, showCode } from "./code_editor.js";

/** Unit: bytes, and milliseconds without news from the worker. */
const LARGEST_CODE = 200000, LONG_SILENCE = 30000;
const bench = {
  lab: site.labs[0],
  /** @type {Worker | null} */
  worker: null,
  /** @type {Promise<string> | null} */
  address: null,
  silence: 0,
  /** @type {Record<string, string>} by lab, for browsers that store nothing */
  drafts: {},
};
const draftKey = (lab = bench.lab.name) => "netsplit lab " + lab;

/** @param {string} source */
function keepCode(source) {
  showCode((bench.drafts[draftKey()] = source));
  try {
    localStorage.setItem(draftKey(), source);
  } catch {
    element("keys").textContent = text("notKept");
  }
}

/** @returns {string | undefined} */
function keptCode(lab = bench.lab.name) {
  try {
    return bench.drafts[draftKey(lab)] ?? localStorage.getItem(draftKey(lab));
  } catch {
    return undefined;
  }
}

/**
 * Ends the worker, and shows its result.
 * @param {{score?: string, verdict?: string[], events?: string, allEvents?: string, diagram?: string, scenario?: string}} result
 *   With a scenario, the worker still has to send its run.
 */
function finishLab({ score = "", verdict = [], events = "", allEvents = "", diagram = "", scenario = "" }) {
  if (!scenario) bench.worker?.terminate();
  element("watch").hidden = true;
  clearTimeout(bench.silence);
  element("stop").disabled = true;
  element("running").textContent = "";
  element("stages").querySelector("[aria-current]")?.removeAttribute("aria-current");
  element("evidence").hidden = !events && !allEvents && !diagram;
  element("verdict").replaceChildren(...[...verdict, score].filter(Boolean).map((line) => made("p", "", line)));
  element("events").textContent = events;
  element("all-events").textContent = allEvents;
  element("all").hidden = !allEvents;
  Object.assign(element("diagram"), { hidden: !diagram, alt: text("diagram"), src: "data:image/svg+xml," + encodeURIComponent(diagram) });
  // The last event decides.
  element("events").scrollTop = element("events").scrollHeight;
  if (verdict.length || score) element("result").scrollIntoView({ block: "nearest" });
}

function listStages() {
  renew(element("stages"), bench.lab.stages.map((title, n) => made("p", "waiting", `○ ${n + 1} ${pick(title)}`)));
}

/** @param {{phase: string, line: string}} news The stages run in their order, until one fails. */
function followLab({ phase, line }) {
  const stages = element("stages");
  if (phase !== "running") stages.querySelector(".waiting").replaceWith(made("p", phase, line));
  if (!stages.querySelector(".failed")) stages.querySelector(".waiting")?.setAttribute("aria-current", "step");
  element("running").textContent = phase === "running" ? line : "";
  clearTimeout(bench.silence);
  bench.silence = setTimeout(() => (element("running").textContent = text("silent")), LONG_SILENCE);
}

/** @param {object | null} run the data of the failing run, for the run page */
function offerRun(run) {
  bench.worker.terminate();
  element("watch").hidden = !run;
  element("watch").onclick = () => {
    const frame = Object.assign(made("iframe"), { src: inLanguage("run.html#given"), title: text("watch") });
    frame.onload = () => frame.contentWindow.postMessage(run, location.origin);
    element("frame").replaceChildren(frame);
    element("player").showModal();
  };
}

async function startLab() {
  const address = hasEngine() && (await (bench.address ??= engineAddress()).catch(() => ""));
  finishLab({});
  listStages();
  element("result").scrollIntoView({ block: "nearest" });
  if (!address || location.protocol === "file:") return finishLab({ verdict: [text(address ? "needsServer" : "noPython")] });
  element("stop").disabled = false;
  followLab({ phase: "running", line: text("starting") });
  // Pyodide refuses a classic worker.
  bench.worker = new Worker(address, { type: "module" });
  bench.worker.onerror = ({ message }) => finishLab({ verdict: [text("noPython"), message] });
  bench.worker.onmessage = ({ data }) => {
    const news = JSON.parse(data);
    if ("run" in news) return offerRun(news.run);
    return news.phase ? followLab(news) : finishLab(news.trouble ? { verdict: [pick(news.trouble)] } : news);
  };
  // A stage can run on the student's program of an earlier lab.
  const below = bench.lab.below.length ? keptCode(bench.lab.below[0]) : "";
  bench.worker.postMessage({ pyodide: new URL("pyodide/", location.href).href, seed: Number(element("seed").value), isSpanish: site.language === 1,
    files: { ...site.modules, ...bench.lab.files, "program.py": codeText(), ...(below ? { "below.py": below } : {}) } });
}

/**
 * The page runs only Python, so a table of calls in several languages keeps that column.
 * @param {string} block
 */
function inPythonOnly(block) {
  const width = /^.*\bPython +(?=Elixir\b)/.exec(block)?.[0].length;
  if (!width) return block;
  const [, ...rows] = block.split("\n\nJava\n")[0].split("\n");
  return rows.map((row) => row.slice(0, width).trimEnd()).filter(Boolean).join("\n");
}

function showLab() {
  const asked = new URLSearchParams(location.hash.slice(1));
  takeLanguage(asked);
  showSiteTexts();
  finishLab({});
  bench.lab = site.labs.find(({ name }) => name === asked.get("lab")) ?? site.labs[0];
  element("labs").replaceChildren(...site.labs.map(({ name, title }, n) => new Option(`${n + 1}. ${pick(title)}`, name, false, name === bench.lab.name)));
  element("labs").setAttribute("aria-label", text("lab"));
  document.title = pick(bench.lab.title) + " · netsplit";
  // netsplit has escaped all text in it.
  element("task").innerHTML = pick(bench.lab.task);
  for (const block of all("#task pre")) Object.assign(block, { textContent: inPythonOnly(block.textContent), tabIndex: 0 });
  element("task").scrollTop = 0;
  listStages();
  openCode(keptCode() ?? pick(bench.lab.skeleton), bench.lab.file);
}

/** @param {string} source */
function replaceCode(source) {
  if (bench.lab.skeleton.includes(codeText()) || confirm(text("replace"))) keepCode(source);
}

const labPresses = {
  run: startLab,
  stop: () => finishLab({ verdict: [text("stopped")] }),
  open: () => element("file").click(),
  save: () => offerFile(bench.lab.file, codeText(), "text/x-python"),
  reset: () => replaceCode(pick(bench.lab.skeleton)),
};
for (const [id, pressed] of Object.entries(labPresses)) element(id).addEventListener("click", pressed);
for (const e of all("[data-language]")) e.addEventListener("click", () => (location.hash = `lab=${bench.lab.name}&lang=${e.dataset.language}`));
element("file").addEventListener("change", async ({ target }) => {
  const [file] = target.files;
  if (file?.size > LARGEST_CODE) alert(text("tooLarge", LARGEST_CODE / 1000));
  else if (file) {
    const { content, badLine } = await textOfFile(file);
    if (badLine) alert(text("notText", file.name, badLine));
    else replaceCode(content);
  }
  target.value = "";
});
element("labs").addEventListener("change", ({ target }) => (location.hash = inLanguage("#lab=" + encodeURIComponent(target.value))));
element("work").addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  startLab();
});
beginEditor(keepCode);
window.addEventListener("hashchange", showLab);
showLab();
