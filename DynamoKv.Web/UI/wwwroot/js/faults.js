// Moves and resizes the fault bars of an experiment, by pointer or keyboard. Positions snap to the steps of the axis.
import { lineTo } from './line.js';

export function watch(track, receiver) {
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const abort = new AbortController();
  const listen = (type, listener, capture = false) => track?.addEventListener(type, listener, { signal: abort.signal, capture });
  const observer = new ResizeObserver(([{ contentRect }]) => invoke('Resize', Math.round(contentRect.width)));
  let drag = null;
  let hasDragged = false;

  function shift(bar, start, end) {
    bar.style.setProperty('--shift-from', start / track.dataset.steps);
    bar.style.setProperty('--shift-until', end / track.dataset.steps);
  }

  listen('pointerdown', event => {
    const bar = event.target.closest('.fault-bar.is-movable');
    hasDragged = false;
    if (!bar || event.button !== 0) return;
    // The bar of a join or leave shows a measured time, but only its planned time limits the move.
    const [from, until] = ['--from', '--until']
      .map(name => (bar.dataset.planned ?? bar.style.getPropertyValue(name)) * track.dataset.steps);
    drag = { bar, from, until, edge: event.target.dataset.edge, x: event.clientX, start: 0, end: 0 };
    event.target.setPointerCapture(event.pointerId);
  });
  listen('pointermove', event => {
    if (!drag || (!hasDragged && Math.abs(event.clientX - drag.x) < 4)) return;
    const { from, until, edge } = drag;
    const steps = Number(track.dataset.steps);
    const least = edge === 'end' ? from - until + 1 : -from;
    const most = edge === 'start' ? until - from - 1 : steps - Math.max(until, from + 1);
    const moved = Math.round((event.clientX - drag.x) / track.clientWidth * steps);
    const by = Math.max(Math.ceil(least - 0.01), Math.min(Math.floor(most + 0.01), moved));
    [drag.start, drag.end, hasDragged] = [edge === 'end' ? 0 : by, edge === 'start' ? 0 : by, true];
    shift(drag.bar, drag.start, drag.end);
  });
  listen('lostpointercapture', async () => {
    if (!drag) return;
    const { bar, start, end } = drag;
    drag = null;
    if (start !== 0 || end !== 0) await invoke('Move', bar.dataset.fault, start, end);
    shift(bar, 0, 0);
  });
  listen('click', event => { // the click that ends a drag must not open the form
    if (hasDragged && event.detail > 0) event.stopPropagation();
    hasDragged = false;
  }, true);
  listen('keydown', event => {
    const bar = event.target.closest('.fault-bar.is-movable');
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!bar || !by || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (!event.shiftKey || bar.querySelector('.fault-handle')) invoke('Move', bar.dataset.fault, event.shiftKey ? 0 : by, by);
  });
  if (track) observer.observe(track);

  return {
    focus: id => {
      const bar = [...track.querySelectorAll('.fault-bar')].find(one => one.dataset.fault === id);
      (bar ?? track.querySelector(':scope > .exports')).querySelector('button').focus();
    },
    stop: () => {
      disconnect();
      abort.abort();
      observer.disconnect();
    },
  };
}
