// Joins the streams into which pack.py splits the WebAssembly code.

/** The first two streams. The last one has the sections after the code. */
const OPCODES = 0, LOCALS = 1;

/**
 * Replaces each rank by its byte: the inverse of the move-to-front transform.
 * @param {Uint8Array} stream
 */
function undoMoveToFront(stream) {
  const recent = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  for (let i = 0; i < stream.length; ++i) {
    const byte = recent[stream[i]];
    for (let rank = stream[i]; rank > 0; --rank) recent[rank] = recent[rank - 1];
    stream[i] = recent[0] = byte;
  }
}

/**
 * @param {Uint8Array} streams all of them, in order. The function overwrites the locals.
 * @param {number[]} starts the position of each stream
 * @param {number[][]} operands for each opcode, the stream of each operand
 * @returns {Uint8Array} the module
 */
export function joinStreams(streams, starts, operands) {
  undoMoveToFront(streams.subarray(starts[LOCALS], starts[LOCALS + 1]));
  const wasm = new Uint8Array(streams.length), next = [...starts];
  let to = 0;
  while (next[OPCODES] < starts[OPCODES + 1]) {
    const sources = operands[(wasm[to++] = streams[next[OPCODES]++])];
    for (let i = 0; i < sources.length; ++i) {
      // LEB128: only the last byte of a number is below 0x80.
      do wasm[to] = streams[next[sources[i]]++];
      while (wasm[to++] >= 0x80);
    }
  }
  wasm.set(streams.subarray(starts[starts.length - 1]), to);
  return wasm;
}
