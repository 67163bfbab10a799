// The dialog that shows and saves a picture: the scene, the sequence diagram, the chart or the animation.

import { colour } from "../shared/canvas.js";
import { all, element, made } from "../shared/elements.js";
import { offerFile } from "../shared/files.js";
import { svgAddress, themedPicture } from "./chart.js";
import { nodes, pick, run, text } from "./data.js";
import { inTurn, isLive, prepare } from "./live.js";
import { mapCanvas } from "./map.js";
import { isQuestionOpen } from "./outcome.js";
import { play, state } from "./run_page.js";
import { captionAt } from "./scene.js";
import { ask } from "./simulator.js";
import { why } from "./why.js";
/** @typedef {import("./simulator.js").Both} Both */

/** Counts the requests, so that a late answer replaces no newer picture. */
let picturesAsked = 0;

/**
 * @param {{svg: Both}} drawing
 * @param {string} kind
 * @param {string} format "svg" or "png"
 */
export async function savePicture(drawing, kind, format) {
  const DOTS = 2, SLIDE_SHAPE = 16 / 9, name = run.scenario.split("/").pop() + "-" + kind;
  if (format === "svg") return offerFile(name + ".svg", pick(drawing.svg), "image/svg+xml");
  const image = Object.assign(new Image(), { src: svgAddress(pick(drawing.svg)) });
  await image.decode();
  // Each page of a diagram becomes a file.
  const pages = kind === "diagram" ? Math.round((image.height / image.width) * SLIDE_SHAPE) : 1;
  for (let page = 0; page < pages; ++page) {
    const canvas = Object.assign(made("canvas"), { width: image.width * DOTS, height: (image.height * DOTS) / pages });
    canvas.getContext("2d").drawImage(image, 0, -page * canvas.height, canvas.width, pages * canvas.height);
    canvas.toBlob((/** @type {Blob} */ png) => offerFile(name + (pages > 1 ? "-" + (page + 1) : "") + ".png", png, "image/png"));
  }
}

/** A recorded page has no simulator that could draw a slide, so it offers the pixels of its scene. */
function paintedScene() {
  const size = `width="${mapCanvas.width}" height="${mapCanvas.height}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size}><rect ${size} fill="${colour("--panel")}"/><image ${size} href="${mapCanvas.toDataURL()}"/></svg>`;
  return { svg: [svg, svg], says: [captionAt(state.t), captionAt(state.t)], dark: {} };
}

/**
 * @param {string} kind
 * @returns {Promise<any>}
 */
async function drawingOf(kind) {
  if (kind === "chart") return run.chart;
  if (!isLive() || !(await inTurn(prepare))) return kind === "scene" ? paintedScene() : run.diagram ?? {};
  return ask({ ask: "picture", kind, ...why.subject, at: Math.floor(state.t), language: document.documentElement.lang,
    period: element("diagram-period").value.trim(), nodes: element("diagram-nodes").value.trim() });
}

/** @param {string} kind */
export async function openPicture(kind) {
  const number = ++picturesAsked, has = { scene: true, diagram: run.diagram || isLive(), chart: run.chart, animation: isLive() };
  play(false);
  if (!element("diagram").open) element("diagram-excerpt").reset(), element("diagram").showModal();
  for (const button of all("[data-picture]")) {
    button.hidden = !has[button.dataset.picture] || (button.dataset.picture !== "scene" && !why.subject && isQuestionOpen());
    button.setAttribute("aria-pressed", String(button.dataset.picture === kind));
  }
  element("diagram-excerpt").hidden = kind !== "diagram" || !isLive();
  element("diagram-period").placeholder = [0, 2].map((later) => Math.floor(state.t / 1e6) + later + "s").join("..");
  element("diagram-nodes").placeholder = nodes.slice(0, 2).map(({ id }) => id).join(", ");
  element("save-png").hidden = kind === "animation";
  const show = (/** @type {any} */ drawing) => {
    element("diagram-trouble").textContent = drawing.svg ? "" : pick(drawing.problems || drawing.trouble || run.texts.running);
    element("diagram-picture").replaceChildren(...(drawing.svg ? [themedPicture(drawing, text(kind))] : []));
    for (const format of ["svg", "png"]) Object.assign(element("save-" + format), { disabled: !drawing.svg, onclick: () => savePicture(drawing, kind, format) });
  };
  show({});
  const drawing = await drawingOf(kind);
  if (number === picturesAsked) show(drawing);
}

export function beginPictures() {
  for (const button of all("[data-picture]")) button.addEventListener("click", () => openPicture(button.dataset.picture));
  element("open-picture").addEventListener("click", () => openPicture("scene"));
  element("open-diagram").addEventListener("click", () => openPicture("diagram"));
  element("diagram-excerpt").addEventListener("submit", (event) => {
    event.preventDefault();
    openPicture("diagram");
  });
}
