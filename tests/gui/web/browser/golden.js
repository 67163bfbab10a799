// Replays the golden runs in the simulator of live pages: node golden.js GLUE TABLE [SEEDS]. Ends with 1 if one has
// another fingerprint than the desktop's.
const fs = require("fs"), path = require("path");

const [glueFile, table, seeds] = process.argv.slice(2);
const root = path.resolve(path.dirname(table), "../..");

/** @param {any} simulator @param {object} question @returns {any} */
function ask(simulator, question) {
  const words = JSON.stringify(question), size = simulator.lengthBytesUTF8(words) + 1, place = simulator._malloc(size);
  simulator.stringToUTF8(words, place, size);
  const answer = JSON.parse(simulator.UTF8ToString(simulator._netsplit_answer(place)));
  simulator._free(place);
  return answer;
}

async function replay() {
  const wasmBinary = fs.readFileSync(glueFile.replace(/\.js$/, ".wasm"));
  const simulator = await require(path.resolve(glueFile))({ wasmBinary, progress: () => {} });
  let passed = 0, failed = 0;
  /** @type {Map<string, number>} */
  const replayed = new Map();
  for (const line of fs.readFileSync(table, "utf8").split("\n")) {
    if (!line || line.startsWith("#")) continue;
    const [file, variant, seed, fingerprint, events, hash] = line.split("\t");
    const before = replayed.get(file + variant) || 0;
    replayed.set(file + variant, before + 1);
    if (before >= Number(seeds || Infinity)) continue;
    const answer = ask(simulator, {
      ask: "fingerprint", file, text: fs.readFileSync(path.join(root, file), "utf8"), seed, variant: variant === "base" ? "" : variant,
    });
    const isSame = answer.fingerprint === fingerprint && String(answer.events) === events && answer.hash === hash;
    if (isSame) ++passed;
    else console.log(file, variant, seed, JSON.stringify(answer), "expected", fingerprint, events, hash), ++failed;
  }
  console.log(passed + " passed, " + failed + " failed");
  process.exitCode = failed || !passed ? 1 : 0;
}

replay();
