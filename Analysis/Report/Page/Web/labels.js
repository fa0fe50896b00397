// Direct labels: each goes to a free place near its point, with a leader line.

/**
 * @typedef {[number, number]} Pixel
 * @typedef {{ left: number, top: number, right: number, bottom: number }} Box
 */

/** The pixels between the samples of a line, and between the places that a label may take. */
const labelStep = 7;

/** @type {(one: Box, other: Box) => boolean} */
const overlap = (one, other) =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

/** @type {(box: Box, point: Pixel) => boolean} */
const covers = (box, [x, y]) => x > box.left && x < box.right && y > box.top && y < box.bottom;

/** Evenly spaced points along a line. @param {Pixel[]} corners */
const samplesOf = corners => {
  const samples = corners.slice(0, 1);
  for (const [toX, toY] of corners) {
    for (;;) {
      const [x, y] = samples[samples.length - 1], share = labelStep / Math.hypot(toX - x, toY - y);
      if (!(share <= 1)) break;
      samples.push([x + (toX - x) * share, y + (toY - y) * share]);
    }
  }
  return samples;
};

/** The point of a box that is nearest to another point. @type {(box: Box, point: Pixel) => Pixel} */
const nearestIn = (box, [x, y]) =>
  [Math.max(box.left, Math.min(box.right, x)), Math.max(box.top, Math.min(box.bottom, y))];

/**
 * Places the labels of one plot, so that none overlaps another. They keep clear of lines if they can.
 * @param {Scale} x
 * @param {Scale} y
 * @param {Pixel[][]} corners The plot's lines.
 * @param {Pixel[]} marks The points that no label may cover.
 */
const labeller = (x, y, corners, marks = []) => {
  const lines = corners.map(samplesOf), drawn = lines.flat();
  const size = x.to - x.from < 340 ? 11 : 13, row = size + 2, font = size === 11 ? 'tiny' : '';
  /** @type {Box[]} */
  const labels = [];
  const kept = marks.map(([cx, cy]) => ({ left: cx - 7, top: cy - 7, right: cx + 7, bottom: cy + 7 }));

  /**
   * The place that costs least: in distance, in covered lines, and in what its leader line crosses.
   * @param {Pixel} anchor
   * @param {number} width
   * @param {number} height
   */
  const placeFor = (anchor, width, height) => {
    const places = [];
    for (let top = y.to; top + height <= y.from; top += labelStep) {
      for (let left = x.from + 2; left + width <= x.to; left += labelStep) {
        const box = { left, top, right: left + width, bottom: top + height }, end = nearestIn(box, anchor);
        const distance = Math.hypot(end[0] - anchor[0], end[1] - anchor[1]);
        // A label that is centred on its point is easier to follow than one that touches it with a corner.
        const offCentre = Math.min(Math.abs(left + width / 2 - anchor[0]), 4 * Math.abs(top + height / 2 - anchor[1]));
        if (distance >= 9) places.push({ box, end, cost: distance + offCentre / 4 });
      }
    }
    let best;
    for (const place of places.sort((one, other) => one.cost - other.cost)) {
      if (best && place.cost >= best.cost) break;
      if ([...labels, ...kept].some(other => overlap(place.box, other))) continue;
      let cost = place.cost + 30 * drawn.filter(at => covers(place.box, at)).length;
      if (best && cost >= best.cost) continue;
      for (const at of samplesOf([anchor, place.end]).slice(1)) {
        if (labels.some(other => covers(other, at))) cost += 60;
        else if (drawn.some(([cx, cy]) => Math.abs(cx - at[0]) + Math.abs(cy - at[1]) < 5)) cost += 12;
      }
      if (!best || cost < best.cost) best = { ...place, cost };
    }
    return best;
  };

  /**
   * A label with a leader line. Its first row is bold. It is empty if the plot has no room.
   * @param {string[]} rows
   * @param {Pixel} anchor
   * @param {string} style
   */
  const atPoint = (rows, anchor, style) => {
    const made = shape('g', { class: `callout ${style}` }), widest = Math.min(260, x.to - x.from - 12);
    // A wrapped label may fit nearer to its point, but is a little harder to read.
    const [place] = (rows.length === 0 ? [] : [widest, 9 * size]).flatMap(room => {
      const texts = rows.flatMap((text, i) =>
        linesOf(text, room, size, i === 0).map(part => ({ part: part.trimEnd(), isBold: i === 0 })));
      const width = 6 + Math.max(...texts.map(({ part, isBold }) => widthOf(part, size, isBold)));
      const found = placeFor(anchor, width, row * texts.length + 3);
      return found ? [{ ...found, texts, cost: found.cost + 20 * texts.length }] : [];
    }).sort((one, other) => one.cost - other.cost);
    if (!place) return made;
    labels.push(place.box);
    drawn.push(...samplesOf([anchor, place.end]));
    made.append(shape('path', { class: 'leader-line', d: `M${anchor.join(' ')}L${place.end.join(' ')}` }),
      ...place.texts.map(({ part, isBold }, i) => shape('text', {
        x: (place.box.left + place.box.right) / 2, y: place.box.top + row * (i + 1) - 2, 'text-anchor': 'middle',
        class: `halo ${font} ${isBold ? 'first-row' : ''}` }, part)));
    return made;
  };

  /** Where a line is furthest from the others; beyond some distance, nearest to its middle. @param {number} index */
  const clearestPoint = index => {
    const own = lines[index], others = lines.filter((_, i) => i !== index).flat();
    const merits = own.map(([cx, cy], i) => others.reduce((least, [ox, oy]) =>
      Math.min(least, Math.hypot(ox - cx, oy - cy)), 24) - Math.abs(i / own.length - 0.5));
    return own[merits.indexOf(Math.max(...merits))];
  };

  /** A label at a line's clearest point. @type {(rows: string[], index: number, style: string) => SVGElement[]} */
  const onLine = (rows, index, style) =>
    rows.length === 0 || lines[index].length === 0 ? [] : [atPoint(rows, clearestPoint(index), style)];

  /** A text at a given height: the leftmost place that covers least. @param {string} text @param {number} top */
  const inRow = (text, top) => {
    const width = widthOf(text, size), places = [];
    for (let left = x.from + 4; text !== '' && left + width <= x.to; left += labelStep) {
      const box = { left, top, right: left + width, bottom: top + row + 2 };
      const around = { ...box, left: left - labelStep, right: box.right + labelStep };
      places.push({ box, covered: [...drawn, ...marks].filter(at => covers(around, at)).length });
    }
    return places.sort((one, other) => one.covered - other.covered).slice(0, 1).map(({ box, covered }) => {
      labels.push(box);
      const style = `fixed ${font} ${covered > 0 ? 'halo' : ''}`;
      return shape('text', { x: box.left, y: top + row - 2, class: style }, text);
    });
  };

  return { atPoint, onLine, inRow };
};

/** A series' name in rows: its remark in brackets gets one of its own. @param {string} name */
const labelRows = name => /^(.+?) \((.+)\)$/.exec(name)?.slice(1) ?? [name];
