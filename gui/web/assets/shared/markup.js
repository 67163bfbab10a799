// The texts of a course that have markup. They come as spans, so no text is ever read as HTML.

import { language } from "./language.js";

/** In the order of course::TextSpan::Kind. The kind after these ends a paragraph. */
const SPAN_TAGS = ["span", "b", "i", "code", "a", "pre"];

/**
 * @param {string} tag
 * @param {string} className
 * @param {[number, string, string][][]} markup the kind, text and address of each span, for both languages
 * @returns {HTMLElement | false} false for an empty text
 */
export function withMarkup(tag, className, markup) {
  const whole = Object.assign(document.createElement(tag), { className: ("markup " + className).trim() });
  let paragraph = null;
  for (const [kind, words, address] of markup[language.at]) {
    const span = SPAN_TAGS[kind] && Object.assign(document.createElement(SPAN_TAGS[kind]), { textContent: words });
    if (address) Object.assign(span, { href: address, target: "_blank", rel: "noreferrer" });
    paragraph = !span || SPAN_TAGS[kind] === "pre" ? null : paragraph || whole.appendChild(document.createElement("p"));
    if (span) (paragraph || whole).append(span);
  }
  return whole.hasChildNodes() && whole;
}
