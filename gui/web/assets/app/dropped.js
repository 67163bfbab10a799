// The files that the user drops or chooses. They go only to the page's own worker.

import { text } from "../shared/site_texts.js";
import { inflated } from "../shared/unpacking.js";

/** @typedef {{path: string, blob: Blob}} Dropped */

/** The size counts after gzip is unpacked. */
const MOST_FILES = 2000, MOST_MEGABYTES = 200;
const tooLarge = () => new Error(text("tooLarge", MOST_MEGABYTES, MOST_FILES));

/**
 * @param {any[]} entries of files and folders
 * @param {Dropped[]} found
 */
async function filesBelow(entries, found = []) {
  for (const entry of entries.filter(({ name }) => !name.startsWith("."))) {
    if (found.length > MOST_FILES) break;
    if (entry.isFile) found.push({ path: entry.fullPath.slice(1), blob: await new Promise((...ends) => entry.file(...ends)) });
    for (let reader = entry.isFile ? null : entry.createReader(); reader;) {
      const some = await new Promise((...ends) => reader.readEntries(...ends));
      await filesBelow(some, found);
      if (!some.length) reader = null;
    }
  }
  return found;
}

/** @type {(files: FileList) => Dropped[]} */
export const chosenFiles = (files) => [...files].map((blob) => ({ path: blob.webkitRelativePath || blob.name, blob }));

/** @param {DataTransfer} transfer */
export async function droppedFiles(transfer) {
  const entries = [...transfer.items].map((item) => item.webkitGetAsEntry()).filter(Boolean), files = chosenFiles(transfer.files);
  if (!entries.some(({ isDirectory }) => isDirectory)) return files;
  // Chromium lets no page on a disk list a dropped folder.
  return filesBelow(entries).catch(() => Promise.reject(new Error(text("noFolder"))));
}

/**
 * @param {Dropped[]} files
 * @param {(file: {path: string, bytes: Uint8Array}) => Promise<any>} store
 * @returns {Promise<string[]>} the files and folders at the top
 */
export async function storeFiles(files, store) {
  let room = MOST_MEGABYTES * 1e6 - files.reduce((sum, { blob }) => sum + blob.size, 0);
  if (room < 0 || files.length > MOST_FILES) throw tooLarge();
  const paths = new Set();
  for (let { path, blob } of files) {
    const [first, second] = new Uint8Array(await blob.slice(0, 2).arrayBuffer());
    if (first === 0x1f && second === 0x8b) {
      blob = await inflated(blob, "gzip", (room += blob.size))
        .catch((error) => Promise.reject(error instanceof RangeError ? tooLarge() : new Error(text("damaged", path))));
      room -= blob.size;
    }
    // Logs of several nodes often have one name.
    if (paths.has(path)) path = paths.size + "-" + path;
    paths.add(path);
    await store({ path, bytes: new Uint8Array(await blob.arrayBuffer()) });
  }
  return [...new Set([...paths].map((path) => path.split("/")[0]))];
}
