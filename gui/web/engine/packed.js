// Declares the names that pack.py defines before the worker's scripts. Only the checks read this file.

/** The streams of the WebAssembly code, compressed with LZMA, in base64. */
export const packed = "";
/** Unit: bytes, after unpacking. */
export const size = 0;
/** By stream: its position in the unpacked bytes. */
export const streamStarts = [0];
/** By opcode: the stream of each operand. */
export const operandStreams = [[0]];
/**
 * Emscripten's function that starts the simulator.
 * @type {(module: object) => Promise<any>}
 */
export const Netsplit = async () => null;
