// Colours and shapes on a canvas.

/// Okabe and Ito's colours, which people with any colour vision tell apart; each has its own shape too.
const viewColours = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#d55e00", "#8c6bb1", "#7f7f7f"];
const viewColour = (view) => (view < 0 ? colour("--down") : viewColours[view % viewColours.length]);
/// The style's colours as the screen has them: those of a system with high contrast are known by name only.
const palette = new Map();
const probe = document.getElementById("probe");
function colour(name) {
  if (!palette.has(name)) {
    probe.style.color = "var(" + name + ")";
    palette.set(name, getComputedStyle(probe).color);
  }
  return palette.get(name);
}

/// What can be read on one of the colours above.
function inkOn(fill) {
  const [red, green, blue] = [1, 3, 5].map((at) => parseInt(fill.slice(at, at + 2), 16));
  // Luma of ITU-R BT.601.
  return red * 299 + green * 587 + blue * 114 > 140000 ? "#000000" : "#ffffff";
}

/// The outline of a view's shape: a circle, a square, a triangle, a diamond, a pentagon, a star, a triangle on its
/// tip, a cross.
function shapePath(pen, view, x, y, r) {
  // Eight colours in eight shapes each: 64 groups can be told apart.
  const kind = view < 0 ? 0 : (view + Math.floor(view / 8)) % 8;
  pen.beginPath();
  if (kind === 0) return pen.arc(x, y, r, 0, 2 * Math.PI);
  if (kind === 7) {
    const a = r * 0.4;
    const corners = [[-a, -r], [a, -r], [a, -a], [r, -a], [r, a], [a, a], [a, r], [-a, r], [-a, a], [-r, a], [-r, -a], [-a, -a]];
    corners.forEach(([dx, dy], i) => (i ? pen.lineTo(x + dx, y + dy) : pen.moveTo(x + dx, y + dy)));
    return pen.closePath();
  }
  const corners = [0, 4, 3, 4, 5, 10, 3][kind];
  const turn = [0, Math.PI / 4, -Math.PI / 2, 0, -Math.PI / 2, -Math.PI / 2, Math.PI / 2][kind];
  for (let i = 0; i < corners; ++i) {
    const reach = (kind === 5 && i % 2 ? 0.48 : 1.12) * r;
    const angle = turn + (2 * Math.PI * i) / corners;
    const px = x + reach * Math.cos(angle), py = y + reach * Math.sin(angle);
    if (i) pen.lineTo(px, py);
    else pen.moveTo(px, py);
  }
  pen.closePath();
}

function cross(pen, x, y, r) {
  pen.beginPath();
  pen.moveTo(x - r, y - r);
  pen.lineTo(x + r, y + r);
  pen.moveTo(x + r, y - r);
  pen.lineTo(x - r, y + r);
  pen.stroke();
}

function bars(pen, x, y, r) {
  pen.beginPath();
  for (const dx of [-r / 2, r / 2]) {
    pen.moveTo(x + dx, y - r);
    pen.lineTo(x + dx, y + r);
  }
  pen.stroke();
}

/// A canvas of so many CSS pixels, sharp on any screen and on paper.
function penOf(canvas, width, height) {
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

const fontFamily = 'system-ui, "DejaVu Sans", sans-serif';
