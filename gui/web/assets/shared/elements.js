// Pieces of the page.
/**
 * Whatever kind it is.
 * @type {(id: string) => any}
 */
export const element = (id) => document.getElementById(id);
/** @type {(selector: string) => HTMLElement[]} */
export const all = (selector) => [...document.querySelectorAll(selector)].map((e) => /** @type {HTMLElement} */ (e));

/// An element with text in it; text is never markup.
export function made(tag, className, words) {
  const e = document.createElement(tag);
  if (className) e.className = className;
  if (words !== undefined) e.textContent = words;
  return e;
}

/**
 * Puts other children into an element; what had the focus has it again, by its place.
 * @param {HTMLElement} parent
 * @param {HTMLElement[]} children
 */
export function renew(parent, children) {
  const focusable = () => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll("button, select, input, [tabindex]")]);
  const had = focusable().indexOf(/** @type {HTMLElement} */ (document.activeElement));
  parent.replaceChildren(...children);
  const now = focusable();
  if (had >= 0 && now.length) now[Math.min(had, now.length - 1)].focus();
}
