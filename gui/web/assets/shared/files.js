// Files that a page offers for download.

/**
 * @param {string} name
 * @param {string | Blob} words
 * @param {string} type
 */
export function offerFile(name, words, type) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([words], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}
