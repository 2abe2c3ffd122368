// Animates in-flight messages on a canvas over the ring.
// The server sends at most ten frames per second, and this module advances simulated time between frames.

import { arrange } from './labels.js';
import { clear, cross, dot, heading, pointOn, sign, slip, slipFont, slipHeight, trail } from './signs.js';

const lagMilliseconds = 160; // drawing lags slightly so that events between two frames are visible
const crossMilliseconds = 4000; // after this delay, another request clears a lost message's cross; healing a fault always clears it
const highlightMilliseconds = 2500; // how long the user's own request stays highlighted after it completes
const highlightScale = 1.25;
const dimmedAlpha = 0.3;
const maxCrosses = 12;
const maxLabels = 12; // with more messages in flight, each is drawn as a dot
const textHeight = 18;
const pingKind = 6;
const backgroundKind = 9;
const otherKeyLabel = 2;
const minStoppedProgress = 0.3; // messages that have just left a node would hide each other

// Each node position is [x, y, half width, half height], and size is the picture's width.
// undeliveredLabel is the text beside the cross that marks a lost message.
// Spread cards have routes. Each is [sender, receiver, x and y of the start, the bend and the end, labelAt, wallAt].
export function start(canvas, nodePositions, size, undeliveredLabel, routes = []) {
  const motion = new Motion(canvas, nodePositions, size, undeliveredLabel, routes);
  return {
    frame: f => motion.frame(f),
    place: (positions, width, newRoutes = []) => motion.place(positions, width, newRoutes),
    background: b => motion.background(b),
    stop: () => motion.stop(),
  };
}

class Motion {
  constructor(canvas, nodePositions, size, undeliveredLabel, routes) {
    this.canvas = canvas;
    this.places = nodePositions;
    this.routes = routes;
    this.size = size;
    this.undelivered = undeliveredLabel;
    this.messages = new Map();
    this.crosses = [];
    this.own = { request: '', until: 0 };
    this.hidesBackground = true;
    this.now = 0;
    this.rate = 0;
    this.shown = -Infinity;
    this.readAt = performance.now();
    const reducedMotionQuery = matchMedia('(prefers-reduced-motion: reduce)');
    this.still = { get matches() { return reducedMotionQuery.matches || document.documentElement.dataset.motion === 'off'; } };
    this.observer = new ResizeObserver(() => this.wake());
    this.observer.observe(canvas);
    // A stopped picture gets no more frames, but its labels must avoid the value labels that are rendered later.
    this.changes = new MutationObserver(() => this.wake());
    const diagram = canvas.parentElement?.querySelector('svg.ring');
    if (diagram) this.changes.observe(diagram, { childList: true, subtree: true });
  }

  frame(frame) {
    if (frame.reset) {
      this.messages.clear();
      if (!frame.keepsLosses) this.crosses = [];
      this.shown = -Infinity;
      this.own = { request: '', until: 0 };
    }
    if (frame.own) this.own = { request: frame.own, until: performance.now() + highlightMilliseconds };
    this.setClock(frame);
    if (frame.isMended) this.mend();
    frame.messages.forEach(([messageId, sender, receiver, kind, sentAt, arrivesAt, isLost, label], index) => {
      if (!this.places[sender] || !this.places[receiver]) return; // a new node's position arrives slightly later
      const symbol = frame.signs?.[index] ?? '';
      const request = frame.requests?.[index] ?? '';
      if (request) this.crosses = this.crosses.filter(lost => lost.request === request || lost.until > performance.now());
      const isBackground = kind === backgroundKind || kind === pingKind;
      this.messages.set(messageId, { sender, receiver, sign: symbol, request, isBackground, sentAt, arrivesAt, isLost: isLost === 1, isSlip: label > 0, isOtherKey: label === otherKeyLabel, seenAt: performance.now() });
    });
    for (const messageId of frame.lost) {
      const message = this.messages.get(messageId);
      if (message) message.isLost = true;
    }
    this.wake();
  }

  // True while the user's own request is highlighted and all others are dimmed. The highlight does not expire while paused.
  isOwnTold() {
    return this.own.request !== '' && (this.rate === 0 || performance.now() < this.own.until);
  }

  isOwn(message) {
    return message.request === this.own.request && this.isOwnTold();
  }

  skipsMotion() {
    return this.still.matches && this.rate > 0;
  }

  mend() {
    this.crosses = [];
    for (const [messageId, message] of this.messages) if (message.isLost) this.messages.delete(messageId);
  }

  // Updates the node positions after a membership change or a resize.
  place(nodePositions, size, routes) {
    if (nodePositions.length !== this.places.length) [this.messages, this.crosses] = [new Map(), []];
    [this.places, this.size, this.routes] = [nodePositions, size, routes];
    this.crosses = this.crosses.map(lost => ({ ...lost, path: this.path(lost.message), at: pointOn(this.path(lost.message), lossAt(this.path(lost.message))) }));
    this.wake();
  }

  background(isShown) {
    this.hidesBackground = !isShown;
    this.wake();
  }

