// Keys that act on the whole page, and the focus.

// Keys are ignored where they mean something else: in fields, and Space on whatever it would press.
const fields = 'input, select, textarea, [contenteditable]';

// A box with the focus that is wider than it shows is moved by its own arrows.
const isMoved = element => element !== document.body && element.scrollWidth > element.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(element).overflowX);

function isTaken(event) {
  if (event.key === 'Escape') return false; // closes the help, wherever the focus is
  if (event.ctrlKey || event.altKey || event.metaKey) return true;
  if (event.key.length === 1 && event.key !== ' ' && document.documentElement.dataset.letters === 'off') return true; // switched off in the settings
  const target = event.target instanceof Element ? event.target : document.body;
  if (target.closest(`${fields}, [role="dialog"]`)) return true;
  if (/^(Arrow|Home|End)/.test(event.key) && !event.shiftKey && isMoved(target)) return true;
  return event.key === ' ' && target.closest('button, a, [role="button"], summary') !== null;
}

let listening = 0; // a page that was left may stop after the next one has begun

// Keys: the table of keys of the page, in the names of browsers.
export function listen(receiver, keys) {
  const handled = new Set(keys);
  const onKey = event => {
    const name = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    const digit = /^Digit([1-9])$/.exec(event.code)?.[1]; // with Shift each keyboard has other signs there, some of them keys of the table
    const key = !event.shiftKey || handled.has(name) && !name.startsWith('Arrow') ? name : `Shift+${digit ?? name}`;
    if (!handled.has(key) || isTaken(event)) return;
    if (key === 'Escape' && event.target instanceof Element && event.target.closest('.exports')?.querySelector('[aria-expanded="true"]')) return; // it closes the menu
    if (key === 'Escape' && event.target instanceof Element && event.target.matches(fields) && !event.target.closest('[role="dialog"]')) {
      event.target.blur(); // out of the field, so that keys act on the page again
      return;
    }
    if (key !== 'Escape') event.preventDefault(); // a browser's own use of Escape stays
    receiver.invokeMethodAsync('OnKeyAsync', key);
  };
  document.addEventListener('keydown', onKey);
  listening++;
  document.documentElement.dataset.keys = 'heard'; // who drives the page by keys can tell from when on
  return {
    stop: () => {
      document.removeEventListener('keydown', onKey);
      if (--listening === 0) delete document.documentElement.dataset.keys;
    },
  };
}

export function focusOn(id) {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'nearest' });
  element?.focus();
  return element !== null; // whether it is there
}

// Something new begins: whoever has moved down the page sees it from its top again.
export function beginAt(id) {
  scrollTo(0, 0);
  return focusOn(id);
}

// What the mark stands in.
export function reveal(mark) {
  mark?.parentElement?.scrollIntoView({ block: 'nearest' });
}

// On a phone what happens can be far from what tells of it.
export function showPicture(id) {
  const element = document.getElementById(id);
  const top = element?.getBoundingClientRect().top ?? 0;
  const isFar = top < 0 || top > innerHeight / 2;
  if (isFar) element.scrollIntoView({ block: 'start' });
  return isFar;
}

export function bring(id) {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'nearest' });
  return element !== null;
}
