// What was answered, as a table to hand in.

/// What the run has not shown yet is not told by the file either.
function verdictInFile({ stop, guess, run: of, wasShown }) {
  const { right, shown } = stop.question;
  const known = right && (revealed.has(stop.place) || (seenUntil.get(of) ?? -1) >= shown);
  const is = known ? isRight(stop, guess) : undefined;
  if (is === undefined) return ["", ""];
  return [text(is ? "isRight" : "isWrong") + (wasShown ? " (" + text("afterwards") + ")" : ""), pick(right)];
}

/** For offerAnswers(). In a course every row names its run, because one file can have several runs of a scenario. */
function answersTable() {
  const rows = firstRun.stops.filter((stop) => stop.question).map((stop) => {
    const answer = given.get(stop.place), begin = [firstRun.scenario, shortTime(stop.at), pick(stop.question.asks)];
    return answer ? [...begin, wordsOf(answer.stop, answer.guess), ...verdictInFile(answer), answer.run]
      : [...begin, "", text(revealed.has(stop.place) ? "lookedUp" : "unanswered"), "", course ? firstRun.fingerprint : ""];
  });
  const head = ["who", "scenario", "askedAt", "questionWord", "yourAnswer", "verdict", "rightAnswer", "run"].map((name) => text(name));
  return { head, rows };
}

function saveAnswers() {
  const who = prompt(text("yourName"), "");
  if (who !== null) offerAnswers(run.scenario + " " + text("answersFile"), who, answersTable());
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
