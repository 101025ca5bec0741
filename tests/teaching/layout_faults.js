// Returns the faults in the layout of a lecture's screen, including its player: text that is cut off, tiny, or over other text.
() => {
  const MIN_FONT_PIXELS = 8;
  const TOLERANCE = 1.5; // pixels
  const LEADING = 0.2; // the share of a line's box, at its top and its bottom, that letters leave empty
  const linesIn = (page, frame) => {
    const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
    const lines = [];
    while (walker.nextNode()) {
      const node = walker.currentNode;
      const element = node.parentElement;
      if (!node.data.trim() || element.closest(".hidden, title, .packet") || !element.checkVisibility({ visibilityProperty: true })) continue;
      const range = page.createRange();
      range.selectNode(node);
      const matrix = element.getScreenCTM?.();
      const size = parseFloat(page.defaultView.getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom);
      for (const { left, right, top, bottom, height } of range.getClientRects()) {
        if (right - left < 1) continue;
        const box = { left: left + frame.left, right: right + frame.left, top: top + frame.top + LEADING * height, bottom: bottom + frame.top - LEADING * height };
        lines.push({ ...box, node, size, frame, text: node.data.trim().slice(0, 30) });
      }
    }
    return lines;
  };
  const lines = linesIn(document, { left: 0, top: 0, right: innerWidth, bottom: innerHeight });
  const player = document.querySelector("iframe.current");
  if (player?.offsetHeight) lines.push(...linesIn(player.contentDocument, player.getBoundingClientRect()));
  const faults = document.documentElement.scrollWidth > innerWidth ? ["the page scrolls sideways"] : [];
  const bar = document.querySelector(".controls");
  lines.forEach((line, index) => {
    const { frame, text } = line;
    const bottom = bar.contains(line.node) ? innerHeight : Math.min(frame.bottom, bar.getBoundingClientRect().top);
    if (Math.max(frame.left - line.left, line.right - frame.right, frame.top - line.top, line.bottom - bottom) > TOLERANCE) faults.push(`cut off: ${text}`);
    if (line.size < MIN_FONT_PIXELS) faults.push(`${line.size.toFixed(1)} pixels: ${text}`);
    for (const other of lines.slice(index + 1)) {
      const width = Math.min(line.right, other.right) - Math.max(line.left, other.left);
      const height = Math.min(line.bottom, other.bottom) - Math.max(line.top, other.top);
      if (other.node !== line.node && Math.min(width, height) > TOLERANCE) faults.push(`overlap: ${text} | ${other.text}`);
    }
  });
  return faults;
}
