// Ways to find texts that lie over others, over somebody on the stage, or are cut off.

// What lies on top of the page on purpose, and hides what is behind it.
const LAYERS = 'dialog[open], .popover, .stage-menu, .stage-form, .notices, .lesson-ways';
// A thumbnail draws its messages as text, and they pass each other as they do on the stage's canvas.
const UNREAD = 'script, style, title, desc, defs, option, textarea, noscript, .unseen, .card-picture';
// A box reaches from the highest accent to the lowest tail; most letters use its middle.
const SPARE = 0.2;
const MOST_SHARED = 2;

const meets = (one, other) =>
  Math.min(one.right, other.right) - Math.max(one.left, other.left) > MOST_SHARED &&
  Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > MOST_SHARED;

const isVisible = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

// What is left of a box in all that cuts or scrolls it; `isCut` if the rest cannot be scrolled to.
const within = (box, holder) => {
  let { left, top, right, bottom } = box;
  let isCut = false;
  for (let around = holder; around && around !== document.documentElement; around = around.parentElement) {
    const { overflowX, overflowY, textOverflow } = getComputedStyle(around);
    if (overflowX === 'visible' && overflowY === 'visible') continue;
    const edge = around.getBoundingClientRect();
    const isWider = left < edge.left - MOST_SHARED || right > edge.right + MOST_SHARED;
    const isHigher = top < edge.top - MOST_SHARED || bottom > edge.bottom + MOST_SHARED;
    const scrolls = (overflow) => overflow === 'auto' || overflow === 'scroll';
    isCut ||= (isWider && !scrolls(overflowX) && textOverflow !== 'ellipsis') || (isHigher && !scrolls(overflowY));
    left = Math.max(left, edge.left);
    right = Math.min(right, edge.right);
    top = Math.max(top, edge.top);
    bottom = Math.min(bottom, edge.bottom);
  }
  return { left, top, right, bottom, isCut };
};

const isBehind = (box, holder) => {
  const hit = document.elementFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2);
  const layer = hit && hit.closest(LAYERS);
  return Boolean(layer) && !layer.contains(holder);
};

const areOfOneLayer = (one, other) => one.closest(LAYERS) === other.closest(LAYERS);

// Every line of text that can be read, with its box.
const lines = () => {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const holder = node.parentElement;
    if (!tidy(node.data) || holder.closest(UNREAD) || !isVisible(holder)) continue;
    range.selectNodeContents(node);
    for (const { left, top, right, bottom, width, height } of range.getClientRects()) {
      const spare = height * SPARE;
      const box = within({ left, right, top: top + spare, bottom: bottom - spare }, holder);
      const isLeft = box.right - box.left > 1 && box.bottom - box.top > 1;
      if (width > 1 && isLeft && !isBehind(box, holder)) found.push({ text: tidy(node.data).slice(0, 60), holder, box });
    }
  }
  return found;
};

const overlaps = () => {
  const read = lines();
  const found = read.filter(({ box }) => box.isCut).map(({ text }) => `“${text}” is cut off`);
  read.forEach((one, index) => {
    for (const other of read.slice(index + 1)) {
      const isOver = one.holder !== other.holder && meets(one.box, other.box);
      if (isOver && areOfOneLayer(one.holder, other.holder)) found.push(`“${one.text}” and “${other.text}” lie over each other`);
    }
  });
  const bodies = all('.node-body, .client-body').filter(isVisible);
  for (const { text, holder, box } of read.filter(({ holder }) => holder.closest('.stage-svg'))) {
    const over = bodies.find((body) => !body.closest('.node').contains(holder) && meets(box, body.getBoundingClientRect()));
    if (over) found.push(`“${text}” lies over ${nameOf(over.closest('[aria-label]'))}`);
  }
  return [...new Set(found)];
};
