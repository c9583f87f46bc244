// @ts-check
// What the page needs of a browser. It adds the newest functions where they are missing, and names what else is.
// app.js imports this module first, because other modules use these functions while they load.

/**
 * @template Item, Key
 * @param {Iterable<Item>} items
 * @param {(item: Item, index: number) => Key} keyOf
 * @returns {Map<Key, Item[]>}
 */
function groupBy(items, keyOf) {
  const groups = new Map();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    if (!groups.has(key)) {
      groups.set(key, []);
    }
    groups.get(key).push(item);
  }
  return groups;
}

// Safari has these since version 17.4.
Map.groupBy ??= groupBy;
Element.prototype.checkVisibility ??= function () {
  return this.getClientRects().length > 0 && getComputedStyle(this).visibility === 'visible';
};

/**
 * refuseOldBrowser replaces the page by an explanation if the browser cannot show it.
 * @returns {boolean} whether it has done so
 */
export function refuseOldBrowser() {
  const isTooOld = !('showPopover' in HTMLElement.prototype && 'toSorted' in Array.prototype &&
    'OffscreenCanvas' in window);
  if (isTooOld) {
    document.documentElement.dataset.mode = 'refused';
    document.body.textContent = 'This browser is too old for this page. Use at least Chrome or Edge 114, Safari 17, ' +
      'or Firefox 125.';
  }
  return isTooOld;
}
