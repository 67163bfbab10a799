// Opens the badge of a node, and puts it into words.

import { DOWN, looks, nodes, pick, run, stateBadges, text } from "./data.js";
import { mapCanvas, nodeAt } from "./map.js";
import { later } from "./run_page.js";
import { placeOf } from "./tools.js";

/// The node whose whole badge is shown; -1 if there is none.
export let openedNode = -1;

export function closeBadge() {
  openedNode = -1;
}

const isDownAt = (/** @type {number} */ node, /** @type {number} */ t) => looks[node].at(t).status === DOWN;

/**
 * A node's badge for a screen reader.
 * @param {number} node
 * @param {number} t
 * @returns {string}
 */
export function badgeSentence(node, t) {
  const sentence = stateBadges[node] && run.badgeContents[stateBadges[node].at(t).content];
  return sentence && pick(sentence) ? nodes[node].name + (isDownAt(node, t) ? ` (${text("down")})` : "") + " — " + pick(sentence) : "";
}

/// A tap or the mouse opens a node's badge. With the focus on the picture, ↓ and ↑ go from node to node.
export function beginBadges() {
  const open = (/** @type {number} */ node) => {
    if (node !== openedNode) later();
    openedNode = node;
  };
  mapCanvas.addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => open(nodeAt(placeOf(event))));
  mapCanvas.addEventListener("pointermove", (/** @type {PointerEvent} */ event) => event.pointerType === "mouse" && open(nodeAt(placeOf(event))));
  mapCanvas.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    open((Math.max(openedNode, by > 0 ? -1 : 0) + by + nodes.length) % nodes.length);
  });
}
