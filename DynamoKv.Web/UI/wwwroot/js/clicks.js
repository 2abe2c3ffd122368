// Makes a double click on a button count once. The second click is dropped even if it lands on another element,
// such as a confirmation that has replaced the button. A stepper opts out with the data-repeatable attribute.

const buttonSelector = 'button, a[href], [role="button"]';
let startedOnButton = false;

addEventListener('click', event => {
  if (event.detail === 1) { // the position in a series of clicks, or 0 for the keyboard
    const button = event.target.closest(buttonSelector);
    startedOnButton = button !== null && !button.hasAttribute('data-repeatable');
  } else if (event.detail > 1 && startedOnButton) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
}, true);
