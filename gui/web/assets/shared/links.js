// Packs values and dropped files into an address, and shares it.

/** Unit: characters. */
const LONGEST_LINK = 8000;

/** @param {object} value */
export async function packedForLink(value) {
  const stream = new Blob([JSON.stringify(value)]).stream().pipeThrough(new globalThis["CompressionStream"]("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

/**
 * @param {string} link
 * @returns {Promise<string>} the name of the text that says what happened
 */
export async function shareLink(link) {
  if (link.length > LONGEST_LINK) return "linkTooLong";
  // Not every browser lets a page that was opened from a disk write there.
  try {
    await navigator.clipboard.writeText(link);
    return location.protocol === "file:" ? "linkForHere" : "linkCopied";
  } catch {
    history.replaceState(null, "", link);
    return "linkInAddress";
  }
}
