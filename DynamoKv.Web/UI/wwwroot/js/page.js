// Handles page-wide keyboard shortcuts, focus and scrolling.

// Shortcuts are ignored in form fields, and Space is ignored on controls that it activates.
const fieldSelector = 'input, select, textarea, [contenteditable], [role="combobox"]';

// A focused element that scrolls horizontally needs the arrow keys for scrolling.
const scrollsHorizontally = element => element !== document.body && element.scrollWidth > element.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(element).overflowX);

function shouldIgnore(event) {
  if (event.key === 'Escape') return false; // closes the help dialog regardless of focus
  if (event.ctrlKey || event.altKey || event.metaKey) return true;
  if (event.key.length === 1 && event.key !== ' ' && document.documentElement.dataset.letters === 'off') return true; // disabled in the settings
  const target = event.target instanceof Element ? event.target : document.body;
  if (target.closest(`${fieldSelector}, [role="dialog"]`)) return true;
  if (/^(Arrow|Home|End)/.test(event.key) && !event.shiftKey && scrollsHorizontally(target)) return true;
  return event.key === ' ' && target.closest('button, a, [role="button"], summary') !== null;
}

let listenerCount = 0; // a count, because the previous page may stop listening after the next page starts

// keys lists the page's shortcuts as KeyboardEvent.key names, with an optional "Shift+" prefix.
export function listen(receiver, keys) {
  const shortcuts = new Set(keys);
  const onKey = event => {
    const name = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    const digit = /^Digit([1-9])$/.exec(event.code)?.[1]; // Shift+digit produces layout-specific symbols, some of which are shortcuts
    const key = !event.shiftKey || shortcuts.has(name) && !name.startsWith('Arrow') ? name : `Shift+${digit ?? name}`;
    if (!shortcuts.has(key) || shouldIgnore(event)) return;
    if (key === 'Escape' && event.target instanceof Element && event.target.closest('.exports')?.querySelector('[aria-expanded="true"]')) return; // Escape closes the menu
    if (key === 'Escape' && event.target instanceof Element && event.target.matches(fieldSelector) && !event.target.closest('[role="dialog"]')) {
      event.target.blur(); // leave the field so that shortcuts work again
      return;
    }
    if (key !== 'Escape') event.preventDefault(); // keep the browser's default action for Escape
    receiver.invokeMethodAsync('OnKeyAsync', key);
  };
  document.addEventListener('keydown', onKey);
  listenerCount++;
  document.documentElement.dataset.keys = 'heard'; // signals to other scripts and tests that shortcuts are active
  return {
    stop: () => {
      document.removeEventListener('keydown', onKey);
      if (--listenerCount === 0) delete document.documentElement.dataset.keys;
    },
  };
}

export function focusOn(id) {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'nearest' });
  element?.focus();
  return element !== null;
}

// The server delays a render while the browser is behind, so this call can arrive before the element does.
// The wait ends early if the user moves the focus.
export function focusWhenRendered(id) {
  if (focusOn(id)) return true;
  const observer = new MutationObserver(() => {
    if (focusOn(id)) observer.disconnect();
  });
  observer.observe(document.body, { childList: true, subtree: true });
  addEventListener('focusin', () => observer.disconnect(), { once: true });
  return true;
}

// Scrolls to the top of the page and focuses the element, so that the user sees new content from its start.
export function beginAt(id) {
  scrollTo(0, 0);
  return focusOn(id);
}

// Scrolls the marker's parent element into view.
export function reveal(marker) {
  marker?.parentElement?.scrollIntoView({ block: 'nearest' });
}

export function bring(id) {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'nearest' });
  return element !== null;
}
