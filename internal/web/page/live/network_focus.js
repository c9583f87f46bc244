// @ts-check
// The Tab order between the menu of the nodes and the card of the selected node. They are in different columns of the
// page, so the order of the document has all other controls between them.

/**
 * insertIntoTabOrder makes Tab lead from a menu through the buttons of a card, and then to the control after the menu.
 * The card also keeps its own place in the order, or the keyboard could not reach what follows it.
 * @param {HTMLElement} menu
 * @param {HTMLElement} card
 * @returns {void}
 */
export function insertIntoTabOrder(menu, card) {
  let cameFromMenu = false;

  menu.addEventListener('keydown', (event) => {
    const [first] = buttonsOf(card);
    cameFromMenu = event.key === 'Tab' && !event.shiftKey && first !== undefined;
    if (cameFromMenu) {
      event.preventDefault();
      first.focus();
    }
  });

  card.addEventListener('keydown', (event) => {
    const exit = buttonsOf(card).at(event.shiftKey ? 0 : -1);
    const leavesCard = event.key === 'Tab' && event.target === exit;
    if (!leavesCard || !cameFromMenu) {
      return;
    }

    cameFromMenu = false;
    menu.focus(); // the browser goes on from there, unless that is prevented
    if (event.shiftKey) {
      event.preventDefault();
    }
  });
}

/**
 * @param {HTMLElement} card
 * @returns {HTMLButtonElement[]} those that can have the focus
 */
function buttonsOf(card) {
  return [...card.querySelectorAll('button')].filter((button) => !button.disabled && button.checkVisibility());
}
