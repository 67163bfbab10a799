// The data of a course's start page, and the pieces that its views are made of.

import { language } from "../shared/language.js";
import { Progress } from "../shared/progress.js";

export const course = JSON.parse(document.getElementById("data").textContent);
export const progress = new Progress(course.name);
language.at = Number(document.documentElement.lang === "es" || navigator.language.startsWith("es"));

/** @type {(id: string) => any} */
export const element = (id) => document.getElementById(id);
/** @type {(pair: string[]) => string} */
export const pick = (pair) => pair[language.at];
/** @type {(name: string, ...gaps: any[]) => string} */
export const text = (name, ...gaps) => pick(course.texts[name]).replace(/\{(\d)\}/g, (_, n) => gaps[n]);

/**
 * An element with its children. Text is never markup.
 * @param {string} tag
 * @param {string} className
 * @param {...(Node | string | false | undefined)} children those that are false or empty are left out
 * @returns {any}
 */
export function made(tag, className, ...children) {
  const e = document.createElement(tag);
  if (className) e.className = className;
  for (const child of children) if (child) e.append(child);
  return e;
}

/**
 * @param {string} className
 * @param {string} address
 * @param {...(Node | string | false)} children
 * @returns {HTMLAnchorElement}
 */
export function linkTo(className, address, ...children) {
  return Object.assign(made("a", className, ...children), { href: address });
}

/**
 * A sign that only the eye needs.
 * @param {string} className
 * @param {...(Node | string)} children
 */
export function ornament(className, ...children) {
  const e = made("span", className, ...children);
  e.setAttribute("aria-hidden", "true");
  return e;
}

/**
 * As course::minutes_text() writes it: "45 min", "7 h 30 min".
 * @param {number} minutes
 */
export function minutesText(minutes) {
  const hours = Math.floor(minutes / 60);
  return [hours && hours + " h", (minutes % 60 || !hours) && (minutes % 60) + " min"].filter(Boolean).join(" ");
}

/** @type {(lesson: any) => string} */
export const introductionOf = (lesson) => progress.link("", { lesson: lesson.name });
/** @type {(lesson: any) => string} */
export const resultsOf = (lesson) => progress.link(lesson.runs.at(-1).address, { open: "results" });
export const allLessonsLink = () => linkTo("button", progress.link(""), text("allLessons"));
