// The course of the runs: a lane per set on one scale, with the median and the band of nine in ten views. The bars below
// a lane say how many views were lost: a full one is all of them.
kinds.lanes = (panel, scenario) => {
  const left = 66, right = 12, bottom = 38, head = 24, hasLost = panel.sets.some(lane => lane.lost > 0), foot = hasLost ? 26 : 9;
  const [unit, length] = panel.seconds > 3 * 86400 ? ['d', 86400] : panel.seconds > 2 * 3600 ? ['h', 3600] : ['s', 1];
  const state = scenario.state.lanes ??= { quantity: 0, zoom: null, cursor: 0, current: 0 };
  let [from, until] = state.zoom?.[1] <= panel.seconds ? state.zoom : [0, panel.seconds];
  let cursor = state.cursor, current = Math.min(state.current, scenario.shown.length - 1);

  const clock = time => (time / length).toLocaleString('en', { maximumFractionDigits: length === 1 ? 0 : 1 }) + ' ' + unit;

  /** The coarsest columns that still fill the chart. */
  const columnsOf = lane => {
    const share = (until - from) / panel.seconds;
    const enough = 0.7 * lane.levels[0].views.length;
    return lane.levels.find(one => one.views.length * share >= enough) ?? lane.levels.at(-1);
  };

  const spread = (lane, quantity) => {
    const [low, high] = lane.spreads[quantity];
    return (low === undefined ? 'not measured'
      : 'p5 to p95: ' + number(low) + ' to ' + number(high) + ' ' + panel.quantities[quantity].unit)
      + (lane.lost > 0 ? '; ' + (lane.lost * 100).toFixed(1) + '% of views failed (no finalized block)' : '');
  };

  const pointsOf = (lane, quantity) => {
    const columns = columnsOf(lane), each = panel.seconds / columns.views.length, points = [];
    for (let i = Math.floor(from / each); i < Math.min(columns.views.length, Math.ceil(until / each)); i++) {
      const [low, middle, high] = columns.bands[quantity].slice(3 * i, 3 * i + 3);
      if (middle !== null)
        points.push({ time: (i + 0.5) * each, low: low / 1000, middle: middle / 1000, high: high / 1000, lost: columns.lost[i] / 1000 });
    }
    return points;
  };

  /** Why the longest view of a lane at a time took so long. */
  const explain = (lane, time) => {
    Object.assign(state, { cursor, current });
    const columns = columnsOf(lane);
    const column = Math.min(columns.views.length - 1, Math.floor(time / panel.seconds * columns.views.length));
    const view = columns.views[column], seed = columns.seeds[column], story = columns.stories[column];
    if (view === null) return tell(lane.set + ', ' + clock(time) + ': no view started at this time.', '');
    tell(lane.set + ', ' + clock(time) + ': the longest view is ' + view + ' (seed ' + seed + '), '
      + number(columns.lasted[column] / 1000) + ' s. ' + (story < 0 ? 'It neither failed nor was slow.' : columns.texts[story]),
      commandOf(scenario, lane.set, 'explain', seed, view));
  };

  /** From the lowest to the highest, but a few peaks may leave the lane: else they would flatten all the rest. */
  const scale = (lows, highs) => {
    if (lows.length === 0) return [0, 1];
    const sorted = all => all.toSorted((a, b) => a - b), place = Math.floor(lows.length * 0.03);
    const low = sorted(lows)[place], high = sorted(highs).at(-1 - place), room = (high - low) * 0.5 || 0.5;
    const least = Math.max(Math.min(...lows), low - room), most = Math.min(Math.max(...highs), high + room);
    return [least - room / 12, most + room / 12];
  };

  const draw = (host, quantity) => {
    const whole = button(() => zoom(0, panel.seconds), { id: 'whole' }, 'Whole run');
    whole.hidden = from === 0 && until === panel.seconds;
    host.parentElement.querySelector('h2')?.after(
      selector('Quantity', panel.quantities.map(one => one.name), quantity, at => { state.quantity = at; }));
    const room = roomIn(host, ...setToggles(scenario)), width = room.width;
    const height = Math.max(room.height, bottom + 80 * scenario.shown.length);
    const lanes = panel.sets.filter(lane => scenario.shown.includes(lane.set)), drawn = lanes.map(lane => pointsOf(lane, quantity));
    const values = drawn.flat(), each = (height - bottom) / lanes.length;
    const [least, most] = scale(values.map(point => point.low), values.map(point => point.high));
    const x = time => left + (width - left - right) * (time - from) / (until - from);
    const title = panel.quantities[quantity].name;
    const chart = shape('svg', { class: 'chart', width, height, viewBox: '0 0 ' + width + ' ' + height, tabindex: 0, role: 'application',
      'aria-label': title + ' over time, one chart per parameter set. ' + lanes.map(lane => lane.set + ', ' + spread(lane, quantity)).join('; ')
        + '. Arrow keys move, Enter explains, plus and minus zoom.' });
    for (const tick of ticks(from / length, until / length, Math.min(7, width / 100)))
      chart.append(shape('text', { x: x(tick * length), y: height - 22, 'text-anchor': x(tick * length) > width - 20 ? 'end' : 'middle' },
        tickText(tick)));
    chart.append(shape('text', { x: (left + width) / 2, y: height - 5, 'text-anchor': 'middle', class: 'axis-label' }, 'simulated time (' + unit + ')'),
      yLabel(head, height - bottom, title.toLowerCase() + ' (' + panel.quantities[quantity].unit + ')'));
    const says = lanes.map((lane, i) => {
      const top = i * each + head, tall = each - head - foot, y = value => top + tall * (most - Math.max(least, Math.min(most, value))) / (most - least);
      for (const value of ticks(least, most, Math.min(6, tall / 24)))
        chart.append(shape('line', { x1: left, x2: width - right, y1: y(value), y2: y(value), class: 'grid' }),
          shape('text', { x: left - 7, y: y(value) + 4, 'text-anchor': 'end' }, tickText(value)));
      const say = shape('tspan', { dx: 12, class: 'say' }, width < 600 ? '' : spread(lane, quantity)), points = drawn[i];
      const wide = points.length < 2 ? 2 : x(points[1].time) - x(points[0].time);
      const line = (key, all) => all.map(point => x(point.time).toFixed(1) + ' ' + y(point[key]).toFixed(1)).join('L');
      const group = shape('g', { class: colourOf(scenario, lane.set) },
        shape('text', { x: left, y: i * each + 16, class: 'name' }, lane.set + (lane === panel.sets[0] && panel.sets.length > 1 ? ' (baseline)' : ''), say));
      if (points.length > 0)
        group.append(shape('path', { d: 'M' + line('high', points) + 'L' + line('low', points.toReversed()) + 'Z', class: 'band' }),
          shape('path', { d: 'M' + line('middle', points), class: 'curve' }),
          ...(!hasLost ? [] : [shape('line', { x1: left, x2: width - right, y1: top + tall + foot - 4, y2: top + tall + foot - 4, class: 'grid' }),
          shape('path', { d: points.filter(point => point.lost > 0).map(point => 'M' + x(point.time).toFixed(1) + ' ' + (top + tall + foot - 4)
            + 'v' + -Math.max(3, point.lost * (foot - 8)).toFixed(1)).join(''), class: 'lost', 'stroke-width': Math.max(2, 0.8 * wide).toFixed(1) }),
          shape('text', { x: left - 7, y: top + tall + foot - 6, 'text-anchor': 'end', class: 'small' }, 'failed')]));
      if (quantity === 0 && lane.target > least && lane.target < most)
        group.append(shape('path', { d: 'M' + left + ' ' + y(lane.target) + 'H' + (width - right), class: 'target' }),
          shape('text', { x: left + 4, y: y(lane.target) + 14, class: 'halo small' }, 'target'));
      if (lane.later && !lane.halt) {
        const isBeside = widthOf(lane.set + ' (baseline) ' + spread(lane, quantity) + lane.later) < width - left - right;
        group.append(fitted({ x: width - right, y: isBeside ? top - 8 : top + 12, 'text-anchor': 'end', class: 'halo small' },
          lane.later, width - left - right, 12));
      }
      if (lane.halt && lane.halt.from < until) {
        const at = x(Math.max(from, lane.halt.from)), text = lane.halt.text;
        group.append(shape('rect', { x: at, y: top, width: width - right - at, height: tall, class: 'halt' }),
          shape('path', { d: 'M' + at + ' ' + top + 'v' + tall, class: 'halt-line' }),
          shape('text', { x: Math.max(left, Math.min(at + 8, width - right - widthOf(text, 13, true) - 6)), y: top + tall - 8, class: 'bad halo' }, text));
      }
      const peak = points.reduce((one, other) => other.high > one.high ? other : one, { high: most });
      if (peak.high > most)
        group.append(shape('text', { x: x(peak.time) + (x(peak.time) > width - 90 ? -8 : 8), y: top + 14, class: 'say',
          'text-anchor': x(peak.time) > width - 90 ? 'end' : 'start' }, '↑ ' + number(peak.high) + ' ' + panel.quantities[quantity].unit));
      chart.append(group);
      return say;
    });
    const mark = shape('line', { y1: head, y2: height - bottom, x1: -9, x2: -9, class: 'cursor' });
    chart.append(mark);
    host.append(chart, whole);

    /** Moves the cursor, and says beside each name what holds there. */
    const point = time => {
      cursor = Math.max(from, Math.min(until, time));
      fill(mark, { x1: x(cursor), x2: x(cursor) }, []);
      says.forEach((say, i) => {
        const near = drawn[i].findLast(one => one.time <= cursor) ?? drawn[i][0];
        if (near) say.textContent = 'at ' + clock(cursor) + ': ' + number(near.middle) + ' ' + panel.quantities[quantity].unit
          + ' (' + number(near.low) + ' to ' + number(near.high) + ')';
      });
    };
    const zoom = (start, end) => {
      [from, until] = [Math.max(0, start), Math.min(panel.seconds, end)];
      Object.assign(state, { zoom: from === 0 && until === panel.seconds ? null : [from, until], cursor });
      redraw();
    };

    let begun = null;
    const timeAt = event => {
      const box = chart.getBoundingClientRect();
      return from + (until - from) * ((event.clientX - box.left) * width / box.width - left) / (width - left - right);
    };
    chart.addEventListener('pointerdown', event => { begun = timeAt(event); chart.setPointerCapture(event.pointerId); });
    chart.addEventListener('pointermove', event => point(timeAt(event)));
    chart.addEventListener('pointerleave', () => says.forEach((say, i) => { say.textContent = spread(lanes[i], quantity); }));
    chart.addEventListener('pointerup', event => {
      const box = chart.getBoundingClientRect(), end = timeAt(event);
      if (begun !== null && Math.abs(x(end) - x(begun)) > 8) return zoom(Math.min(begun, end), Math.max(begun, end));
      current = Math.max(0, Math.min(lanes.length - 1, Math.floor((event.clientY - box.top) * height / box.height / each)));
      point(end);
      explain(lanes[current], cursor);
    });
    chart.addEventListener('keydown', event => {
      const step = (until - from) / 50, half = (until - from) / 2;
      const act = {
        ArrowRight: () => point(cursor + step), ArrowLeft: () => point(cursor - step),
        ArrowDown: () => { current = Math.min(lanes.length - 1, current + 1); explain(lanes[current], cursor); },
        ArrowUp: () => { current = Math.max(0, current - 1); explain(lanes[current], cursor); },
        Enter: () => explain(lanes[current], cursor),
        '+': () => zoom(cursor - half / 2, cursor + half / 2), '-': () => zoom(cursor - 2 * half, cursor + 2 * half),
      }[event.key];
      if (!act) return;
      event.preventDefault();
      act();
    });
  };

  return [{
    title: 'Timeline', heading: 'Base case: ' + (panel.quantities[0].isMean ? 'median (view time: mean)' : 'median') + ', p5 to p95',
    hint: 'Drag to zoom; click to explain the longest view. Red bars: the share of views that failed.', draw: host => draw(host, state.quantity),
  }];
};
