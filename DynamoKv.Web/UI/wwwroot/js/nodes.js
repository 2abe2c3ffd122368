// Handles the gestures on the ring picture: dragging a line to partition the nodes, and focus in the node menu.

import { lineTo } from './line.js';

const minDragFraction = 0.12; // of the picture's width; a shorter drag is probably a slipped click

export function watch(surface, receiver) {
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const listeners = new AbortController();
  const listen = (target, name, handler) => target.addEventListener(name, handler, { signal: listeners.signal });
  watchDrags(surface, listen, invoke);
  const focusMenu = watchMenu(surface, listen, invoke);
  surface.dataset.gestures = 'heard'; // signals to tests that gestures are active
  return {
    focusMenu,
    stop: () => {
      disconnect();
      listeners.abort();
    },
  };
}

function watchDrags(surface, listen, invoke) {
  let start, line;
  const locate = event => {
    const box = surface.getBoundingClientRect();
    return [(event.clientX - box.x) / box.width, (event.clientY - box.y) / box.height];
  };
  const rise = y => (y - start[1]) * surface.clientHeight / surface.clientWidth;
  const distanceTo = ([x, y]) => Math.hypot(x - start[0], rise(y));
  const cancel = () => {
    line?.remove();
    start = line = undefined;
  };
  listen(surface, 'pointerdown', event => {
    const canStart = event.isPrimary && event.button === 0 && surface.classList.contains('can-partition') && !event.target.closest('.node, .key-dot, .node-menu');
    cancel();
    if (canStart) start = locate(event);
  });
  listen(document, 'pointermove', event => {
    if (!start) return;
    const at = locate(event);
    line ??= surface.appendChild(Object.assign(document.createElement('div'), { className: 'drag-line' }));
    const angle = Math.atan2(rise(at[1]), at[0] - start[0]);
    Object.assign(line.style, { left: `${start[0] * 100}%`, top: `${start[1] * 100}%`, width: `${distanceTo(at) * 100}%`, rotate: `${angle}rad` });
  });
  listen(document, 'pointerup', event => {
    if (start && distanceTo(locate(event)) >= minDragFraction) invoke('SplitAsync', ...start, ...locate(event));
    cancel();
  });
  listen(document, 'pointercancel', cancel);
  listen(document, 'keydown', event => { if (event.key === 'Escape') cancel(); });
}

// Returns a function that places a new menu and moves the focus into it.
function watchMenu(surface, listen, invoke) {
  let opener = document.activeElement?.closest('.node');
  let usesKeyboard = opener?.matches(':focus-visible'); // the user may have pressed Enter before this script started
  const findMenu = () => surface.querySelector('.node-menu');
  const findItems = () => [...findMenu()?.querySelectorAll('button:enabled, input') ?? []];
  const closeUnlessInside = event => { if (findMenu() && !event.target.closest?.('.node-menu, .node')) invoke('CloseMenu'); };
  listen(document, 'pointerdown', event => { usesKeyboard = false; closeUnlessInside(event); });
  listen(document, 'focusin', event => { if (usesKeyboard) closeUnlessInside(event); });
  listen(surface, 'focusin', event => { opener = event.target.closest('.node') ?? opener; });
  // An action removes the menu, which would leave the focus nowhere.
  listen(surface, 'click', event => { if (event.target.closest('.node-menu button')) opener?.focus({ preventScroll: true }); });
  listen(surface, 'keydown', event => {
    usesKeyboard = true;
    const items = findItems();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (items.length === 0 || (!step && event.key !== 'Escape')) return;
    event.preventDefault();
    event.stopPropagation(); // these keys are also shortcuts of the page
    if (step) items.at((items.indexOf(document.activeElement) + step) % items.length).focus();
    else {
      opener?.focus({ preventScroll: true });
      invoke('CloseMenu');
    }
  });
  // After a click, the focus stays on the node, so that the page's shortcuts for the selected node keep working.
  return () => {
    keepInView(findMenu());
    if (usesKeyboard && surface.contains(document.activeElement)) findItems()[0]?.focus({ preventScroll: true });
  };
}

// Shifts the menu into the window, and into every ancestor that would clip it.
function keepInView(menu) {
  if (!menu) return;
  const margin = 4;
  const frames = [new DOMRect(0, 0, document.documentElement.clientWidth, innerHeight)];
  for (let parent = menu.parentElement; parent !== document.body; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow !== 'visible') frames.push(parent.getBoundingClientRect());
  }
  menu.style.transform = '';
  const box = menu.getBoundingClientRect();
  const shift = (start, end) => {
    const least = Math.max(...frames.map(frame => frame[start])) + margin - box[start];
    const most = Math.min(...frames.map(frame => frame[end])) - margin - box[end];
    return Math.max(least, Math.min(0, most)) / (menu.currentCSSZoom ?? 1);
  };
  menu.style.transform = `translate(${shift('left', 'right')}px, ${shift('top', 'bottom')}px)`;
}
