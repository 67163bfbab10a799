// A student's answers as a CSV file.

import { offerFile } from "./files.js";
import { language } from "./language.js";

/**
 * A cell that a spreadsheet takes for text, whatever it begins with.
 * @param {string} words
 */
function cell(words) {
  const safe = /^[=+\-@\t\r]/.test(words) && !/^-?[\d.,]+$/.test(words) ? "'" + words : words;
  return '"' + safe.replace(/"/g, '""') + '"';
}

/**
 * Offers a table of answers, with the student's name before each row.
 * @param {string} title the name of the file, without the student's name
 * @param {string} who
 * @param {{head: string[], rows: string[][]}} table the rows lack the first column
 */
export function offerAnswers(title, who, { head, rows }) {
  // Where decimals have commas, spreadsheets part cells with semicolons. The mark at the beginning tells that this is UTF-8.
  const lines = [head, ...rows.map((cells) => [who, ...cells])].map((line) => line.map(cell).join(language.at ? ";" : ",") + "\r\n");
  offerFile((title + " " + who).trim().replace(/[^\p{L}\p{N}]+/gu, "-") + ".csv", "\ufeff" + lines.join(""), "text/csv");
}
