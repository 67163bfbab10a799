// The exercise of a lesson: settings to choose, or a hidden fault to find. Times are whole microseconds.

import { language } from "../shared/language.js";
import { withMarkup } from "../shared/markup.js";
import { allLessonsLink, course, introductionOf, linkTo, made, minutesText, ornament, pick, progress } from "./syllabus_parts.js";
import { resultsOf, text } from "./syllabus_parts.js";

/**
 * The stored choice counts only while the exercise offers the same options.
 * @param {any} lesson
 * @returns {{values: number[], isChecked: boolean, keep: () => void}}
 */
function workOn(lesson) {
  const { settings, nodes, length } = lesson.exercise, key = JSON.stringify([lesson.name, "exercise"]);
  const options = JSON.stringify(settings || [nodes, length]), kept = progress.recall(key);
  const fits = kept && kept.options === options && Array.isArray(kept.values);
  const work = {
    values: fits ? kept.values : [],
    isChecked: Boolean(fits && kept.isChecked),
    keep: () => progress.keep(key, { options, values: work.values, isChecked: work.isChecked }),
  };
  return work;
}

/**
 * @param {string} title
 * @param {string[][]} options
 * @param {number} chosen
 */
export function selectField(title, options, chosen) {
  const select = made("select", "", ...options.map((option) => new Option(pick(option))));
  select.selectedIndex = options[chosen] ? chosen : 0;
  return made("label", "field", made("b", "", title), select);
}

/**
 * The form with Check, its verdict, and the links onward. Only one button is blue: Check, or after success the next lesson.
 * @param {any} lesson
 * @param {HTMLElement[]} fields
 * @param {{read: () => number[], judge: (values: number[] | null) => {lines: HTMLElement[], isOver: boolean}}} rules
 *   `judge` gets null while the present choice is not checked
 */
function exerciseForm(lesson, fields, { read, judge }) {
  const work = workOn(lesson), next = course.lessons[lesson.number];
  const check = made("button", "", text("check")), verdict = made("div", "verdict");
  const onward = next ? linkTo("", introductionOf(next), text("nextLesson")) : allLessonsLink();
  const form = made("form", "", ...fields, made("p", "row", check), verdict,
    made("p", "row", onward, progress.isDone(lesson.name) && linkTo("button", resultsOf(lesson), text("backToResults"))));
  check.id = "check";
  onward.id = "onward";
  verdict.setAttribute("role", "status");
  const follow = (/** @type {boolean} */ isChecked) => {
    Object.assign(work, { values: read(), isChecked }).keep();
    const { lines, isOver } = judge(isChecked ? work.values : null);
    verdict.replaceChildren(...lines);
    check.className = isOver ? "" : "primary";
    onward.className = isOver ? "primary" : "button";
  };
  for (const kind of ["input", "change"]) form.addEventListener(kind, () => follow(false));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    follow(true);
    verdict.scrollIntoView({ block: "nearest" });
  });
  follow(work.isChecked);
  return form;
}

/** @param {any} lesson */
function puzzleView(lesson) {
  const { settings, attempts } = lesson.exercise, { values } = workOn(lesson);
  const fields = settings.map(({ title, options }, i) => selectField(pick(title), options, values[i]));
  const judge = (/** @type {number[] | null} */ choice) => {
    if (!choice) return { lines: [], isOver: false };
    // The last setting changes fastest.
    const { result, verdict, checks } = attempts[choice.reduce((place, option, i) => place * settings[i].options.length + option, 0)];
    const items = checks.map(([says, outcome, sign]) =>
      made("li", "", ornament("sign " + outcome, sign), made("span", "", pick(says) + ": ", made("b", "", text(outcome)))));
    return { lines: [made("p", result, pick(verdict)), made("ul", "", ...items)], isOver: result === "solved" };
  };
  return exerciseForm(lesson, fields, { read: () => fields.map((field) => field.control.selectedIndex), judge });
}

/**
 * "500 ms", "39.5 s", "2 min 5 s", "3 h 20 min"
 * @param {number} t
 */
function momentText(t) {
  const digits = (/** @type {number} */ number) => String(Number(number.toFixed(2))).replace(".", language.at ? "," : ".");
  if (t > 0 && t < 1e6) return digits(t / 1e3) + " ms";
  if (t < 120e6) return digits(t / 1e6) + " s";
  return minutesText(Math.floor(t / 60e6)) + (t % 60e6 ? " " + digits((t % 60e6) / 1e6) + " s" : "");
}

/** Steps of a time axis, from 1 µs to a day. */
const ROUND_TIMES = [...[1, 10, 100, 1e3, 1e4, 1e5].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21600, 43200, 86400].map((seconds) => seconds * 1e6)];
/** @type {(most: number) => number} */
export const roundTime = (most) => ROUND_TIMES.filter((time) => time <= most).pop() || 1;

/**
 * A screen reader gets the times at which the curve changes by a fifth of its largest value.
 * @param {{title: string[], largest: string[], shares: number[]}} curve shares are thousandths
 * @param {number} length
 */
