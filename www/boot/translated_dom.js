// Keeps the page current while a browser translates it.
//
// A translator replaces, merges and reorders text nodes. Yew keeps the nodes that it made, so it would update text
// that is no longer shown, and panic when it inserts before such a node. This script records what an element
// contained before someone else changed it, and restores that just before Yew edits the element. The translator then
// sees new text and translates it again. Elements that Yew does not edit stay translated.
//
// Yew edits children only through `insertBefore`, `removeChild` and `nodeValue`, so these three are wrapped.
(() => {
  'use strict';

  const { insertBefore, removeChild } = Node.prototype;
  const nodeValue = /** @type {PropertyDescriptor} */ (Object.getOwnPropertyDescriptor(Node.prototype, 'nodeValue'));

  // ---- Recording a translator's changes ---------------------------------------------------------------------

  /** @type {WeakMap<Node, Node[]>} */
  const originalChildren = new WeakMap();
  /** @type {WeakMap<Node, Node>} */
  const originalParent = new WeakMap();
  /** @type {WeakMap<Node, string | null>} */
  const originalText = new WeakMap();

  const observer = new MutationObserver(recordOriginals);

  /** @param {MutationRecord[]} changes */
  function recordOriginals(changes) {
    /** @type {Map<Node, Node[]>} */
    const rewound = new Map();
    for (const change of [...changes].reverse()) {
      const parent = change.type === 'childList' ? change.target : change.target.parentNode;
      if (!parent || originalChildren.has(parent)) continue;
      rewound.set(parent, childrenBefore(change, rewound.get(parent) ?? [...parent.childNodes]));
    }
    for (const [parent, children] of rewound) {
      originalChildren.set(parent, children);
      for (const child of children) if (!originalParent.has(child)) originalParent.set(child, parent);
    }
    for (const { type, target, oldValue } of changes) {
      if (type === 'characterData' && !originalText.has(target)) originalText.set(target, oldValue);
    }
  }

  /**
   * @param {MutationRecord} change
   * @param {Node[]} after The children after the change.
   */
  function childrenBefore({ addedNodes, removedNodes, previousSibling }, after) {
    const added = new Set(addedNodes);
    const children = after.filter((child) => !added.has(child));
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
    return children;
  }

  // ---- Restoring the original -------------------------------------------------------------------------------

  /**
   * Children that are in place are not moved, because they would lose their focus and scroll position.
   * @param {Node} parent
   */
  function restoreChildren(parent) {
    const children = originalChildren.get(parent);
    if (!children) return;
    originalChildren.delete(parent);
    for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
    children.forEach((child, index) => {
      const occupant = parent.childNodes[index] ?? null;
      if (occupant !== child) insertBefore.call(parent, child, occupant);
      if (originalText.has(child)) nodeValue.set?.call(child, originalText.get(child));
      originalText.delete(child);
      originalParent.delete(child);
    });
  }

  /**
   * Restores an element's children, and its place: an inline element may have been moved along with its sentence.
   * @param {Node | null} element
   */
  function restore(element) {
    if (element) restoreChildren(element);
    for (let node = element; node; node = node.parentNode) {
      const parent = originalParent.get(node);
      if (parent && parent !== node.parentNode) restoreChildren(parent);
    }
  }

  // ---- The page's own edits ---------------------------------------------------------------------------------

  let isEditing = false;

  /**
   * @template Result
   * @param {() => Node | null} findParent Called once all earlier changes are recorded.
   * @param {() => Result} edit
   */
  function editOriginal(findParent, edit) {
    // A custom element builds its content while it is being inserted. That insertion is not a translator's change.
    if (isEditing) return edit();
    recordOriginals(observer.takeRecords());
    isEditing = true;
    try {
      restore(findParent());
      return edit();
    } finally {
      // These changes are the page's own.
      observer.takeRecords();
      isEditing = false;
    }
  }

  // Most translators run in an isolated world and never reach the wrappers. One that shares the page's prototypes is
  // recognised by the <font> that it inserts, which the page never uses, before it removes the text.
  /** @type {Set<Node>} */
  const beingTranslated = new Set();

  /** @type {<Child extends Node>(this: Node, child: Child, next: Node | null) => Child} */
  Node.prototype.insertBefore = function (child, next) {
    const insert = () => insertBefore.call(this, child, next);
    if (child.nodeName === 'FONT') {
      beingTranslated.add(this);
      queueMicrotask(() => beingTranslated.delete(this));
      insert();
    } else {
      editOriginal(() => this, insert);
    }
    return child;
  };

  /** @type {<Child extends Node>(this: Node, child: Child) => Child} */
  Node.prototype.removeChild = function (child) {
    const remove = () => removeChild.call(this, child);
    if (beingTranslated.has(this)) remove();
    else editOriginal(() => this, remove);
    return child;
  };

  Object.defineProperty(Node.prototype, 'nodeValue', {
    /** @this {Node} @param {string | null} text */
    set(text) {
      // The clock looks its text up each time, and may find the <font> that stands in for it.
      const holder = this.nodeName === 'FONT' ? this.parentNode : null;
      const edit = () => nodeValue.set?.call(holder?.firstChild ?? this, text);
      editOriginal(() => originalParent.get(this) ?? this.parentNode, edit);
    },
  });

  const app = /** @type {HTMLElement} */ (document.getElementById('app'));
  observer.observe(app, { subtree: true, childList: true, characterDataOldValue: true });
})();