  // Frames arrive at uneven intervals. The clock corrects a small drift gradually and jumps if the drift is large.
  setClock(frame) {
    const drift = frame.now - this.virtualNow();
    const isSmallDrift = !frame.reset && frame.rate > 0 && Math.abs(drift) < 400 * frame.rate;
    this.now = isSmallDrift ? this.virtualNow() + drift * 0.3 : frame.now;
    this.rate = frame.rate;
    this.readAt = performance.now();
  }

  virtualNow() {
    return this.now + this.rate * Math.min(1000, performance.now() - this.readAt);
  }

  wake() {
    this.request ??= requestAnimationFrame(() => {
      this.request = undefined;
      if (this.draw()) this.wake();
    });
  }

  // Returns true if the animation needs another frame.
  draw() {
    const scale = this.fit();
    const context = this.canvas.getContext('2d');
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, this.canvas.width, this.canvas.height);
    context.setTransform(scale, 0, 0, scale, 0, 0);
    const style = getComputedStyle(this.canvas);
    const displayTime = this.momentShown();
    const labels = [];
    for (const [messageId, message] of this.messages) {
      const label = this.rate === 0 && message.isLost ? undefined : this.drawWay(context, style, message, displayTime);
      if (label) labels.push(label);
      if (this.isOver(message, displayTime)) this.end(messageId, message);
    }
    context.strokeStyle = context.fillStyle = style.getPropertyValue('--look-lost');
    for (const { path } of this.crosses) {
      trail(context, path, lossAt(path), false);
      if (this.rate === 0 && !path.wallAt) heading(context, path, lossAt(path));
    }
    const ground = this.ground();
    const walls = this.routes.length > 0 ? this.measure('.wall') : []; // the wall in a ring is not upright
    const fixedLabels = this.drawCrosses(context, style, [...ground, ...walls]);
    clear(context, ground); // trails and crosses would cover the text
    this.drawLabels(context, style, labels, [...ground, ...fixedLabels]);
    return this.rate > 0 && this.messages.size > 0;
  }

  // A higher playback rate increases the lag. The animation then waits instead of moving backward.
  momentShown() {
    const moment = this.virtualNow() - (this.rate > 0 ? lagMilliseconds * this.rate : 0);
    this.shown = this.rate > 0 ? Math.max(this.shown, moment) : moment;
    return this.shown;
  }

  isOver(message, displayTime) {
    if (message.isLost && this.rate === 0) return true;
    if (!message.isLost && this.isOwn(message)) return false;
    const minVisibleMilliseconds = this.still.matches ? 700 : 0;
    return this.rate > 0 && displayTime >= message.arrivesAt && performance.now() - message.seenAt >= minVisibleMilliseconds;
  }

  end(messageId, message) {
    this.messages.delete(messageId);
    if (message.isLost && !message.isBackground && !message.isOtherKey) {
      const at = pointOn(this.path(message), message.arrivesAt > message.sentAt ? lossAt(this.path(message)) : 0.5);
      this.crosses = [...this.crosses.filter(lost => lost.messageId !== messageId), { messageId, message, at, path: this.path(message), request: message.request, until: performance.now() + crossMilliseconds }].slice(-maxCrosses);
    }
  }

  // Draws a message's trail. Returns the label for the end of the trail, or undefined if the message has no label.
  drawWay(context, style, message, displayTime) {
    if (displayTime < message.sentAt || (message.isBackground && this.hidesBackground)) return undefined;
    const path = this.path(message);
    const progress = clamp((displayTime - message.sentAt) / Math.max(1, message.arrivesAt - message.sentAt));
    const traveled = message.isLost ? progress * lossAt(path) : this.rate === 0 ? Math.max(progress, minStoppedProgress) : progress;
    const skipsMotion = this.skipsMotion();
    context.strokeStyle = context.fillStyle = style.getPropertyValue('--text');
    if (message.isBackground) {
      if (this.rate === 0 && this.messages.size <= 2 * maxLabels) heading(context, path, 0);
      dot(context, pointOn(path, skipsMotion ? 0.5 : traveled), 4, 0.45);
      return undefined;
    }
    const isOwn = this.isOwn(message);
    // With reduced motion, the whole path is drawn at once and the message appears at its end.
    const at = pointOn(path, skipsMotion ? (message.isLost ? lossAt(path) : 1) : traveled);
    if (!isOwn && (this.isOwnTold() || message.isOtherKey)) {
      dot(context, at, 3, dimmedAlpha);
      return undefined;
    }
    trail(context, path, skipsMotion ? 1 : traveled, isOwn);
    if (this.rate === 0) heading(context, path, skipsMotion ? 1 : traveled);
    const labelScale = isOwn ? highlightScale : 1;
    const height = slipHeight * labelScale;
    context.font = slipFont(labelScale, style);
    const alternatives = skipsMotion ? [] : [-0.15, 0.15, -0.3, 0.3, -0.5, 0.5].map(shift => pointOn(path, clamp(traveled + shift)));
    if (path.labelAt) alternatives.push(pointOn(path, path.labelAt));
    return { message, at, alternatives, grown: labelScale, height, width: message.isSlip ? Math.max(height, context.measureText(message.sign).width + 14 * labelScale) : height };
  }

  drawLabels(context, style, labels, obstacles) {
    const labelPositions = labels.length > maxLabels ? [] : arrange(labels, obstacles);
    const textColor = style.getPropertyValue('--text');
    labels.forEach(({ message, at, grown: labelScale, width }, index) => {
      context.strokeStyle = context.fillStyle = textColor;
      if (!labelPositions[index]) dot(context, at, 3, 1);
      else if (message.isSlip) slip(context, labelPositions[index], labelScale, width, message.sign, style);
      else sign(context, labelPositions[index], labelScale, message.sign, textColor, style.getPropertyValue('--stage'));
    });
  }

  // Returns the boxes that the crosses and their labels occupy.
  drawCrosses(context, style, ground) {
    context.strokeStyle = style.getPropertyValue('--look-lost');
    context.fillStyle = context.strokeStyle;
    context.font = `600 13px ${style.fontFamily}`;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    const width = context.measureText(this.undelivered).width;
    const sideOffset = width / 2 + 16;
    const occupied = [];
    const getAlpha = request => this.isOwnTold() && request !== this.own.request ? dimmedAlpha : 1;
    for (const { at: [x, y], request } of this.crosses) {
      context.globalAlpha = getAlpha(request);
      cross(context, [x, y]);
      occupied.push({ at: [x, y], width: 18, height: 18 });
    }
    context.strokeStyle = style.getPropertyValue('--stage');
    for (const { at: [x, y], request } of this.crosses) {
      if (occupied.some(other => other.width === width && Math.hypot(other.at[0] - x, other.at[1] - y) < width)) continue; // a nearby cross already has the label
      const candidates = [[0, 22], [0, -22], [sideOffset, 0], [-sideOffset, 0]].map(([dx, dy]) => ({ at: [x + dx, y + dy], width, height: textHeight }));
      const position = candidates.map(candidate => arrange([candidate], [...occupied, ...ground])[0])
        .find(found => found && found[0] >= width / 2 && found[0] <= this.size - width / 2);
      if (!position) continue;
      context.globalAlpha = getAlpha(request);
      context.strokeText(this.undelivered, ...position); // outlined because a partition line may run behind the text
      context.fillText(this.undelivered, ...position);
      occupied.push({ at: position, width, height: textHeight });
    }
    context.globalAlpha = 1;
    return occupied;
  }

  // Returns the boxes of the nodes, the insets and the labels, which messages must not cover.
  ground() {
    return this.measure('.node, .soft, .client-card, .key-name, .walk-stop, .side-group, .side-link');
  }

  measure(selector) {
    if (this.messages.size === 0 && this.crosses.length === 0) return [];
    const canvasBox = this.canvas.getBoundingClientRect();
    const unit = this.size / canvasBox.width;
    return [...this.canvas.parentElement.querySelectorAll(selector)].map(element => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { at: [(x + width / 2 - canvasBox.x) * unit, (y + height / 2 - canvasBox.y) * unit], width: width * unit, height: height * unit };
    }).filter(box => box.width + box.height > 0);
  }

  // Without a route, the path curves slightly to the right so that a request and its response do not overlap.
  path(message) {
    const route = this.routes.find(([sender, receiver]) => sender === message.sender && receiver === message.receiver);
    if (route) {
      const [labelAt, wallAt] = route.slice(8);
      return { from: route.slice(2, 4), bend: route.slice(4, 6), to: route.slice(6, 8), labelAt, wallAt };
    }
    const [fromX, fromY, halfWidth, halfHeight = halfWidth] = this.places[message.sender];
    const [toX, toY] = this.places[message.receiver];
    const length = Math.hypot(toX - fromX, toY - fromY) || 1;
    const [stepX, stepY] = [(toX - fromX) / length, (toY - fromY) / length];
    const gap = Math.min(halfWidth / Math.abs(stepX) + 4, halfHeight / Math.abs(stepY) + 4, length * 0.48);
    return {
      from: [fromX + stepX * gap, fromY + stepY * gap],
      to: [toX - stepX * gap, toY - stepY * gap],
      bend: [(fromX + toX) / 2 - stepY * 20, (fromY + toY) / 2 + stepX * 20],
    };
  }

  fit() {
    const [pixels, height] = [this.canvas.clientWidth, this.canvas.clientHeight].map(side => Math.round(side * devicePixelRatio * (this.canvas.currentCSSZoom ?? 1)));
    if (this.canvas.width !== pixels || this.canvas.height !== height) {
      this.canvas.width = pixels;
      this.canvas.height = height;
    }
    return pixels / this.size;
  }

  stop() {
    this.observer.disconnect();
    this.changes.disconnect();
    if (this.request) cancelAnimationFrame(this.request);
  }
}

// Returns the fraction of its path that a lost message travels.
function lossAt(path) {
  return path.wallAt ?? 0.62;
}

function clamp(value) {
  return Math.max(0, Math.min(1, value));
}
