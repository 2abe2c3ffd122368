// Canvas drawing functions for messages: value labels, symbols, trails and the crosses that mark lost messages.

export const slipHeight = 20;

export function pointOn({ from, bend, to }, progress) {
  const remaining = 1 - progress;
  return [0, 1].map(axis => remaining * remaining * from[axis] + 2 * remaining * progress * bend[axis] + progress * progress * to[axis]);
}

export function trail(context, path, progress, isHighlighted) {
  context.globalAlpha = isHighlighted ? 1 : 0.35;
  context.lineWidth = isHighlighted ? 2.5 : 1.5;
  context.beginPath();
  context.moveTo(...path.from);
  for (let step = 1; step <= 12; step++) context.lineTo(...pointOn(path, progress * step / 12));
  context.stroke();
  context.globalAlpha = 1;
}

// Draws the rest of a path as a dashed arrow, so that a stopped picture shows where a message is going.
export function heading(context, path, progress) {
  const [x, y] = path.to;
  const angle = Math.atan2(y - path.bend[1], x - path.bend[0]);
  context.globalAlpha = 0.6;
  context.lineWidth = 2;
  context.setLineDash([4, 4]);
  context.beginPath();
  for (let step = 0; step <= 12; step++) context.lineTo(...pointOn(path, progress + (1 - progress) * step / 12));
  context.stroke();
  context.setLineDash([]);
  context.beginPath();
  context.moveTo(x, y);
  for (const side of [-0.45, 0.45]) context.lineTo(x - 11 * Math.cos(angle + side), y - 11 * Math.sin(angle + side));
  context.fill();
  context.globalAlpha = 1;
}

export function clear(context, boxes) {
  context.globalCompositeOperation = 'destination-out';
  for (const { at: [x, y], width, height } of boxes) context.fillRect(x - width / 2, y - height / 2, width, height);
  context.globalCompositeOperation = 'source-over';
}

export function dot(context, [x, y], radius, alpha) {
  context.globalAlpha = alpha;
  context.beginPath();
  context.arc(x, y, radius, 0, Math.PI * 2);
  context.fill();
  context.globalAlpha = 1;
}

export function slipFont(scale, style) {
  return `600 ${13 * scale}px ${style.fontFamily}`;
}

// Draws an in-flight value in the same style as the value label on a node.
export function slip(context, [x, y], scale, width, text, style) {
  const textColor = style.getPropertyValue('--on-slip');
  context.font = slipFont(scale, style);
  const height = slipHeight * scale;
  context.fillStyle = style.getPropertyValue('--slip');
  context.strokeStyle = textColor;
  context.lineWidth = 1.5;
  context.beginPath();
  context.roundRect(x - width / 2, y - height / 2, width, height, 4);
  context.fill();
  context.stroke();
  drawCenteredText(context, [x, y], text, textColor);
}

// Draws a round symbol, such as the one for a request or an acknowledgement.
export function sign(context, [x, y], scale, text, textColor, backgroundColor) {
  context.font = `600 ${13 * scale}px sans-serif`;
  context.fillStyle = backgroundColor;
  context.lineWidth = 1.5;
  context.beginPath();
  context.arc(x, y, slipHeight / 2 * scale, 0, Math.PI * 2);
  context.fill();
  context.stroke();
  drawCenteredText(context, [x, y], text, textColor);
}

function drawCenteredText(context, [x, y], text, color) {
  context.fillStyle = color;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.fillText(text, x, y + 1);
}

export function cross(context, [x, y]) {
  context.lineWidth = 4;
  context.beginPath();
  context.moveTo(x - 9, y - 9);
  context.lineTo(x + 9, y + 9);
  context.moveTo(x + 9, y - 9);
  context.lineTo(x - 9, y + 9);
  context.stroke();
}
