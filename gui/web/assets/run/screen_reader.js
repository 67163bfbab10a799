// What a screen reader says by itself: where the run stands, once it stands still. While it plays there is
// silence, but for verdicts on answers, which the page's own elements announce.

import { element } from "../shared/elements.js";
import { badgeSentence, openedNode } from "./badges.js";
import { happened, nodes, pick, stopTimes, timeText } from "./data.js";
import { actingAt } from "./lists.js";
import { stopHere } from "./question.js";
import { state } from "./run_page.js";
import { captionAt } from "./scene.js";
import { lineAt, spoken, toldAt } from "./story.js";
import { stepHere } from "./why.js";

let silence = 0;

export function sayWhere(t) {
  clearTimeout(silence);
  if (state.playing) return;
  silence = setTimeout(() => {
    if (document.body.classList.contains("opening")) return;
    const now = happened[lineAt(t)], stop = stopTimes.includes(t) ? stopHere() : undefined;
    const parts = [timeText(t)];
    if (stepHere()) parts.push(spoken(pick(stepHere().says)));
    else if (stop) parts.push(pick(stop.says), stop.question ? pick(stop.question.asks) : "");
    else if (now) parts.push(spoken(pick(toldAt(now, t).says)), spoken(pick(toldAt(now, t).because)));
    parts.push(actingAt(t), captionAt(t), ...(openedNode >= 0 ? [badgeSentence(openedNode, t)] : stop ? nodes.map((_, n) => badgeSentence(n, t)) : []));
    element("voice").textContent = parts.filter((part) => part).join(". ").replace(/([.?!])\. /g, "$1 ");
  }, 400);
}
