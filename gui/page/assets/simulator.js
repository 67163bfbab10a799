// The simulator itself, where the page brought it: in a worker, so that the page never freezes.

/** @typedef {[string, string]} Both English and Spanish. */

/** What goes on between the page and the simulator. */
const engine = {
  /** @type {Worker | null} */
  worker: null,
  /** Where the worker's script is kept, once it is loaded. */
  address: "",
  /** @type {Promise<Worker> | null} */
  starting: null,
  /**
   * Questions without an answer, the oldest first.
   * @type {{question: object, answered: (answer: any) => void}[]}
   */
  waiting: [],
  /** When the oldest was sent. Unit: milliseconds. */
  since: 0,
  /**
   * Until it has run what the page shows: it came recorded.
   * @type {Promise<boolean> | null}
   */
  prepared: null,
};

async function startEngine() {
  engine.address = engine.address || (await engineAddress());
  const worker = new Worker(engine.address);
  worker.onmessage = ({ data }) => {
    if (typeof data === "number") return followWork(data);
    const { answered } = engine.waiting.shift();
    engine.since = performance.now();
    answered(JSON.parse(data));
    if (!engine.waiting.length) followWork(-1);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    stopEngine({ trouble: [event.message, event.message] });
  };
  return worker;
}

/**
 * Asks the simulator.
 * @param {{ask: string, [name: string]: any}} question
 * @returns {Promise<any>}
 */
async function ask(question) {
  engine.starting = engine.starting || startEngine();
  try {
    engine.worker = await engine.starting;
  } catch {
    // The next question tries again.
    engine.starting = null;
    return { isStopped: true, trouble: run.texts.noEngine };
  }
  if (!engine.waiting.length) engine.since = performance.now();
  return new Promise((answered) => {
    engine.waiting.push({ question, answered });
    engine.worker.postMessage(JSON.stringify(question));
  });
}

/**
 * Ends what it does; all that was asked gets this answer.
 * @param {object} answer
 */
function stopEngine(answer) {
  if (engine.worker) engine.worker.terminate();
  engine.worker = null;
  engine.prepared = engine.starting = null;
  for (const { answered } of engine.waiting.splice(0)) answered(answer);
  followWork(-1);
}

/**
 * Work that takes longer than a moment, or that is seen to be going to, says how long, and can be stopped.
 * @param {number} done of 1; -1: nothing goes on
 */
function followWork(done) {
  const took = performance.now() - engine.since, left = (took * (1 - done)) / Math.max(done, 1e-6);
  const isLong = done >= 0 && (took > 600 || (took > 80 && took > 2000 * done));
  element("working").hidden = !isLong;
  // What is changed now would wait for its end.
  for (const id of ["hands", "source"]) element(id).inert = isLong;
  if (isLong) element("how-long").textContent = text("working", Math.floor(done * 100), shortTime(Math.max(1, Math.round(left / 1000)) * 1e6));
}
