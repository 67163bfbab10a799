// Within a worker: unpacks the simulator, and answers the page's questions in their order.

import { Netsplit, operandStreams, packed, size, streamStarts } from "./packed.js";
import { python, runLab } from "./python.js";
import { joinStreams } from "./streams.js";
import { unpackLzma } from "./unpack.js";
import { yamlEvents } from "./yaml_events.js";

async function unpack() {
  const text = atob(packed), bytes = new Uint8Array(text.length);
  // Millions of them: a function for each would take a quarter of a second.
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i);
  return joinStreams(unpackLzma(bytes, size), streamStarts, operandStreams);
}

let told = 0;
/** @param {number} done of 1 */
function progress(done) {
  if (performance.now() - told < 90) return;
  told = performance.now();
  postMessage(done);
}

const ready = unpack().then((wasmBinary) => Netsplit({ wasmBinary, progress, yamlEvents, python }));

/**
 * Puts a dropped file into the simulator's memory.
 * @param {any} files
 * @param {{path: string, bytes: Uint8Array}} file
 */
function store(files, { path, bytes }) {
  try {
    files.mkdirTree("/dropped/" + path.slice(0, path.lastIndexOf("/") + 1));
    files.chdir("/dropped");
    files.writeFile(path, bytes, { canOwn: true });
    return "{}";
  } catch (error) {
    return JSON.stringify({ trouble: [0, 1].map(() => path + ": " + error.message) });
  }
}

// A crash of the simulator must reach the page, which waits for an answer.
self.onunhandledrejection = ({ reason }) => reportError(reason);

self.onmessage = async ({ data }) => {
  const simulator = await ready.catch((error) => {
    postMessage(JSON.stringify({ trouble: [String(error), String(error)] }));
  });
  if (!simulator) return;
  if (data.pyodide) return runLab(simulator, data);
  if (typeof data !== "string") return postMessage(store(simulator.FS, data));
  const size = simulator.lengthBytesUTF8(data) + 1, question = simulator._malloc(size);
  simulator.stringToUTF8(data, question, size);
  const answer = simulator.UTF8ToString(simulator._netsplit_answer(question));
  simulator._free(question);
  postMessage(answer);
};
