// Colours and shapes on a canvas.

/// The style's colours as the screen has them: those of a system with high contrast are known by name only.
export const palette = new Map();
const probe = document.getElementById("probe");
export function colour(name) {
  if (!palette.has(name)) {
    probe.style.color = "var(" + name + ")";
    palette.set(name, getComputedStyle(probe).color);
  }
  return palette.get(name);
}

export function cross(pen, x, y, r) {
  pen.beginPath();
  pen.moveTo(x - r, y - r);
  pen.lineTo(x + r, y + r);
  pen.moveTo(x + r, y - r);
  pen.lineTo(x - r, y + r);
  pen.stroke();
}

/// A canvas of so many CSS pixels, sharp on any screen and on paper.
export function penOf(canvas, width, height) {
  const PRINTED_DOTS = 3, isPrinted = document.documentElement.classList.contains("printed");
  const scale = Math.min(isPrinted ? PRINTED_DOTS : window.devicePixelRatio || 1, 16000 / Math.max(height, 1));
  const w = Math.round(width * scale), h = Math.round(height * scale);
  if (canvas.width !== w || canvas.height !== h) {
    canvas.width = w;
    canvas.height = h;
    if (canvas.style) canvas.style.width = width + "px", canvas.style.height = height + "px";
  }
  const pen = canvas.getContext("2d");
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  return pen;
}
