// Handles the keys of a presentation remote, and divides the text of a slide into pages.
import { lineTo } from './line.js';

const moves = { ArrowRight: 'Next', ArrowDown: 'Next', PageDown: 'Next', ArrowLeft: 'Back', ArrowUp: 'Back', PageUp: 'Back' };
const fieldSelector = 'input:not([type="range"], [type="checkbox"]), select, textarea, [role="combobox"], [role="menu"]';

export function listen(receiver) {
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const listening = new AbortController();
  // A click on a slider or a node also focuses it, but must not take the arrow keys away from the remote.
  let hasTabbed = false;
  const needsArrows = target => target.closest(fieldSelector) || hasTabbed && target.closest('.slide-picture');
  const onKey = event => {
    hasTabbed ||= event.key === 'Tab';
    // A click leaves the focus on its button, which Space would press again.
    const replays = event.key === ' ' && !hasTabbed && event.target instanceof Element && event.target.closest('.slide-foot button');
    if (replays) event.target.blur();
    const move = replays ? 'TogglePlayback' : moves[event.key];
    if (!move || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    if (event.key.startsWith('Arrow') && event.target instanceof Element && needsArrows(event.target)) return;
    event.preventDefault();
    event.stopPropagation(); // in the Lab, the arrow keys step through events
    if (!event.repeat) invoke(move); // a key that is held down must not reveal an answer
  };
  addEventListener('keydown', onKey, { capture: true, signal: listening.signal });
  addEventListener('pointerdown', () => { hasTabbed = false; }, { capture: true, signal: listening.signal });
  document.documentElement.dataset.remote = 'heard'; // signals to tests that the keys are active
  return {
    stop: () => {
      disconnect();
      listening.abort();
      delete document.documentElement.dataset.remote;
    },
  };
}

// The element has one CSS column per page. Its data-page attribute selects the column to show.
export function paginate(pages, receiver) {
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const frame = pages?.parentElement;
  let reported;
  const update = () => {
    if (!pages.isConnected) return;
    const stride = pages.clientWidth + (parseFloat(getComputedStyle(pages).columnGap) || 0);
    const count = Math.max(1, Math.ceil(pages.scrollWidth / stride - 0.01));
    const page = Math.min(Number(pages.dataset.page), count - 1);
    pages.scrollLeft = page * stride;
    frame.dataset.shown = count > 1 ? `${page + 1}/${count}` : '';
    const counted = `${pages.dataset.revision} ${count}`;
    if (counted !== reported) invoke('CountPagesAsync', Number(pages.dataset.revision), count);
    reported = counted;
  };
  const [changes, resizes] = [new MutationObserver(update), new ResizeObserver(update)];
  if (pages) { // the slide may have been removed while this module was loading
    changes.observe(pages, { attributes: true, characterData: true, childList: true, subtree: true });
    resizes.observe(pages);
    document.fonts.ready.then(update);
  }
  return {
    stop: () => {
      disconnect();
      changes.disconnect();
      resizes.disconnect();
    },
  };
}
