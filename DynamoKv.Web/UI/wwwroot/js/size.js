// Reports the size of a picture's surface, so that the server can lay out the picture for it.
import { lineTo } from './line.js';

export function watch(surface, receiver) {
  const { say: invoke, end: disconnect } = lineTo(receiver);
  const observer = new ResizeObserver(([{ contentRect: { width, height } }]) => {
    if (width > 0 && height > 0) invoke('Resize', Math.floor(width), Math.floor(height));
  });
  if (surface) observer.observe(surface); // the picture may have been removed while this module was loading
  return {
    stop: () => {
      disconnect();
      observer.disconnect();
    },
  };
}
