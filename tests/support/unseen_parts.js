// For browser tests: returns the parts of a run's page that a reader cannot see or press, with the reason for each.
// `view` is the page's window. `screen` is the window of an outer page that shows it in a frame.
function unseenParts(view, screen = view) {
  const { left, top } = screen === view ? { left: 0, top: 0 } : view.frameElement.getBoundingClientRect();
  const width = Math.min(view.innerWidth, screen.innerWidth - left), height = Math.min(view.innerHeight, screen.innerHeight - top);
  const leastSizes = { map: [width / 3, 250], play: [24, 24], playhead: [200, 4] };
  return Object.entries(leastSizes).flatMap(([id, [leastWidth, leastHeight]]) => {
    const part = view.document.getElementById(id), box = part.getBoundingClientRect();
    if (box.width < leastWidth || box.height < leastHeight) return `${id} measures ${box.width} x ${box.height}`;
    if (box.left < 0 || box.top < 0 || box.right > width + 1 || box.bottom > height + 1) return `${id} is outside ${width} x ${height}`;
    const above = view.document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
    return part.contains(above) ? [] : `${id} is covered by ${above?.id || above?.tagName}`;
  });
}
