// The numbers beside the lines of a text field. base.css has the layout.

/** @param {HTMLTextAreaElement} field */
export function numberLines(field) {
  const numbers = field.previousElementSibling;
  numbers.textContent = field.value.split("\n").map((_, n) => n + 1).join("\n");
  field.onscroll = () => (numbers.scrollTop = field.scrollTop);
}
