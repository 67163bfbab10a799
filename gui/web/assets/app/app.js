// The start page of the application, and its reports on a cluster.

import { palette } from "../shared/canvas.js";
import { cardOf } from "../shared/cards.js";
import { all, element, made, renew } from "../shared/elements.js";
import { hasEngine } from "../shared/engine_script.js";
import { offerFile, textOfFile } from "../shared/files.js";
import { packedForLink, shareLink } from "../shared/links.js";
import { inLanguage, pick, showSiteTexts, site, takeLanguage, text } from "../shared/site_texts.js";
import { valueInLink } from "../shared/unpacking.js";
import { Crew } from "./crew.js";
import { chosenFiles, droppedFiles, storeFiles } from "./dropped.js";
/** @typedef {import("./dropped.js").Dropped} Dropped */

/** @typedef {{system?: string, values?: object, files?: Dropped[], flags: Record<string, string>}} Cluster */

const app = {
  /** @type {Cluster | null} */
  cluster: null,
  /** The last cluster that no address can hold. The browser's Back returns to it. @type {Cluster | null} */
  former: null,
  /** @type {Crew | null} */
  crew: null,
  fields: [],
  /** The finished report as a file. */
  file: "",
};
/** @type {(scenario: string) => Promise<string>} */
const addressOf = async (scenario) => "run.html#open=&do=" + (await packedForLink({ text: scenario }));

function showTexts() {
  showSiteTexts();
  element("find").placeholder = element("find").title = text("find");
  palette.clear();
  element("cards").replaceChildren(...site.cards.map((card) => cardOf(card, site.language)));
  for (const { flag, label } of app.fields) element("fields").elements[flag].previousSibling.textContent = pick(label);
}

/** @param {{flag: string, label: string[], value: string, isSwitch: boolean}[]} fields */
function showFields(fields) {
  app.fields = fields;
  const { flags } = app.cluster;
  renew(element("field-list"), fields.map(({ flag, label, value, isSwitch }) => {
    const row = made("label", "", pick(label));
    row.append(Object.assign(made("input"), { name: flag },
      isSwitch ? { type: "checkbox", value, checked: flag in flags } : { placeholder: value, value: flags[flag] ?? "" }));
    return row;
  }));
  element("fields").hidden = !fields.length;
}

/** @param {string} html a report. The simulator has escaped all text in it. */
function showReport(html) {
  // The page's policy forbids the inline handlers of a saved report. followReport() stands in for them.
  const page = new DOMParser().parseFromString(html.replace(/ on(click|keyup)="[^"]*"(?=[^<]*>)/g, ""), "text/html");
  for (const link of page.querySelectorAll("a")) link.href = inLanguage(link.getAttribute("href"));
  element("answer").replaceChildren(...(page.querySelector("main")?.children ?? []));
}

/**
 * A page without HTTPS has no clipboard.
 * @param {any} button
 */
async function copyLines(button) {
  const lines = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(lines.textContent);
    button.textContent = button.dataset.done;
  } catch {
    lines.hidden = false;
    button.textContent = button.dataset.failed;
  }
}

/** @param {{type: string, target: any}} event */
function followReport({ type, target }) {
  if (type === "click" && target.matches("pre + button")) copyLines(target);
  const place = target.title && target.closest(".lanes")?.nextElementSibling;
  if (place) {
    place.textContent = target.title;
    // Until then it stays below the lanes, where it covers none.
    place.classList.add("chosen");
  }
}

/** @param {string} message */
function finish(message) {
  element("busy").hidden = true;
  element("message").textContent = message;
}

/** @param {Crew} crew */
async function conclude(crew) {
  const { html, file, warnings, runs, assumed } = await (await crew.first)({ step: "conclude" });
  const links = await Promise.all(runs.map(async ({ says, address, text: scenario }) =>
    Object.assign(made("a", "", "▶ " + says), { href: inLanguage(address ?? (await addressOf(scenario))), target: "_blank" })));
  showReport(html);
  for (const { flag, value } of app.fields) element("fields").elements[flag].placeholder = assumed[flag] ?? value;
  if (links.length) {
    const list = made("section", "card runs");
    list.append(made("h2", "", text("watch")), ...links);
    element("answer").firstElementChild.after(list);
  }
  app.file = file;
  element("actions").hidden = false;
  element("link").hidden = !app.cluster.system && !app.cluster.values;
  finish(warnings);
  element("told").textContent = text("done");
}

/**
 * @param {Cluster} cluster
 * @param {Crew} crew
 */
async function examine(cluster, crew) {
  const ask = await crew.first, { system, files, flags } = cluster;
  const input = await ask({ step: "read", ...(files ? { paths: await storeFiles(files, ask) } : { system, values: cluster.values }) });
  if (input.isSheet || input.isScenario) {
    const file = files[0].path.split("/").pop(), { content, badLine } = await textOfFile(files[0].blob);
    if (badLine) throw new Error(text("notText", file, badLine));
    // Pages on a disk may share no storage. The next page removes the file from its address at once.
    const packed = await packedForLink({ file, text: content });
    return location.replace(inLanguage((input.isSheet ? "course/index.html#" : "run.html#open=&") + "dropped=" + packed));
  }
  const shared = { system, values: (cluster.values = input.values), flags };
  if (!app.fields.length) showFields(input.fields);
  if (system || shared.values) history.replaceState(null, "", inLanguage("#ask=" + (await packedForLink(shared))));
  const { asks } = await ask({ step: "begin", flags });
  if (asks) {
    element("fields").elements[0].focus();
    return finish(asks);
  }
  await crew.search(shared, showReport);
  return conclude(crew);
}

