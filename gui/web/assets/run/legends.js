// What the signs of both pictures mean.

import { colour, cross, penOf } from "../shared/canvas.js";
import { element, made } from "../shared/elements.js";
import { absences, DOWN, faults, LANE_DOWN, LANE_OFF, LANE_PAUSED, looks, marks, PAUSED, pick, run, states, text } from "./data.js";
import { traffic } from "./data.js";
import { drawGone } from "./lanes.js";
import { scene } from "./map.js";
import { kinds, showsKinds } from "./message_kinds.js";
import { MOST_LEGEND_ENTRIES, sceneLegend } from "./scene.js";
import { shapePath, viewColour } from "./symbols.js";
import { barOf } from "./time_bar.js";

export function legendItem(draw, words) {
  const item = made("li");
  const canvas = document.createElement("canvas");
  const pen = penOf(canvas, 26, 16);
  pen.lineWidth = 2;
  draw(pen);
  item.append(canvas, made("span", "", words));
  return item;
}

function line(pen, name, dash) {
  pen.strokeStyle = colour(name);
  pen.setLineDash(dash);
  pen.beginPath();
  pen.moveTo(1, 8);
  pen.lineTo(25, 8);
  pen.stroke();
  pen.setLineDash([]);
}

function shapes(pen, views) {
  views.forEach((view, i) => {
    shapePath(pen, view, 7 + i * 12, 8, 5);
    pen.fillStyle = viewColour(view);
    pen.fill();
    pen.lineWidth = 1;
    pen.strokeStyle = colour("--ink");
    pen.stroke();
  });
}

/// On a phone they come when asked for, over the network.
export function toggleSigns() {
  const on = element("map-legend").classList.toggle("asked");
  element("signs").setAttribute("aria-expanded", String(on));
}

/// Only what the run has is explained.
export function showLegends() {
  const any = (test) => looks.some((l) => l.items.some(test));
  const has = (kind) => traffic.messages.some((m) => m.kind === kind);
  const badges = scene.film ? sceneLegend() : [];
  const add = (when, draw, words) => when && badges.push(legendItem(draw, words));
  kinds.named = "";
  kinds.seen.clear();
  element("kinds").replaceChildren();
  element("kinds").hidden = !traffic.messages.length || !showsKinds();
  badges.splice(MOST_LEGEND_ENTRIES - (showsKinds() ? 1 : 0));
  kinds.most = MOST_LEGEND_ENTRIES - badges.length;
  const ofMap = badges.length;
  // Where the rows of the time bar have no room for their names.
  for (const { name, kind } of barOf)
    add(true, (p) => {
      p.fillStyle = colour({ fault: "--bad", wrong: "--paint-wait-soft" }[kind] ?? "--down");
      p.globalAlpha = kind === "fault" ? 0.5 : 1;
      p.fillRect(1, 5, 24, 6);
    }, pick(name));
  for (const item of badges.slice(ofMap)) item.className = "of-bar";
  element("map-legend").replaceChildren(...badges.splice(0), element("kinds").parentElement);
  const bar = (height) => (p) => ((p.fillStyle = colour("--state")), p.fillRect(1, 8 - height / 2, 24, height));
  const differs = states.some((s) => s.some((c) => c.state === LANE_OFF));
  add(run.beliefs, (p) => shapes(p, [0, 1]), text("group"));
  if (run.filled) add(true, (p) => shapes(p, [0]), pick(run.filled));
  add(differs, bar(9), text("on"));
  add(differs, bar(2), text("off"));
  add(any((l) => l.status === DOWN), (p) => drawGone(p, 1, 25, 8, 10, LANE_DOWN), text("down"));
  add(any((l) => l.status === PAUSED), (p) => drawGone(p, 1, 25, 8, 10, LANE_PAUSED), text("paused"));
  add(faults.length, (p) => ((p.fillStyle = colour("--bad")), p.fillRect(1, 4, 24, 3), p.fillRect(1, 4, 2, 10), p.fillRect(23, 4, 2, 10)), text("fault"));
  add(marks.length, (p) => ((p.fillStyle = colour("--ink")), p.beginPath(), p.moveTo(7, 4), p.lineTo(17, 4), p.lineTo(12, 13), p.fill()), text("mark"));
  add(has("lost"), (p) => ((p.strokeStyle = colour("--bad")), cross(p, 12, 8, 4)), text("lost"));
  add(absences.length, (p) => line(p, "--held", [3, 3]), text("ghost"));
  element("lanes-legend").replaceChildren(...badges);
}
