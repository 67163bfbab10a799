// The crown, and large messages.

/// On whoever acts as the only one of its kind.
function crown(pen, x, y, size) {
  const corners = [[-1, 0.7], [-1.1, -0.5], [-0.5, 0.1], [0, -0.8], [0.5, 0.1], [1.1, -0.5], [1, 0.7]];
  pen.beginPath();
  corners.forEach(([dx, dy], i) => (i ? pen.lineTo(x + dx * size, y + dy * size) : pen.moveTo(x + dx * size, y + dy * size)));
  pen.closePath();
  pen.fillStyle = "#ffc400";
  pen.fill();
  pen.lineWidth = 1.3;
  pen.strokeStyle = colour("--ink");
  pen.stroke();
}

/// A large message with its middle here; ten times as many bytes are half as long again.
function lorry(pen, x, y, angle, bytes) {
  const long = 44 + 16 * Math.log10(bytes / 1e5), high = 20, cabin = 10, front = Math.cos(angle) < 0 ? -1 : 1;
  pen.save();
  pen.translate(x, y);
  pen.rotate(front < 0 ? angle + Math.PI : angle);
  pen.lineWidth = 1.4;
  pen.strokeStyle = colour("--ink");
  for (const [left, top, wide, tall] of [[front > 0 ? long / 2 : -long / 2 - cabin, -high / 4, cabin, high * 0.75], [-long / 2, -high / 2, long, high]]) {
    pen.fillStyle = "#e69f00";
    pen.fillRect(left, top, wide, tall);
    pen.strokeRect(left, top, wide, tall);
  }
  pen.fillStyle = colour("--ink");
  for (const wheel of [-0.32 * long, 0.32 * long, (front * (long + cabin)) / 2]) {
    pen.beginPath();
    pen.arc(wheel, high / 2, 3.2, 0, 2 * Math.PI);
    pen.fill();
  }
  pen.fillStyle = "#000000";
  pen.font = "600 12px " + fontFamily;
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  pen.fillText(sizeText(bytes), 0, 1, long - 4);
  pen.restore();
}
