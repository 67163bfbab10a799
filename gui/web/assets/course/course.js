// The lessons of a folder, by their sentences, with a small picture each.

import { palette } from "../shared/canvas.js";
import { cardOf } from "../shared/cards.js";

const shelves = JSON.parse(document.getElementById("data").textContent);
const words = {
  live: ["Watch what happens, guess, and change it.", "Mire qué pasa, adivine y cámbielo."],
  recorded: ["Watch what happens, and guess what comes next.", "Mire qué pasa e intente adivinar qué viene después."],
  find: ["Find", "Buscar"],
  nothing: ["No scenario has these words.", "Ningún escenario tiene esas palabras."],
};
/// Recorded runs cannot be changed.
const says = words[shelves.every(({ cards }) => cards.every(({ live }) => live)) ? "live" : "recorded"];
const field = /** @type {HTMLInputElement} */ (document.getElementById("find"));
const switches = [...document.querySelectorAll("[data-language]")].map((e) => /** @type {HTMLElement} */ (e));
const asked = new URLSearchParams(location.hash.slice(1)).get("lang");
let at = asked ? Number(asked === "es") : Number(document.documentElement.lang === "es" || navigator.language.startsWith("es"));

/// Letters without their accents.
const plain = (text) => text.normalize("NFD").replace(/[\u0300-\u036f]/g, "").toLowerCase();

function show() {
  document.documentElement.lang = at ? "es" : "en";
  document.getElementById("says").textContent = says[at];
  document.getElementById("find-label").textContent = words.find[at];
  document.getElementById("home").setAttribute("href", "index.html#lang=" + document.documentElement.lang);
  field.placeholder = words.find[at];
  // Back then restores the search and the language.
  history.replaceState(null, "", "#" + new URLSearchParams({ ...(field.value && { find: field.value }), lang: document.documentElement.lang }));
  for (const button of switches)
    button.setAttribute("aria-pressed", String((button.dataset.language === "es") === (at === 1)));
  const wanted = plain(field.value).split(/\s+/), whole = wanted.join(" ").trim();
  // Plurals have "s" or "es", in English and in Spanish.
  const isIn = (text) => (word) => text.includes(word) || (word.length > 5 && text.includes(word.replace(/e?s$/, "")));
  // Names come first, then titles, then sentences.
  // The tests of other programs come last.
  const LAST = 9;
  const placeOf = ({ name, title, about }) => (whole && name.includes("specs/") ? LAST : 0) +
    [name, ...(title || []), ...about, whole].findIndex((text) => plain(text).includes(whole));
  const sections = shelves.map((shelf) => {
    const cards = shelf.cards.filter(({ name, title, about, headline = [], words: subjects }) => {
      const text = plain([...shelf.title, ...headline, ...about, ...(title || []), name, subjects || ""].join(" "));
      return wanted.every(isIn(text));
    }).sort((a, b) => placeOf(a) - placeOf(b));
    if (!cards.length) return null;
    const section = document.createElement("section"), title = document.createElement("h2");
    const about = document.createElement("p"), list = document.createElement("div");
    title.textContent = shelf.title[at];
    about.textContent = shelf.says[at];
    list.className = "cards";
    list.append(...cards.map((card) => cardOf(card, at)));
    section.append(title, about, list);
    return { section, place: placeOf(cards[0]) };
  }).filter((found) => found).sort((a, b) => a.place - b.place);
  document.getElementById("shelves").replaceChildren(...sections.map(({ section }) => section));
  document.getElementById("nothing").hidden = sections.length > 0;
  document.getElementById("nothing").textContent = words.nothing[at];
}

for (const button of switches)
  button.addEventListener("click", () => {
    at = button.dataset.language === "es" ? 1 : 0;
    show();
  });
field.value = new URLSearchParams(location.hash.slice(1)).get("find") ?? field.value;
field.addEventListener("input", show);
field.addEventListener("keydown", (event) => {
  const found = /** @type {HTMLElement | null} */ (document.querySelector(".card"));
  if (event.key === "Enter" && field.value && found) found.click();
});
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  palette.clear();
  show();
});
show();
