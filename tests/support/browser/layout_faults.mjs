// Finds text that a reader cannot read: cut off, outside its box, broken mid-word, or on top of other text.

export const smallPhone = { width: 320, height: 640 };
export const largePhone = { width: 390, height: 844 };
export const laptop = { width: 1366, height: 768 };

export const setTextSize = (page, size) => page.evaluate(x => (document.documentElement.style.fontSize = x), size);

/** Runs in the browser, so it must not refer to anything outside itself. Returns sentences. */
export function layoutFaults() {
  const slack = 1.5;
  const isEnlarged = Boolean(document.documentElement.style.fontSize);
  const faults = [];
  const styles = new Map();
  const styleOf = x => styles.get(x) ?? styles.set(x, getComputedStyle(x)).get(x);
  const nameOf = x => [x.localName, ...x.classList].join('.');
  const isScrolling = x => ['auto', 'scroll'].includes(styleOf(x).overflowX);
  const isClipping = x => ['hidden', 'clip'].includes(styleOf(x).overflowX);
  const isBox = x =>
    !['inline', 'contents'].includes(styleOf(x).display) &&
    (parseFloat(styleOf(x).borderRightWidth) > 0 || styleOf(x).backgroundColor !== 'rgba(0, 0, 0, 0)');

  /** The visible part of a line of text, and the sticky element that it moves with. */
  function placeOf(rect, element, words) {
    // Line boxes may touch or overlap a little without their letters doing so.
    const inset = rect.height / 4;
    const line = { left: rect.left, right: rect.right, top: rect.top + inset, bottom: rect.bottom - inset };
    let isReachable = false;
    for (let x = element; x !== document.body; x = x.parentElement) {
      if (['sticky', 'fixed', 'absolute'].includes(styleOf(x).position)) line.layer ??= x;
      if (!isScrolling(x) && !isClipping(x) && !isBox(x)) continue;
      const box = x.getBoundingClientRect();
      if (isScrolling(x)) {
        isReachable = true;
        line.left = Math.max(line.left, box.left);
        line.right = Math.min(line.right, box.right);
        line.bottom = Math.min(line.bottom, box.bottom);
      }
      const excess = Math.max(box.left - line.left, line.right - box.right, line.bottom - box.bottom);
      if (!isReachable && excess > slack) {
        faults.push(`"${words}" ${isClipping(x) ? 'is cut off by' : 'sticks out of'} ${nameOf(x)}`);
        break;
      }
    }
    return { ...line, words };
  }

  /** A time or a word of ordinary length should fit on a line, unless the text is enlarged. */
  function noteBrokenWords(node) {
    for (const { 0: word, index } of node.data.matchAll(/(?<=^|\s)(?:\p{L}{2,14}|\d[\d:]{1,4})(?=$|\s)/gu)) {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const tops = [...range.getClientRects()].filter(x => x.width > 0).map(x => x.top);
      if (new Set(tops).size > 1) faults.push(`"${word}" is broken across lines`);
    }
  }

  const lines = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    const { parentElement: element, data } = walker.currentNode;
    const words = data.trim().slice(0, 40);
    const isFolded = element.closest('details:not([open])') && !element.closest('summary');
    if (!words || isFolded || element.closest('.unseen, .skip, svg, select, textarea, noscript')) continue;
    if (styleOf(element).visibility !== 'visible') continue;
    range.selectNodeContents(walker.currentNode);
    const rects = [...range.getClientRects()].filter(x => x.width > 0);
    lines.push(...rects.map(x => ({ ...placeOf(x, element, words), node: walker.currentNode })));
    if (rects.length > 1 && !isEnlarged) noteBrokenWords(walker.currentNode);
  }

  // A button hides the text that runs under it.
  for (const x of document.querySelectorAll('main .button'))
    if (x.offsetWidth > 0 && !x.closest('details:not([open]), .scroller'))
      lines.push({ ...placeOf(x.getBoundingClientRect(), x, x.innerText), node: x });

  lines.sort((x, y) => x.top - y.top);
  for (const [i, x] of lines.entries())
    for (let j = i + 1; j < lines.length && lines[j].top < x.bottom - slack; ++j) {
      const y = lines[j];
      const shared = Math.min(x.right, y.right) - Math.max(x.left, y.left);
      const isSame = x.node.contains(y.node) || y.node.contains(x.node);
      if (!isSame && x.layer === y.layer && shared > slack)
        faults.push(`"${x.words}" overlaps "${y.words}"`);
    }

  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) faults.unshift(`the page is ${scrollWidth - clientWidth} px too wide`);
  const barRows = [...document.querySelectorAll('.bottom a')].filter(x => x.offsetParent).map(x => x.offsetTop);
  if (!isEnlarged && new Set(barRows).size > 1) faults.push('the bottom menu has two rows');
  return [...new Set(faults)];
}