/** @param {Cluster | null} cluster null shows the start page */
function openCluster(cluster) {
  app.crew?.stop();
  const isOther = cluster !== app.cluster;
  Object.assign(app, { cluster, file: "" });
  element("start").hidden = cluster !== null;
  element("report").hidden = cluster === null;
  if (!cluster) return;
  if (isOther) showFields([]);
  showReport("");
  element("subject").textContent = cluster.files?.slice(0, 7).map(({ path }, n) => (n < 6 ? path : "…")).join(", ") ??
    (["pekko", "postgres", "redis"].includes(cluster.system) ? text(cluster.system) : "");
  element("message").textContent = element("told").textContent = "";
  element("count").textContent = text("starting");
  element("busy").hidden = false;
  element("actions").hidden = element("other-files").hidden = true;
  if (isOther) element("report").focus();
  if (!hasEngine()) return finish(text("noEngine"));
  const crew = (app.crew = new Crew((runs) => (element("count").textContent = text("running", runs))));
  examine(cluster, crew).catch((error) => {
    if (!crew.isStopped) finish(error.message ?? text("noEngine"));
    element("other-files").hidden = crew.isStopped || !cluster.files;
    crew.stop();
  });
}

/** @param {Cluster} cluster */
function leaveStart(cluster) {
  if (cluster.files?.length === 0) return;
  /** @type {HTMLDialogElement} */ (element("pasting")).close();
  history.pushState(null, "", inLanguage("#report"));
  app.former = cluster;
  openCluster(cluster);
}

async function readAddress() {
  const asked = new URLSearchParams(location.hash.slice(1));
  takeLanguage(asked);
  showTexts();
  try {
    const linked = asked.has("ask") && (await valueInLink(asked.get("ask")));
    if (linked) openCluster({ system: linked.system, values: linked.values, flags: { ...linked.flags } });
    else openCluster(asked.has("report") ? app.former : null);
  } catch {
    openCluster(null);
    alert(text("linkBroken"));
  }
}

/** @param {string} code */
function setLanguage(code) {
  site.language = Number(code === "es");
  history.replaceState(null, "", inLanguage(location.hash.replace(/[#&]lang=../, "")));
  showTexts();
  if (app.file) conclude(app.crew);
  else if (element("busy").hidden && app.cluster) askWithFields();
}

function askWithFields() {
  const given = [...element("fields").querySelectorAll("input")].filter((input) => (input.type === "checkbox" ? input.checked : input.value.trim()));
  if (app.fields.length) app.cluster.flags = Object.fromEntries(given.map(({ name, value }) => [name, value.trim()]));
  openCluster(app.cluster);
}

/** @type {(texts: string[][]) => Dropped[]} */
const filesOf = (texts) => texts.map(([path, content]) => ({ path, blob: new Blob([content]) }));
const presses = {
  "try-settings": () => leaveStart({ files: filesOf(site.example.filter(([path]) => path.endsWith(".conf"))), flags: { nodes: "5" } }),
  "try-logs": () => leaveStart({ files: filesOf(site.example), flags: {} }),
  "choose-files": () => element("files").click(),
  "other-files": () => element("files").click(),
  "choose-folder": () => element("folder").click(),
  paste: () => element("pasting").showModal(),
  "read-pasted": () => leaveStart({ files: filesOf([["text", element("pasted").value]]), flags: {} }),
  cancel: () => {
    app.crew.stop();
    finish(text("cancelled"));
  },
  save: () => offerFile("report.html", app.file, "text/html"),
  link: async () => (element("told").textContent = text(await shareLink(location.href))),
};
for (const [id, pressed] of Object.entries(presses)) element(id).addEventListener("click", pressed);
for (const e of all("[data-language]")) e.addEventListener("click", () => setLanguage(e.dataset.language));
for (const e of all("[data-system]")) e.addEventListener("click", () => leaveStart({ system: e.dataset.system, flags: { nodes: "3", zones: "3" } }));
for (const input of ["files", "folder"].map(element))
  input.addEventListener("change", () => {
    leaveStart({ files: chosenFiles(input.files), flags: {} });
    input.value = "";
  });
element("search").addEventListener("submit", (event) => {
  event.preventDefault();
  location.href = inLanguage("scenarios.html#" + new URLSearchParams({ find: element("find").value }));
});
element("fields").addEventListener("submit", (event) => {
  event.preventDefault();
  askWithFields();
});
for (const type of ["click", "keyup"]) element("answer").addEventListener(type, followReport);
document.addEventListener("dragover", (event) => event.preventDefault());
document.addEventListener("drop", (event) => {
  event.preventDefault();
  droppedFiles(event.dataTransfer).then((files) => leaveStart({ files, flags: {} }), ({ message }) => alert(message));
});
window.addEventListener("popstate", readAddress);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", showTexts);
element("labs").hidden = !site.hasLabs;
readAddress();
