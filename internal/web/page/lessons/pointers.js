// @ts-check
// The nodes that the text of a lesson points at. All of them have a ring in the picture. While the mouse or the focus
// is on one pointer, only its nodes do.

/** @typedef {import('../app.js').Page} Page */

/**
 * listenToPointers makes the pointers in the panel of a page work, including those that are added later.
 * @param {Page} page
 * @returns {void}
 */
export function listenToPointers(page) {
  for (const type of ['pointerover', 'pointerout', 'focusin', 'focusout']) {
    page.panel.addEventListener(type, ({ target }) => {
      const pointer = /** @type {Element} */ (target).closest('.pointer');
      if (pointer) {
        showPointers(page, type === 'pointerover' || type === 'focusin' ? [pointer] : undefined);
        page.player.go(page.player.t);
      }
    });
  }
}

/**
 * showPointers decides which nodes have a ring in the next picture.
 * @param {Page} page
 * @param {Element[]} [pointers] by default all in the panel
 * @returns {void}
 */
export function showPointers({ panel, sides }, pointers = [...panel.querySelectorAll('.pointer')]) {
  // A pointer has a list of IDs and ranges, such as "1..4,9".
  const ranges = pointers.flatMap((pointer) => pointer.getAttribute('data-nodes').split(','))
    .map((part) => part.split('..').map(Number));
  const isPointedAt = (/** @type {number} */ id) => ranges.some(([first, last = first]) => first <= id && id <= last);
  for (const { view, recording: { ids } } of sides) {
    view.pointed = [...ids.keys()].filter((node) => isPointedAt(ids[node]));
  }
}
