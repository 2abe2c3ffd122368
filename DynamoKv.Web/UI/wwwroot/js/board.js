// Handles pan, zoom and drag on a diagram board. Pan and zoom stay in the browser; the server receives size changes and drags.

import { lineTo } from './line.js';
import { watchRoom } from './room.js';

const [minZoom, maxZoom] = [0.25, 4];
const minReadableZoom = 0.8; // minimum initial zoom; a diagram that is still too tall is aligned to the bottom
const draggableSelector = '.diagram-node:not(.locked)';

export function watch(host, receiver, throttleInterval) {
  const [diagram, pane] = [host.querySelector('.board-picture'), host.querySelector('.board-pane')];
  const pointers = new Map();
  let view = { x: 0, y: 0, zoom: 1 };
  let [frame, pinchDistance, pan, dragged, wasDragged, isViewAdjusted] = [0, 0, null, null, false, false];
  let size = { width: 0, height: 0 }; // in SVG units, because the projector view zooms the page

  function render() {
    frame = 0;
    pane.setAttribute('transform', `translate(${view.x} ${view.y}) scale(${view.zoom})`);
  }
  function setView(next) {
    view = next;
    frame ||= requestAnimationFrame(render);
  }
  function zoomAt(clientX, clientY, factor) {
    const box = diagram.getBoundingClientRect();
    const [x, y] = [clientX - box.left, clientY - box.top];
    const zoom = Math.min(maxZoom, Math.max(minZoom, view.zoom * factor));
    isViewAdjusted = true;
    setView({ x: x - (x - view.x) * zoom / view.zoom, y: y - (y - view.y) * zoom / view.zoom, zoom });
  }
  function fit(zoomFloor = minZoom) {
    const { width, height } = size;
    const bounds = host.dataset.width ? { x: 0, y: 0, width: Number(host.dataset.width), height: Number(host.dataset.height) } : pane.getBBox();
    const zoom = 'fills' in host.dataset ? Math.min(Math.round(width) / bounds.width, Math.round(height) / bounds.height)
      : Math.max(zoomFloor, Math.min(1, width / bounds.width, height / bounds.height));
    const spareHeight = height - bounds.height * zoom;
    setView({ x: (width - bounds.width * zoom) / 2 - bounds.x * zoom, y: Math.min(spareHeight, spareHeight / 2) - bounds.y * zoom, zoom });
  }
  // Refits the diagram when its size changes, until the user pans or zooms.
  function autoFit() {
    if (host.dataset.width && size.width && !isViewAdjusted) fit(minReadableZoom);
  }

  // A dragged node follows the pointer immediately, wherever the server last rendered it. The server updates the node's links.
  function getPosition(element) {
    const { e: x, f: y } = element.transform.baseVal[0].matrix;
    return { x, y };
  }
  function followPointer() {
    if (!dragged) return;
    const position = getPosition(dragged.element);
    dragged.element.style.translate = `${dragged.x - position.x}px ${dragged.y - position.y}px`;
    requestAnimationFrame(followPointer);
  }
  const { say: invoke, end: disconnect } = lineTo(receiver);
  async function reportDrag() {
    const node = dragged;
    if (!node || node.timer || node.isTelling) return;
    const delay = node.told + throttleInterval - performance.now();
    if (delay > 0) {
      node.timer = setTimeout(() => { node.timer = 0; reportDrag(); }, delay);
      return;
    }
    Object.assign(node, { isTelling: true, isNew: false, told: performance.now() });
    await invoke('Drag', node.id, node.x, node.y);
    node.isTelling = false;
    if (node.isNew) reportDrag();
  }
  async function drop() {
    const node = dragged;
    clearTimeout(node.timer);
    node.timer = -1; // blocks further Drag calls for this node
    host.classList.remove('is-held');
    try {
      await invoke('Drop', node.id, node.x, node.y);
    } finally {
      dragged = null;
      node.element.style.translate = '';
    }
  }

  const getPinchDistance = () => { const [a, b] = [...pointers.values()]; return Math.hypot(a.x - b.x, a.y - b.y); };
  function onDown(event) {
    wasDragged = false;
    if (event.button > 0 || dragged || event.target.closest('.board-tools')) return;
    pointers.set(event.pointerId, { x: event.clientX, y: event.clientY });
    const start = { x: event.clientX, y: event.clientY, element: event.target.closest(draggableSelector) };
    pan = pointers.size === 1 ? { ...start, view } : null;
    pinchDistance = pointers.size === 2 ? getPinchDistance() : 0;
    window.addEventListener('pointermove', onMove);
  }
  function onMove(event) {
    const pointer = pointers.get(event.pointerId);
    if (!pointer) return;
    [pointer.x, pointer.y] = [event.clientX, event.clientY];
    if (pinchDistance) {
      const distance = getPinchDistance(), [a, b] = [...pointers.values()];
      zoomAt((a.x + b.x) / 2, (a.y + b.y) / 2, distance / pinchDistance);
      pinchDistance = distance;
      return;
    }
    const [dx, dy] = pan ? [event.clientX - pan.x, event.clientY - pan.y] : [0, 0];
    if (!pan || (!wasDragged && Math.hypot(dx, dy) < 4)) return;
    if (pan.element && !wasDragged) {
      dragged = { element: pan.element, id: pan.element.dataset.nodeId, from: getPosition(pan.element), told: 0 };
      host.classList.add('is-held');
      requestAnimationFrame(followPointer);
    }
    wasDragged = true;
    if (dragged) {
      [dragged.x, dragged.y] = [dragged.from.x + dx / view.zoom, dragged.from.y + dy / view.zoom];
      dragged.isNew = true;
      reportDrag();
    } else if (!pan.element) {
      isViewAdjusted = true;
      setView({ ...pan.view, x: pan.view.x + dx, y: pan.view.y + dy });
    }
  }
  function onUp(event) {
    if (!pointers.delete(event.pointerId)) return;
    [pinchDistance, pan] = [0, null];
    if (dragged) drop();
    if (!pointers.size) window.removeEventListener('pointermove', onMove);
  }

  function onClick(event) {
    const zoom = event.target.closest('[data-zoom]')?.dataset.zoom;
    const box = diagram.getBoundingClientRect();
    if (zoom === 'fit') {
      isViewAdjusted = false;
      fit();
    } else if (zoom) zoomAt(box.left + box.width / 2, box.top + box.height / 2, zoom === 'in' ? 1.25 : 0.8);
    if (wasDragged) event.stopPropagation(); // a drag must not select the node
    wasDragged = false;
  }
  function onWheel(event) {
    if (!event.ctrlKey) return; // let the page scroll
    event.preventDefault();
    zoomAt(event.clientX, event.clientY, Math.exp(-event.deltaY / 300));
  }
  // Pans the board so that the element with keyboard focus is visible.
  function onFocus(event) {
    if (pointers.size || !diagram.contains(event.target)) return;
    const [box, targetBox] = [diagram.getBoundingClientRect(), event.target.getBoundingClientRect()];
    const getPanOffset = (low, high, from, to) => low < from ? from - low + 8 : high > to ? to - high - 8 : 0;
    const [dx, dy] = [getPanOffset(targetBox.left, targetBox.right, box.left, box.right), getPanOffset(targetBox.top, targetBox.bottom, box.top, box.bottom)];
    if (dx || dy) setView({ ...view, x: view.x + dx, y: view.y + dy });
  }
  // Without this filter, the diagram library's listeners would send a message for every element that the pointer crosses.
  const suppressEvent = event => { if (event.target !== host && host.contains(event.target)) event.stopPropagation(); };

  const resizeObserver = new ResizeObserver(async ([entry]) => {
    const { width, height } = size = entry.contentRect;
    autoFit();
    if (!width || !height) return;
    await invoke('Resize', Math.round(width), Math.round(height));
    host.dataset.ready = ''; // the layout is complete, so nodes can be dragged
    // Records the size that the drawn layout is for. The call for an earlier size can return after that for a later one.
    requestAnimationFrame(() => { if (width === size.width && height === size.height) host.dataset.size = `${width}x${height}`; });
  });
  const heightWatcher = watchRoom(diagram);
  resizeObserver.observe(diagram);
  const contentSizeObserver = new MutationObserver(autoFit);
  contentSizeObserver.observe(host, { attributes: true, attributeFilter: ['data-width', 'data-height'] });
  host.addEventListener('pointerdown', onDown, true);
  host.addEventListener('click', onClick, true);
  host.addEventListener('focusin', onFocus);
  diagram.addEventListener('wheel', onWheel, { passive: false });
  for (const name of ['pointerdown', 'pointerup']) diagram.addEventListener(name, suppressEvent);
  for (const name of ['mouseenter', 'mouseleave']) window.addEventListener(name, suppressEvent, true);
  for (const name of ['pointerup', 'pointercancel']) window.addEventListener(name, onUp, true);
  return {
    stop: () => {
      disconnect();
      resizeObserver.disconnect();
      heightWatcher.end();
      contentSizeObserver.disconnect();
      window.removeEventListener('pointermove', onMove);
      for (const name of ['mouseenter', 'mouseleave']) window.removeEventListener(name, suppressEvent, true);
      for (const name of ['pointerup', 'pointercancel']) window.removeEventListener(name, onUp, true);
    },
  };
}
