// The data and the language of the application's own pages.

import { all, element } from "./elements.js";

export const site = { ...JSON.parse(element("data").textContent), language: 0 };
/** @type {(pair: string[]) => string} */
export const pick = (pair) => pair[site.language];
/** @type {(name: string, ...gaps: any[]) => string} */
export const text = (name, ...gaps) => pick(site.texts[name]).replace(/\{(\d)\}/g, (_, n) => gaps[n]);
export const languageCode = () => (site.language ? "es" : "en");
/** @type {(address: string) => string} */
export const inLanguage = (address) => address + (address.includes("#") ? "&" : "#") + "lang=" + languageCode();

/** @param {URLSearchParams} asked the parts of the address */
export function takeLanguage(asked) {
  site.language = Number(asked.has("lang") ? asked.get("lang") === "es" : document.documentElement.lang === "es" || navigator.language.startsWith("es"));
}

export function showSiteTexts() {
  document.documentElement.lang = languageCode();
  for (const e of all("[data-text]")) e.textContent = text(e.dataset.text);
  for (const e of all("[data-to]")) e.setAttribute("href", inLanguage(e.dataset.to));
  for (const e of all("[data-language]")) e.setAttribute("aria-pressed", String(e.dataset.language === languageCode()));
}
