// The header: the tabs Watch, Build and Compare, and the menu.

import { all, element } from "../shared/elements.js";
import { showBuilder } from "./build.js";
import { play, showDetails } from "./run_page.js";
import { batchEngine } from "./simulator.js";
import { showStudy } from "./study.js";
import { closeWhy } from "./why.js";

export const isBuilding = () => document.body.dataset.tab === "build";

/** @param {string} tab */
export function showTab(tab) {
  if (tab === document.body.dataset.tab) return;
  document.body.dataset.tab = tab;
  for (const button of all("#tabs button")) button.setAttribute("aria-pressed", String(button.dataset.tab === tab));
  batchEngine.cancel();
  play(false);
  closeWhy();
  showDetails(false);
  showBuilder();
  showStudy();
}

/** @param {boolean} on */
export function showMenu(on) {
  if (!on && element("menu").contains(document.activeElement)) element("open-menu").focus();
  element("menu").hidden = !on;
  element("open-menu").setAttribute("aria-expanded", String(on));
}

export function beginTabs() {
  for (const button of all("#tabs button")) button.addEventListener("click", () => showTab(button.dataset.tab));
  for (const button of all("[data-as]")) button.addEventListener("click", () => element(button.dataset.as).click());
  document.addEventListener("click", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    if (!target.closest("#more-settings")) showMenu(target.id === "open-menu" && element("menu").hidden);
  }, { capture: true });
}
