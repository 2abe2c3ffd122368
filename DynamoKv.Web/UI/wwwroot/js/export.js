// Exports a view's diagrams as SVG or PNG and its tables as CSV, and copies an image or a link to the clipboard.

import { toSharedLink, withRecipe } from './address.js';

const inlinedProperties = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'opacity', 'display', 'visibility',
  'font-family', 'font-size', 'font-weight', 'text-anchor', 'text-decoration', 'paint-order', 'vector-effect', 'stroke-linejoin', 'rx', 'text-rendering'];

function save(blob, name) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

export function saveText(name, text) {
  const type = { csv: 'text/csv', html: 'text/html' }[name.split('.').pop()] ?? 'text/yaml';
  save(new Blob([text], { type }), name);
}

// Clones an SVG and inlines its computed styles, so that the clone renders without the style sheet.
function cloneWithInlineStyles(svg) {
  const copy = svg.cloneNode(true);
  const originals = [svg, ...svg.querySelectorAll('*')];
  const clones = [copy, ...copy.querySelectorAll('*')];
  originals.forEach((element, index) => {
    const style = getComputedStyle(element);
    clones[index].setAttribute('style', inlinedProperties.map(name => `${name}:${style.getPropertyValue(name)}`).join(';'));
  });
  const board = svg.closest('.board'); // export the whole board, regardless of pan and zoom
  const { width, height } = board?.dataset.width ? { width: Number(board.dataset.width), height: Number(board.dataset.height) } : svg.getBoundingClientRect();
  if (board) copy.querySelector('.board-pane').removeAttribute('transform');
  copy.setAttribute('width', Math.round(width));
  copy.setAttribute('height', Math.round(height));
  return { copy, width, height };
}

// An exported picture cannot load the page's font, so it carries a copy. If the download fails, the picture uses a system font.
async function createFontStyle() {
  const style = document.createElementNS('http://www.w3.org/2000/svg', 'style');
  const response = await fetch(new URL('../fonts/inter-latin-wght-normal.woff2', import.meta.url)).catch(() => null);
  if (response?.ok) {
    const data = btoa(Array.from(new Uint8Array(await response.arrayBuffer()), byte => String.fromCharCode(byte)).join(''));
    style.textContent = `@font-face{font-family:Inter;font-weight:100 900;src:url(data:font/woff2;base64,${data})}`;
  }
  return style;
}

// Stacks the diagrams vertically in a single SVG.
async function stackVertically(svgs) {
  const diagrams = svgs.map(cloneWithInlineStyles);
  const combined = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const width = Math.max(...diagrams.map(diagram => diagram.width));
  const height = diagrams.reduce((sum, diagram) => sum + diagram.height, 0);
  combined.setAttribute('width', Math.round(width));
  combined.setAttribute('height', Math.round(height));
  const background = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
  background.setAttribute('width', '100%');
  background.setAttribute('height', '100%');
  background.setAttribute('style', `fill:${getComputedStyle(svgs[0]).getPropertyValue('--stage')}`);
  combined.append(background);
  let top = 0;
  for (const diagram of diagrams) {
    diagram.copy.setAttribute('y', Math.round(top));
    combined.append(diagram.copy);
    top += diagram.height;
  }
  combined.prepend(await createFontStyle());
  return { text: new XMLSerializer().serializeToString(combined), width, height };
}

// Formats a cell as the server does (Csv.cs): numbers have no thousands separators, and text is escaped to prevent formula injection.
export function cellOf(text) {
  const isNumber = /^[-\u2212]?\d{1,3}(,\d{3})*(\.\d+)?$|^[-\u2212]?\d+(\.\d+)?$/.test(text);
  if (isNumber) return text.replaceAll(',', '').replace('\u2212', '-');
  const escaped = /^[=+@\-\t\r]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(escaped) ? `"${escaped.replaceAll('"', '""')}"` : escaped;
}

function formatCsv(table) {
  return [...table.rows].map(row => [...row.cells].map(cell => cellOf((cell.dataset.csv ?? cell.innerText).trim())).join(',')).join('\r\n');
}

