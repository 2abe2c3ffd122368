// Closes a menu when the keyboard moves the focus out of it. An open menu follows a backdrop, whose click closes it.

const backdropSelector = '.exports-behind, .places-behind';

// A menu stays open beneath its own dialog or list of options, which returns the focus to it.
const overlaySelector = 'dialog, .mud-dialog-container, .mud-popover';

let lastKey = null; // null if the user last used a pointer, whose click closes the menu

function closeMenusWithout(element) {
  for (const backdrop of document.querySelectorAll(backdropSelector)) {
    if (!backdrop.nextElementSibling?.contains(element)) backdrop.click();
  }
}

addEventListener('pointerdown', () => { lastKey = null; }, true);
addEventListener('keydown', event => { lastKey = event.key; }, true);
addEventListener('keyup', () => { lastKey &&= 'released'; }, true);
addEventListener('focusin', ({ target }) => {
  if (lastKey !== null && !target.closest?.(overlaySelector)) closeMenusWithout(target);
});

// From the page's first or last control, Tab moves the focus to the browser's own controls.
addEventListener('focusout', event => {
  if (lastKey === 'Tab' && event.relatedTarget === null) closeMenusWithout(null);
});
