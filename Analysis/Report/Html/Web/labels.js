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

/** The height of a line's sample that is nearest to a column. @type {(line: Pixel[], x: number) => number} */
const heightAt = (line, x) =>
  line.reduce((best, at) => Math.abs(at[0] - x) < Math.abs(best[0] - x) ? at : best, line[0] ?? [0, 0])[1];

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
   * @param {number[]} band The least and the greatest height of its centre.
   */
  const placeFor = (anchor, width, height, [highest, lowest]) => {
    const places = [];
    for (let top = y.to; top + height <= y.from; top += labelStep) {
      if (top + height / 2 < highest || top + height / 2 > lowest) continue;
      for (let left = x.from + 2; left + width <= x.to; left += labelStep) {
        const box = { left, top, right: left + width, bottom: top + height }, end = nearestIn(box, anchor);
        const distance = Math.hypot(end[0] - anchor[0], end[1] - anchor[1]);
        // A label that is centred on its point is easier to follow than one that touches it with a corner.
        const offCentre = Math.min(Math.abs(left + width / 2 - anchor[0]), 4 * Math.abs(top + height / 2 - anchor[1]));
        if (distance >= 9) places.push({ box, end, cost: distance + offCentre / 4 });
      }
    }
    /** @type {Map<number, Pixel[]>} */
    const strips = new Map();
    /** The samples within a label's height below a top, as a search of all would be slow. @param {number} top */
    const near = top => {
      if (!strips.has(top)) strips.set(top, drawn.filter(([, cy]) => cy > top && cy < top + height));
      return strips.get(top) ?? [];
    };
    let best;
    for (const place of places.sort((one, other) => one.cost - other.cost)) {
      if (best && place.cost >= best.cost) break;
      if ([...labels, ...kept].some(other => overlap(place.box, other))) continue;
      let cost = place.cost + 30 * near(place.box.top).filter(at => covers(place.box, at)).length;
      if (best && cost >= best.cost) continue;
      for (const at of samplesOf([anchor, place.end]).slice(1)) {
        if (labels.some(other => covers(other, at))) cost += 60;
        else if (near(Math.floor(at[1]) - 5).some(([cx, cy]) => Math.abs(cx - at[0]) + Math.abs(cy - at[1]) < 5))
          cost += 30;
        if (best && cost >= best.cost) break;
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
  const atPoint = (rows, anchor, style, band = [y.to, y.from]) => {
    const made = shape('g', { class: `callout ${style}` }), widest = Math.min(260, x.to - x.from - 12);
    // A wrapped label may fit nearer to its point, but is a little harder to read.
    const [place] = (rows.length === 0 ? [] : [widest, 9 * size]).flatMap(room => {
      const texts = rows.flatMap((text, i) =>
        linesOf(text, room, size, i === 0).map(part => ({ part: part.trimEnd(), isBold: i === 0 })));
      const width = 6 + Math.max(...texts.map(({ part, isBold }) => widthOf(part, size, isBold)));
      const found = placeFor(anchor, width, row * texts.length + 3, band);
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

  /**
   * Where a line is furthest from the others and nearest to a band; beyond some distance, nearest to its middle.
   * Where it has crossed a line, its label would seem to be that one's.
   * @param {number} index
   * @param {number[]} order The lines from top to bottom.
   * @param {number[]} band
   */
  const clearestPoint = (index, order, [highest, lowest]) => {
    const line = lines[index], others = lines.filter((_, i) => i !== index).flat(), rank = order.indexOf(index);
    const merits = line.map(([cx, cy], i) => others.reduce((least, [ox, oy]) =>
      Math.abs(ox - cx) < least ? Math.min(least, Math.hypot(ox - cx, oy - cy)) : least, 24)
      - Math.abs(i / line.length - 0.5) - Math.max(0, highest - cy, cy - lowest) / 4
      - 24 * order.filter((other, k) => (k - rank) * (heightAt(lines[other], cx) - cy) < 0).length);
    return line[merits.indexOf(Math.max(...merits))];
  };

  /**
   * Labels the lines. From top to bottom, the labels have the order of the lines' mean heights.
   * @param {{ rows: string[], style: string }[]} names One for each line; without rows, it gets no label.
   */
  const onLines = names => {
    const columns = samplesOf([[x.from, 0], [x.to, 0]]);
    const heights = names.map(({ rows }, i) =>
      rows.length === 0 ? 0 : columns.reduce((sum, [cx]) => sum + heightAt(lines[i], cx), 0));
    const order = [...names.keys()].filter(i => names[i].rows.length > 0 && lines[i].length > 0)
      .sort((upper, lower) => heights[upper] - heights[lower]);
    const step = Math.min(row, (y.from - y.to) / (order.length + 1));
    const [taken, samples] = [labels.length, drawn.length];
    /** Places all labels; null if one has no room in its turn. @param {number} slack Further room for the last. */
    const stack = slack => {
      [labels.length, drawn.length] = [taken, samples];
      let highest = y.to, below = order.reduce((sum, index) => sum + row * names[index].rows.length, slack);
      const made = [];
      for (const index of order) {
        const { rows, style } = names[index];
        const band = [highest, Math.max(highest + row * rows.length, y.from - below)];
        made.push(atPoint(rows, clearestPoint(index, order, band), style, band));
        if (labels.length < taken + made.length) return null;
        highest = (labels[labels.length - 1].top + labels[labels.length - 1].bottom) / 2 + step;
        below -= row * rows.length;
      }
      return made;
    };
    for (let slack = -row / 2; slack < y.from - y.to; slack += row + Math.abs(slack) / 2) {
      const made = stack(slack);
      if (made) return made;
    }
    // In a full plot, a label out of order is better than none.
    [labels.length, drawn.length] = [taken, samples];
    return order.map(index =>
      atPoint(names[index].rows, clearestPoint(index, order, [y.to, y.from]), names[index].style));
  };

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

  return { atPoint, onLines, inRow };
};

/** A series' name in rows: its remark in brackets gets one of its own. @param {string} name */
const labelRows = name => /^(.+?) \((.+)\)$/.exec(name)?.slice(1) ?? [name];