async function loadImage(diagram) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(diagram.text)}`;
  await image.decode();
  return image;
}

const minPngWidth = 1600; // pixels, enough for a slide

async function savePng(diagram, name) {
  const image = await loadImage(diagram);
  const canvas = document.createElement('canvas');
  const scale = Math.max(2, minPngWidth / diagram.width);
  [canvas.width, canvas.height] = [Math.round(diagram.width * scale), Math.round(diagram.height * scale)];
  canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
  canvas.toBlob(blob => save(blob, name));
}

export async function savePicture(svgs, format, name) {
  const diagram = await stackVertically(svgs);
  const fileName = name.endsWith(`.${format}`) ? name : `${name}.${format}`;
  if (format === 'png') await savePng(diagram, fileName);
  else save(new Blob([diagram.text], { type: 'image/svg+xml' }), fileName);
}

// Skips small and aria-hidden SVGs, which are icons in legends or text.
function findDiagrams(container) {
  return [...(container?.querySelectorAll('svg') ?? [])].filter(svg => svg.ariaHidden !== 'true' && !svg.parentElement.closest('svg') && svg.clientWidth > 100);
}

function wrapText(context, text, width) {
  const lines = [''];
  for (const word of text.split(' ')) {
    const candidate = `${lines.at(-1)} ${word}`.trim();
    if (context.measureText(candidate).width <= width) lines[lines.length - 1] = candidate;
    else lines.push(word);
  }
  return lines;
}

// Copies a captioned image of a diagram for use in a slide or message. Returns true if the image was copied,
// false if the browser denied clipboard access and the image was downloaded instead, or null if there is no diagram.
export async function copyPicture(selector, caption, name) {
  const found = document.querySelector(selector);
  const element = found?.closest('.pane') ?? found;
  const [svg] = findDiagrams(element); // only the first diagram, because several would be too small to read
  if (!svg) return null;
  const diagram = await stackVertically([svg]);
  const title = svg.closest('figure')?.querySelector('figcaption, .chart-title') ?? element.querySelector('.view-now');
  const image = await loadImage(diagram);
  const [width, height, margin] = [1200, 630, 40];
  const canvas = document.createElement('canvas');
  const density = minPngWidth / width;
  [canvas.width, canvas.height] = [minPngWidth, Math.round(height * density)];
  const context = canvas.getContext('2d');
  context.scale(density, density);
  const style = getComputedStyle(document.querySelector('.shell') ?? document.body);
  context.fillStyle = style.getPropertyValue('--ground');
  context.fillRect(0, 0, width, height);
  context.fillStyle = style.getPropertyValue('--text');
  context.font = `32px ${style.fontFamily}`;
  context.textBaseline = 'top';
  let top = margin;
  for (const line of wrapText(context, title?.innerText ?? caption, width - 2 * margin).slice(0, 3)) {
    context.fillText(line, margin, top);
    top += 42;
  }
  top += 16;
  const scale = Math.min((width - 2 * margin) / diagram.width, (height - top - margin / 2) / diagram.height);
  context.drawImage(image, (width - diagram.width * scale) / 2, top, diagram.width * scale, diagram.height * scale);
  const blob = await new Promise(resolve => canvas.toBlob(resolve));
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': blob })]);
    return true;
  } catch {
    save(blob, `${name}.png`);
    return false;
  }
}

// Returns null on success, or the kind of content that the view lacks: 'table' or 'picture'.
export async function exportView(viewId, format, name) {
  const pane = document.getElementById(`view-${viewId}`)?.closest('.pane');
  if (format === 'csv') {
    const tables = [...(pane?.querySelectorAll('table') ?? [])];
    if (tables.length === 0) return 'table';
    save(new Blob(['\uFEFF', tables.map(formatCsv).join('\r\n\r\n')], { type: 'text/csv' }), `${name}.csv`);
    return null;
  }
  const charts = pane?.querySelector('.chart-stack');
  if (charts) { // the titles and legends are not part of the pictures, so the stack paints a sheet that has them
    while (charts.isConnected && !('ready' in charts.dataset)) await new Promise(requestAnimationFrame);
    charts.dispatchEvent(new CustomEvent('export', { detail: [format, name, pane.querySelector('.view-now')?.innerText ?? ''] }));
    return null;
  }
  const svgs = findDiagrams(pane?.querySelector('.pane-body'));
  if (svgs.length === 0) return 'picture';
  await savePicture(svgs, format, name);
  return null;
}

// Copies a link to the view. With recipe parameters, the link works anywhere, even after the run is closed.
// Without them, the link is the current URL.
export function copyLink(parameters, fallbackMessage, closeLabel) {
  return copyText(toSharedLink(parameters === '' ? location.href : withRecipe(location.href, parameters)), fallbackMessage, closeLabel);
}

// Returns true if the text was copied. Browsers have no clipboard over plain HTTP, so the fallback shows the text.
export async function copyText(text, fallbackMessage, closeLabel) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    showSelectedText(text, fallbackMessage, closeLabel);
    return false;
  }
}

// Not prompt(), which shortens a long text, and blocks the page's connection to the server while it is open.
function showSelectedText(text, message, closeLabel) {
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const dialog = create('dialog', { className: 'manual-copy' });
  const close = () => dialog.close();
  const label = create('label', { id: 'manual-copy-label', htmlFor: 'manual-copy-text', textContent: message });
  const field = create('textarea', { id: 'manual-copy-text', value: text, readOnly: true, rows: 5 });
  const button = create('button', { type: 'button', className: 'link-button', textContent: closeLabel, onclick: close });
  dialog.setAttribute('aria-labelledby', label.id);
  dialog.append(label, field, button);
  dialog.addEventListener('keydown', event => event.stopPropagation()); // the page's shortcuts must not act behind the dialog
  dialog.addEventListener('close', () => {
    dialog.remove();
    removeEventListener('popstate', close);
  });
  addEventListener('popstate', close);
  document.querySelector('.manual-copy')?.remove();
  (document.querySelector('.shell') ?? document.body).append(dialog); // the shell has the theme's colors
  dialog.showModal();
  field.select();
}
