// The chart of `run --plot`, and drawings in the colours of the page.

import { element, made } from "../shared/elements.js";
import { pick, run, text } from "./data.js";
import { isLive } from "./live.js";
import { isQuestionOpen } from "./outcome.js";
/** @typedef {import("./simulator.js").Both} Both */

/** @param {string} svg */
export const svgAddress = (svg) => "data:image/svg+xml," + encodeURIComponent(svg);

/**
 * @param {{svg: Both, says: Both, dark: Record<string, string>}} drawing `dark` maps its colours
 * @param {string} title
 * @returns {HTMLElement}
 */
export function themedPicture(drawing, title) {
  const light = pick(drawing.svg), image = made("img"), dark = made("source"), picture = made("picture");
  dark.media = "screen and (prefers-color-scheme: dark)";
  dark.srcset = svgAddress(light.replace(/"(#[0-9a-f]{6})"/g, (_, own) => '"' + (drawing.dark[own] ?? own) + '"'));
  picture.append(dark, image);
  image.src = svgAddress(light);
  image.alt = title + ". " + pick(drawing.says);
  return picture;
}

export function showChart() {
  element("chart").hidden = !run.chart;
  element("chart-picture").replaceChildren(...(run.chart ? [themedPicture(run.chart, text("chart"))] : []));
  followChart();
}

/// These pictures would give away the answers to a lesson's questions.
export function followChart() {
  const waits = isQuestionOpen();
  element("chart-picture").hidden = waits;
  element("open-diagram").hidden = waits || (!run.diagram && !isLive());
  // The menu has it too.
  element("open-picture").hidden = element("open-diagram").hidden;
  element("chart-later").hidden = !waits;
}