function curveRow({ title, largest, shares }, length) {
  const shape = (/** @type {string} */ tag) => document.createElementNS("http://www.w3.org/2000/svg", tag);
  const picture = shape("svg"), area = shape("path"), changes = [];
  let told = -Infinity;
  shares.forEach((share, i) => {
    if (Math.abs(share - told) < 200) return;
    told = share;
    changes.push(momentText(Math.round(((i + 1) * length) / shares.length)) + ": " + Math.round(share / 10) + " %");
  });
  area.setAttribute("d", "M0 1000" + shares.map((share, i) => "V" + (1000 - share) + "H" + (i + 1)).join("") + "V1000Z");
  const attributes = { viewBox: "0 0 " + shares.length + " 1000", preserveAspectRatio: "none", role: "img", "aria-label": changes.join("; ") };
  for (const [name, value] of Object.entries(attributes)) picture.setAttribute(name, value);
  picture.append(area);
  return made("div", "curve", made("p", "", made("b", "", pick(title)), " ", made("span", "dim", text("largest", pick(largest)))), picture);
}

/**
 * The curves over one time axis. Pointing shows a time; pressing moves the slider there.
 * @param {any} mystery
 * @param {HTMLInputElement} slider
 * @returns {{chart: HTMLElement, follow: (isRevealed: boolean) => void}}
 */
export function chartOf({ curves, length, begins, ends }, slider) {
  const place = (/** @type {HTMLElement} */ e, /** @type {number} */ t) => {
    e.style.left = (100 * t) / length + "%";
    e.classList.toggle("late", t > 0.8 * length);
    return e;
  };
  const ticks = ornament("ticks"), step = ROUND_TIMES.find((time) => time >= length / 6) || length / 4;
  for (let t = 0; t < 0.95 * length; t += step) ticks.append(place(made("span", "", momentText(t)), t));
  const guess = ornament("guess", made("span", "")), pointer = ornament("pointer", made("span", "")), frame = ornament("fault");
  const chart = made("div", "chart", ...curves.map((curve) => curveRow(curve, length)), made("div", "axis", frame, ticks), guess, pointer);
  pointer.hidden = true;
  const point = (/** @type {PointerEvent} */ event) => {
    const { left, width } = chart.getBoundingClientRect(), unit = Number(slider.step);
    const t = Math.round((Math.min(Math.max((event.clientX - left) / width, 0), 1) * length) / unit) * unit;
    // A finger that only scrolls the page sets nothing: the browser cancels it before it is lifted.
    const sets = event.type === "pointerup" || (event.pointerType === "mouse" && event.buttons === 1);
    pointer.hidden = sets;
    place(pointer, t).firstChild.textContent = momentText(t);
    if (!sets) return;
    slider.value = String(t);
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  };
  for (const kind of ["pointerdown", "pointermove", "pointerup"]) chart.addEventListener(kind, point);
  chart.addEventListener("pointerleave", () => { pointer.hidden = true; });
  const follow = (/** @type {boolean} */ isRevealed) => {
    place(guess, Number(slider.value)).firstChild.textContent = momentText(Number(slider.value));
    const bar = place(made("i", ""), begins);
    bar.style.width = "max(3px, " + (100 * (ends - begins)) / length + "%)";
    frame.replaceChildren(...(isRevealed ? [bar] : []), made("span", "", text("fault") + (isRevealed ? "" : ": ?")));
  };
  return { chart, follow };
}

/** @param {any} lesson */
function mysteryView(lesson) {
  const mystery = lesson.exercise, { nodes, kinds, findings, length, within } = mystery, { values } = workOn(lesson);
  // Some position of the slider is always near enough.
  const step = roundTime(Math.min(length / 100, within || Infinity));
  const slider = Object.assign(made("input", ""), { type: "range", min: 0, max: length, step, value: values[2] || 0 }), shown = ornament("");
  const fields = [selectField(pick(findings[0].asked), nodes, values[0]), selectField(pick(findings[1].asked), kinds, values[1]),
    made("label", "field", made("b", "", pick(findings[2].asked), " ", shown), slider, made("small", "dim", text("pointAtTime")))];
  const { chart, follow } = chartOf(mystery, slider);
  const judge = (/** @type {number[] | null} */ diagnosis) => {
    shown.textContent = momentText(Number(slider.value));
    slider.setAttribute("aria-valuetext", shown.textContent);
    follow(diagnosis !== null);
    if (!diagnosis) return { lines: [], isOver: false };
    const [node, kind, t] = diagnosis, said = [pick(nodes[node]), pick(kinds[kind]), momentText(t)];
    const right = [mystery.culprits.includes(node), kind === mystery.kind, Math.abs(t - mystery.begins) <= within];
    const items = findings.map(({ asked, truth }, i) => made("li", "", ornament("sign " + (right[i] ? "held" : "failed"), right[i] ? "✔" : "✘"),
      made("span", "", pick(asked) + " ", made(right[i] ? "span" : "s", "", said[i]), made("span", "unseen", ", " + text(right[i] ? "right" : "wrong") + "."),
        made("span", "truth", text("itWas") + ": ", made("b", "", pick(truth))))));
    const points = right.filter(Boolean).length;
    return { lines: [made("p", points === right.length ? "solved" : "nearly", text("score", points, right.length)), made("ul", "", ...items)], isOver: true };
  };
  const read = () => [fields[0].control.selectedIndex, fields[1].control.selectedIndex, Number(slider.value)];
  return made("div", "mystery", chart, exerciseForm(lesson, fields, { read, judge }));
}

/** @param {any} lesson */
export function exerciseView(lesson) {
  const { task, settings, steps } = lesson.exercise;
  const work = steps ? made("div", "", withMarkup("div", "task", steps), made("p", "row", Object.assign(allLessonsLink(), { id: "onward" })))
    : settings ? puzzleView(lesson) : mysteryView(lesson);
  return [made("section", settings || steps ? "panel sheet" : "panel", made("p", "dim", text("exercise")), made("h1", "", pick(lesson.heading)),
    withMarkup("div", "task", task), work)];
}
