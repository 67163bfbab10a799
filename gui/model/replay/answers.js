// What was answered, as a table to hand in.

/**
 * A cell that a spreadsheet takes for text, whatever it begins with.
 * @param {string} words
 */
function cell(words) {
  const safe = /^[=+\-@\t\r]/.test(words) && !/^-?[\d.,]+$/.test(words) ? "'" + words : words;
  return '"' + safe.replace(/"/g, '""') + '"';
}

/// What the run has not shown yet is not told by the file either.
function verdictInFile({ stop, guess, run: of, wasShown }) {
  const { right, shown } = stop.question;
  const known = right && (revealed.has(stop.place) || (seenUntil.get(of) ?? -1) >= shown);
  const is = known ? isRight(stop, guess) : undefined;
  if (is === undefined) return ["", ""];
  return [text(is ? "isRight" : "isWrong") + (wasShown ? " (" + text("afterwards") + ")" : ""), pick(right)];
}

/** @param {string} who */
function answersTable(who) {
  const lines = firstRun.stops.filter((stop) => stop.question).map((stop) => {
    const answer = given.get(stop.place), begin = [who, firstRun.scenario, shortTime(stop.at), pick(stop.question.asks)];
    return answer ? [...begin, wordsOf(answer.stop, answer.guess), ...verdictInFile(answer), answer.run]
      : [...begin, "", text(revealed.has(stop.place) ? "lookedUp" : "unanswered"), "", ""];
  });
  const head = ["who", "scenario", "askedAt", "questionWord", "yourAnswer", "verdict", "rightAnswer", "run"].map((name) => text(name));
  // Where decimals have commas, spreadsheets part cells with semicolons. The mark at the beginning tells that this is UTF-8.
  return "\ufeff" + [head, ...lines].map((line) => line.map(cell).join(language.at ? ";" : ",") + "\r\n").join("");
}

function saveAnswers() {
  const who = prompt(text("yourName"), "");
  if (who === null) return;
  const name = [run.scenario, text("answersFile"), who].join(" ").trim().replace(/[^\p{L}\p{N}]+/gu, "-");
  offerFile(name + ".csv", answersTable(who), "text/csv");
}

/// A page that is loaded again has its answers, where the browser keeps them for as long as its window is open.
/// A course keeps them longer: see lesson_page.js.
const answersKey = () => "netsplit " + run.scenario + " " + firstRun.fingerprint;
const firstRun = run;

function keepAnswers() {
  if (course) return keepWork();
  try {
    sessionStorage.setItem(answersKey(), JSON.stringify([...given.values()]));
  } catch {
    // It keeps nothing for pages from a disk, or for nobody.
  }
}

function recallAnswers() {
  try {
    for (const answer of JSON.parse(sessionStorage.getItem(answersKey()) || "[]")) {
      given.set(answer.stop.place, answer);
      guesses.set(answer.stop.place, answer.guess);
    }
  } catch {
    // The same.
  }
}
