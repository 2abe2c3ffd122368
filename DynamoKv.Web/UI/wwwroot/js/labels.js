// Positions message labels so that they do not overlap nodes, fixed text or each other.
const margin = 2;
const shifts = [[0, 0], [0, -16], [0, 16], [-24, 0], [24, 0], [0, -40], [0, 40], [-44, 0], [44, 0]];

// Labels and obstacles are { at: [x, y], width, height }. Labels are oldest first, and may list alternative positions.
// Returns each label's position, or null if the label does not fit and must be drawn as a dot.
export function arrange(labels, obstacles) {
  const occupied = [...obstacles];
  const positions = labels.map(() => null);
  for (let index = labels.length - 1; index >= 0; index--) {
    const anchors = [labels[index].at, ...labels[index].alternatives ?? []];
    const label = shifts.flatMap(([dx, dy]) => anchors.map(([x, y]) => ({ ...labels[index], at: [x + dx, y + dy] })))
      .find(moved => !occupied.some(other => overlaps(moved, other)));
    if (!label) continue;
    occupied.push(label);
    positions[index] = label.at;
  }
  return positions;
}

function overlaps(first, second) {
  return Math.abs(first.at[0] - second.at[0]) < (first.width + second.width) / 2 + margin
    && Math.abs(first.at[1] - second.at[1]) < (first.height + second.height) / 2 + margin;
}
