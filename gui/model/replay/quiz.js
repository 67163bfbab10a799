// What was answered, and whether it is right.

/// By the stop's place in the lesson, so that they outlive a change of the run: the position of what was chosen, or the
/// number as it was typed.
const guesses = new Map();
const revealed = new Set();
/// By the same, for whoever corrects them: the run and its question, and whether the answer was in sight already.
const given = new Map();
/// By run, how far it was seen.
const seenUntil = new Map();

/// "12", "3,5 %", "2 min 30 s", "1:30" in the unit that the run counts in; null if it is no number.
function readNumber(typed, { bare, units }) {
  const factor = (unit) => (Object.hasOwn(units, unit) ? units[unit] : NaN);
  const words = typed.replace(/\s/g, " ").trim().replace(/,/g, ".").replace(/(\d) (?=\d{3}(\D|$))/g, "$1");
  if (/^\d+(:\d+){1,2}(\.\d+)?$/.test(words))
    return Math.round(words.split(":").reduce((sum, part) => sum * 60 + Number(part), 0) * factor("s"));
  const pieces = [...words.matchAll(/(-?\d+(?:\.\d+)?) ?([^\d .-]*) */g)];
  const isWhole = pieces.length > 0 && pieces.map(([piece]) => piece).join("") === words;
  // Only times have several units.
  if (!isWhole || (pieces.length > 1 && !Object.hasOwn(units, "min"))) return NaN;
  return Math.round(pieces.reduce((sum, [, number, unit]) => {
    const alone = !unit && pieces.length === 1;
    return sum + Number(number) * (alone ? (bare ? factor(bare) : 1) : factor(unit));
  }, 0));
}

/// "6.200" is six thousand in Spain and about six in England. Either may be right, but a count has no decimals.
function readingsOf(guess, question) {
  const grouped = guess.replace(/(\d)[.,](?=\d{3}(?!\d))/g, "$1"), isCount = !Object.keys(question.units).length;
  const readings = (isCount ? [grouped] : [guess, grouped]).map((typed) => readNumber(typed, question));
  return readings.filter((value) => !Number.isNaN(value));
}

/// Nothing if it is no answer to what is asked.
function isRight({ question }, guess) {
  if (typeof guess === "number") return guess === question.offer;
  const values = readingsOf(guess, question);
  return values.length ? values.some((value) => question.least <= value && value <= question.most) : undefined;
}

/// The run shows the answer from a time on. What can be seen at once is asked all the same.
function isShown(stop, t) {
  const { shown } = stop.question;
  return revealed.has(stop.place) || t > shown || (t === shown && (shown > stop.at || guesses.has(stop.place)));
}

function wordsOf(stop, guess) {
  return typeof guess === "number" ? pick(stop.question.offers[guess]) : guess;
}

/// A sentence on an answer, and whether it is right.
function verdictOn(stop) {
  const guess = guesses.get(stop.place), right = pick(stop.question.right);
  return isRight(stop, guess) ? { says: text("right", right), is: "good" }
    : { says: text("wrong", wordsOf(stop, guess), right), is: "bad" };
}
