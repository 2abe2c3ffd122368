// Reports where the pointer hovers on a ring's band, as a fraction of a full turn clockwise from the top.

import { lineTo } from './line.js';

const hoverDelay = 120; // milliseconds; ignores a pointer that is only passing over

export function watch(bands, receiver, center) {
  let [hoverTimer, lastReported] = [0, null];
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const report = turn => {
    if (turn !== lastReported) invoke('PointAt', turn);
    lastReported = turn;
  };
  const onPoint = event => {
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(bands.getScreenCTM().inverse());
    clearTimeout(hoverTimer);
    hoverTimer = setTimeout(report, hoverDelay, (Math.atan2(x - center, center - y) / (2 * Math.PI) + 1) % 1);
  };
  const onLeave = () => {
    clearTimeout(hoverTimer);
    lastReported = null; // the component may show something else until the pointer returns
  };
  const listeners = { pointerover: onPoint, pointermove: onPoint, pointerleave: onLeave };
  for (const [name, handler] of Object.entries(listeners)) bands.addEventListener(name, handler); // discarded with the element
  return {
    stop: () => {
      disconnect();
      clearTimeout(hoverTimer);
    },
  };
}
