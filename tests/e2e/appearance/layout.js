// What is wrong with the stage at this size, beyond texts that overlap.

/** @param {string} selector @param {ParentNode} [root] */
const shownParts = (selector, root = document) =>
  [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility());

/** @param {Element} element */
const labelOf = (element) => element.getAttribute('aria-label') ?? element.textContent ?? '';

/** Labels that a wall runs through. */
const struckThrough = () =>
  shownParts('.client-last, .store text, .stage-side').filter((label) => {
    const { left, top, width, height } = label.getBoundingClientRect();
    return shownParts('.wall:has(.wall-tint) .wall-edge', label.closest('svg') ?? document).some((wall) => {
      if (!(wall instanceof SVGGeometryElement)) return false;
      const toWall = wall.getScreenCTM()?.inverse();
      const points = Array.from({ length: 21 }, (_, at) => new DOMPoint(left + (width * at) / 20, top + height / 2));
      return points.some((point) => wall.isPointInStroke(point.matrixTransform(toWall)));
    });
  });

/** Controls that must be usable without scrolling, and are not. */
const outOfReach = () => {
  const inForm = shownParts('.stage-form footer button');
  const controls = inForm.length > 0 ? inForm : shownParts('.tool, .play, .outcome, .lesson-ways button, .bar button');
  return controls.filter((control) => {
    const { left, top, width, height } = control.getBoundingClientRect();
    return !control.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  });
};

/** Whether a server has the colour of a leader, which says their term for both. @param {Element} node */
const sharesTerm = (node) => {
  const epoch = [...node.classList].find((name) => name.startsWith('epoch-'));
  return !node.matches('.tone-lead') && document.querySelector(`.node.tone-lead.${epoch}:not(.is-old)`) !== null;
};

/** Servers without their term or value, and clients without their result, in type of at least 12 px. */
const withoutMeaning = () =>
  shownParts('.node').filter((node) => {
    const lines = shownParts('.client-last, .node-badge, .store-row', node);
    const legible = lines.filter((line) => Number.parseFloat(getComputedStyle(line).fontSize) >= 12);
    return !sharesTerm(node) && !legible.some((line) => /^[✓✗?…] \S|^term |^x[= ]/.test(labelOf(line)));
  });

/** Texts under 12 px. Names in crowded places, subscripts and the legend's copy of a letter may be smaller. */
const tooSmall = () =>
  shownParts('.app :not(.is-small, .epoch, .dot, sub, title)').filter(
    (element) =>
      [...element.childNodes].some((node) => node instanceof Text && node.data.trim()) &&
      Number.parseFloat(getComputedStyle(element).fontSize) < 12,
  );

/** @param {boolean} needsMeaning */
const layoutFaults = (needsMeaning) => [
  ...struckThrough().map((label) => `a wall runs through “${labelOf(label)}”`),
  ...outOfReach().map((control) => `“${labelOf(control)}” is covered or outside the window`),
  ...tooSmall().map((text) => `“${labelOf(text)}” is too small`),
  ...(needsMeaning ? withoutMeaning() : []).map((node) => `${node.getAttribute('data-grip')} shows no state`),
];

Object.assign(window, { layoutFaults });
