// The handles of a step on the time bar of Build. The simulator decides where a dragged step lands.

import { made } from "../shared/elements.js";
import { build, building, tell } from "./build.js";
import { run, shortTime, text } from "./data.js";
import { openSection } from "./form.js";
import { live } from "./live.js";
import { layOut } from "./run_page.js";
import { barLength, endOf, placePiece } from "./time_bar.js";
/** @typedef {import("./time_bar.js").Bar} Bar */

/** As Grip in gui/model/builder/tools.hpp. */
const BEGIN_GRIP = 0, BODY_GRIP = 1, END_GRIP = 2;

/** @type {(period: {begin: number, end: number}) => string} */
const periodText = ({ begin, end }) => (end <= begin || end >= run.until ? text("fromOn", shortTime(begin)) : text("fromTo", shortTime(begin), shortTime(end), shortTime(end - begin)));

/** @type {(step: number, grip: number, by: number) => void} */
function moveStep(step, grip, by) {
  const bar = () => live.timeline.steps.flatMap(({ bars }) => bars).find((one) => one.step === step);
  building.step = step;
  // The edit waits for earlier ones, and must start from the period that they leave.
  build({ step, grip, by, get begin() { return bar()?.begin; }, get end() { return bar()?.end; } });
}

/** @type {(piece: HTMLElement, bar: Bar, press: PointerEvent) => void} */
function dragStep(piece, bar, press) {
  const grip = Number(/** @type {HTMLElement} */ (press.target).dataset.grip ?? BODY_GRIP), { grain } = live.setup.build;
  let by = 0;
  building.isDragging = true;
  piece.setPointerCapture(press.pointerId);
  piece.onpointermove = ({ clientX }) => {
    by = Math.round((((clientX - press.clientX) / piece.parentElement.clientWidth) * barLength()) / grain) * grain;
    const end = grip === END_GRIP ? Math.max(Math.min(endOf(bar), run.until) + by, bar.begin + grain) : endOf(bar) + (grip === BODY_GRIP ? by : 0);
    const period = { begin: Math.max(0, bar.begin + (grip === END_GRIP ? 0 : by)), end };
    placePiece(piece, period);
    piece.dataset.times = periodText(period);
  };
  piece.onpointerup = piece.onpointercancel = ({ type }) => {
    building.isDragging = false;
    piece.onpointermove = piece.onpointerup = piece.onpointercancel = null;
    if (type === "pointercancel") layOut();
    else if (by) moveStep(bar.step, grip, by);
    else openSection("step:" + bar.step);
  };
}

/** @type {(piece: HTMLElement, bar: Bar) => void} */
export function addHandles(piece, bar) {
  piece.classList.add("movable");
  piece.tabIndex = 0;
  piece.dataset.times = periodText(bar);
  piece.setAttribute("role", "button");
  piece.setAttribute("aria-label", [piece.title, periodText(bar), text("handleKeys")].join(". "));
  for (const grip of bar.begin === bar.end ? [] : [BEGIN_GRIP, END_GRIP])
    piece.appendChild(made("i", grip === END_GRIP ? "grip end" : "grip")).dataset.grip = grip;
  piece.addEventListener("pointerdown", (press) => press.button === 0 && dragStep(piece, bar, press));
  piece.onfocus = () => building.notice || tell(run.texts.handleKeys);
  piece.onkeydown = (event) => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (by) moveStep(bar.step, event.shiftKey ? END_GRIP : BODY_GRIP, by * live.setup.build.grain);
    else if (event.key === "Delete" || event.key === "Backspace") build({ step: bar.step });
    else if (event.key === "Enter") openSection("step:" + bar.step).then((head) => head?.focus());
    else return;
    event.preventDefault();
  };
}
