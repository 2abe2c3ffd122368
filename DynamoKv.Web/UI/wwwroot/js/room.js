// Computes the height available to a diagram in its pane.
const gap = 8;

// Stores the available height in the diagram's --room property and passes it to onChange.
// On a stage, the style sheet sets the diagram's height.
export function watchRoom(diagram, onChange = () => {}) {
  const isOnStage = diagram.closest('.view-on-stage') !== null;
  const pane = diagram.closest('.pane-body');
  let lastHeight;
  const observer = new ResizeObserver(() => {
    const height = isOnStage ? diagram.clientHeight
      : Math.round(pane.getBoundingClientRect().bottom - diagram.getBoundingClientRect().top - pane.scrollTop - gap);
    if (height === lastHeight) return;
    lastHeight = height;
    if (!isOnStage) diagram.style.setProperty('--room', `${height}px`);
    onChange(height);
  });
  // Content that grows above the diagram moves it.
  for (const element of isOnStage ? [diagram] : pane ? [pane, diagram.parentElement] : []) observer.observe(element);
  return { end: () => observer.disconnect() };
}
