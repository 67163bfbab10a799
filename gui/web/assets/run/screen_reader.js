// What a screen reader says by itself: where the run stands, once it stands still. While it plays there is
// silence, but for verdicts on answers, which the page's own elements announce.
let silence = 0;

function sayWhere(t) {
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
