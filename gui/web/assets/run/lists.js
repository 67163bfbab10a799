// What is written beside the pictures: the run's name, the tables of a stop, expectations, and what acts now.

import { all, element, made } from "../shared/elements.js";
import { language } from "../shared/language.js";
import { conditions, faults, pick, run, text, timeText } from "./data.js";
import { isOwnRun } from "./live.js";
import { mapCanvas } from "./map.js";
import { halt, state } from "./run_page.js";
import { captionAt } from "./scene.js";
import { askWhy } from "./why.js";

export function showHead() {
  document.documentElement.lang = language.at ? "es" : "en";
  for (const e of all("[data-text]")) e.textContent = text(e.dataset.text);
  for (const e of all("[data-label]")) {
    e.setAttribute("aria-label", text(e.dataset.label));
    if (e.tagName === "BUTTON") e.title = text(e.dataset.label);
  }
  for (const e of all("[data-language]"))
    e.setAttribute("aria-pressed", String((e.dataset.language === "es") === (language.at === 1)));
  for (const home of all("#home")) home.setAttribute("href", "index.html#lang=" + document.documentElement.lang);
  element("title").textContent = run.title || pick(run.called);
  element("kind").textContent = [text("scenario"), pick(run.chosen)].filter(Boolean).join(" · ");
  // The description is about the run of the file.
  element("about").textContent = isOwnRun() ? "" : (run.title ? pick(run.called) + " · " : "") + pick(run.about);
  element("run-line").textContent = text("seed") + " " + run.seed + " · " + text("run") + " " + run.fingerprint;
  element("run-line").title = pick(run.sampled);
  element("command").textContent = run.command;
  element("failed").hidden = !run.failure;
  element("failed").textContent = run.failure ? pick(run.failure) : "";
  element("notes").hidden = run.notes.length === 0;
  element("notes").replaceChildren(...run.notes.map((note) => made("li", "", pick(note))));
}

/// What nodes keep, as it was at a bookmark.
export function showTables(tables) {
  element("tables").hidden = !tables.length;
  element("tables").replaceChildren(...tables.map(([title, columns, rows, notes]) => {
    const table = made("table");
    const line = (tag, cells) => {
      const tr = made("tr");
      tr.append(...cells.map((cell, c) => made(tag, columns[c][1] ? "number" : "", cell)));
      return tr;
    };
    const part = (tag, lines) => {
      const e = made(tag);
      e.append(...lines);
      return e;
    };
    const foot = notes.map((note) => {
      const cell = made("td", "", pick(note));
      cell.colSpan = columns.length;
      return part("tr", [cell]);
    });
    table.append(made("caption", "", pick(title)), part("thead", [line("th", columns.map(([name]) => pick(name)))]),
      part("tbody", rows.map((cells) => line("td", cells.map(pick)))), part("tfoot", foot));
    return table;
  }));
}

export function showExpected() {
  const rows = run.expected.map(([title, statement, verdict, outcome, , , decided], i) => {
    const says = made("span", "says", pick(title));
    if (pick(statement)) says.append(made("small", "", pick(statement)));
    const when = decided >= 0 ? [timeText(decided)] : [];
    says.append(made("small", "verdict", [pick(verdict), ...when, pick(outcome)].filter((part) => part).join(" · ")));
    const item = row("", decided, [made("span", "sign", "?"), says]), why = made("button", "ask", text("why"));
    why.type = "button";
    why.addEventListener("click", () => askWhy({ expected: i }, title));
    item.append(why);
    return item;
  });
  element("expected").replaceChildren(...(rows.length ? rows : [made("li", "", text("nothingExpected"))]));
}

/// What is not decided yet has no verdict; what never is has its own at the end.
export function followExpected(t) {
  const items = element("expected").children;
  run.expected.forEach(([, , , , mark, asStated, decided], i) => {
    const known = t >= (decided >= 0 ? decided : run.until);
    items[i].classList.toggle("good", known && asStated && mark !== "–");
    items[i].classList.toggle("bad", known && !asStated);
    const sign = items[i].querySelector(".sign"), words = known ? mark : "?";
    if (sign.textContent !== words) sign.textContent = words;
    for (const part of [".verdict", ".ask"]) /** @type {HTMLElement} */ (items[i].querySelector(part)).hidden = !known;
  });
}

/// Faults that act, and what is not as it should be.
export function actingAt(t) {
  const acting = faults.filter((f) => f.begin <= t && t < f.end)
    .map((f) => "✕ " + pick(f.title) + (pick(f.scope) ? " · " + pick(f.scope) : ""));
  const wrong = conditions.filter(({ spans }) => spans.some(([begin, end]) => begin <= t && t < end));
  return [...acting, ...wrong.map(({ name }) => pick(name))].join(" · ");
}

export function followActing(t) {
  if (!state.playing) mapCanvas.setAttribute("aria-label", text("mapAbout", timeText(t), actingAt(t) || text("noFault")) + ". " + captionAt(t));
}

/**
 * @param {string} className
 * @param {string} words
 * @param {() => any} onclick
 * @param {boolean} [isPressed] for a button that has a state
 * @returns {HTMLButtonElement}
 */
export function buttonFor(className, words, onclick, isPressed) {
  const button = Object.assign(made("button", className, words), { type: "button", onclick });
  if (isPressed !== undefined) button.setAttribute("aria-pressed", String(isPressed));
  return button;
}

/// A row of a list that goes to its time.
export function row(className, at, words) {
  const item = made("li", className), button = made("button");
  button.type = "button";
  button.append(...words);
  if (at >= 0) button.addEventListener("click", () => halt(at));
  item.append(button);
  return item;
}
