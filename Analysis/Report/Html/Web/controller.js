// Cruise control in single runs: a column per set, with view time, schedule error and PID terms by view.

/**
 * @param {Controller} panel
 * @param {Scenario} scenario
 * @param {string[] | null} only The sets to draw; null lets the reader choose.
 * @returns {Tab}
 */
const controllerTab = (panel, scenario, only) => {
  const left = 48, right = 6, gap = 16, head = 19, axis = 19, strip = 20;
  /** @type {{ seed: number | null, zoom: number[] | null, cursor: number | null, current: number }} */
  const state = scenario.state.controller ??= { seed: null, zoom: null, cursor: null, current: 0 };
  const origin = { ...scenario, name: panel.scenario ?? scenario.name }, { condition } = panel;
  const seedNow = () => panel.seeds.find(one => one.seed === state.seed) ?? panel.seeds[0];

  /**
   * The first and last view of the runs. A halted chain has no more views, so the range is extended to show the halt.
   * @param {Trace[]} traces
   */
  const endsOf = traces => {
    const first = Math.min(...traces.map(trace => trace.first)), last = Math.max(first + 1, ...traces.map(lastViewOf));
    const room = Math.min(60, Math.ceil((last - first) / 5));
    return [first, Math.max(last, ...traces.map(({ halt }) => halt && halt.view <= last ? halt.view + room : 0))];
  };

  /**
   * The visible view range.
   * @param {Trace[]} traces
   * @param {number[]} ends
   */
  const windowOf = (traces, [first, last]) => {
    const seed = seedNow(), isToEnd = seed.until >= Math.max(...traces.map(lastViewOf));
    const [from, until] = state.zoom ?? [seed.from, isToEnd ? last : seed.until];
    const length = Math.min(last - first, Math.max(8 * traces[0].stride, Math.round(until - from)));
    const start = Math.max(first, Math.min(last - length, Math.round(from)));
    return [start, start + length];
  };

  /**
   * @param {number} from
   * @param {number} until
   */
  const zoom = (from, until) => {
    state.zoom = [from, until];
    redraw();
  };

  /**
   * Adds the seed selector and the zoom button to the card's header.
   * @param {HTMLElement} host
   * @param {Trace[]} traces
   * @param {boolean} isWhole
   */
  const addChoices = (host, traces, isWhole) => {
    const seeds = panel.seeds.toSorted((a, b) => a.seed - b.seed), title = host.parentElement?.querySelector('h2');
    const stride = Math.max(...traces.map(trace => trace.stride)), isCut = traces.some(trace => trace.isCut);
    const notes = [seeds.length === 1 ? `seed ${seeds[0].seed}` : '', stride > 1 ? `one view in ${stride}` : '',
      isCut ? 'excerpt' : ''].filter(Boolean);
    if (notes.length > 0) title?.append(` (${notes.join(', ')})`);
    title?.after(button(() => {
      state.zoom = isWhole ? null : [0, Number.MAX_SAFE_INTEGER];
      redraw();
    }, isWhole && !state.zoom ? { hidden: '' } : {}, isWhole ? 'Reset zoom' : 'All views'),
    selector('Seed', seeds.map(one => `Seed ${one.seed}${one.sets.some(trace => trace.halt) ? ' (halt)' : ''}`),
      seeds.indexOf(seedNow()), at => { state.seed = seeds[at].seed; }));
  };

  /**
   * @param {Trace} trace
   * @param {{ x: Scale, whole: Scale, top: number, rows: Vertical[], isFirst: boolean }} box
   */
  const drawColumn = (trace, { x, whole, top, rows, isFirst }) => {
    const name = trace.set + (trace.set === scenario.sets[0] && scenario.sets.length > 1 ? ' (baseline)' : '');
    const width = x.to - x.from, named = widthOf(name, 14, true) + 10, bottom = rows[2].bottom;
    const colour = colourOf(scenario, trace.set);
    const group = shape('g', { class: `column ${colour}` },
      fitted({ x: x.from, y: top + 13, class: 'name' }, name, width, 14, true),
      ...named + widthOf(trace.gains, 13) > width ? []
        : [shape('text', { x: x.from + named, y: top + 13 }, trace.gains)],
      ...rows.map(y => shape('rect', { x: x.from, y: y.top, width, height: y.bottom - y.top, class: 'back' })),
      ...faultShapes(trace, x, top + head, rows));
    const views = ticks(x.low, x.high, width / (widthOf(tickText(x.high), 13) + 30)).filter(Number.isInteger);
    group.append(...views.filter(view => x.at(view) < x.to - widthOf(tickText(view), 13) / 2 + right).map(view =>
      shape('text', { x: x.at(view), y: bottom + 14, 'text-anchor': 'middle' }, tickText(view))));
    rows.forEach((y, row) => group.append(...y.marks.flatMap(tick => [
      shape('path', { d: `M${x.from} ${y.at(tick)}H${x.to}`, class: tick === 0 && row > 0 ? 'reached' : 'grid' }),
      ...isFirst ? [shape('text', { x: left - 6, y: Math.max(y.top + 7, Math.min(y.bottom, y.at(tick) + 4)),
        'text-anchor': 'end', class: 'small' },
        Math.abs(tick) < 1e4 ? tickText(tick) : tick.toExponential().replace('+', ''))] : []]),
    ...controllerRows[row].lines.map(({ at, style }) => shape('path', { class: `trace ${style}`, 'data-quantity': at,
      d: lineThrough(pointsIn(trace, at, x.low, x.high), x, y.at) }))));
    const times = pointsIn(trace, 0, x.low, x.high), [time] = rows;
    const peak = times.reduce((one, other) => other.value > one.value ? other : one, { view: 0, value: time.high });
    /**
     * @param {number} view
     * @param {number} y
     * @param {string} text
     * @param {string} kind
     */
    const beside = (view, y, text, kind) => shape('text', { y, class: `halo ${kind}`,
      x: Math.max(x.from, Math.min(x.at(view) + 6, x.to - widthOf(text, 13, true) - 2)) }, text);
    group.append(...settingLines(trace, x, time), timeoutTicks(trace, x, time.bottom, 7),
      ...times.length > width / 9 ? [] : times.map(({ view, value }) =>
        shape('circle', { cx: x.at(view), cy: time.at(value), r: 2.5, class: 'dot' })),
      ...peak.value > time.high ? [beside(peak.view, time.top + 13, `↑ ${number(peak.value)} s`, '')] : [],
      ...trace.halt ? [beside(trace.halt.view, rows[1].top + 14,
        trace.halt.text + (trace.halt.view > x.high ? ' →' : ''), 'bad')] : [],
      ...navigatorOf(trace, whole, x, bottom + axis, strip));
    const cursor = shape('path', { class: 'cursor' });
    const says = rows.map(y => shape('text', { x: x.to - 4, y: y.top + 13, 'text-anchor': 'end', class: 'say halo' }));
    group.append(cursor, ...says);

    /** Shows the values of a view, or of none. @param {number | null} view */
    const point = view => {
      const i = view === null ? -1 : Math.round((view - trace.first) / trace.stride);
      cursor.setAttribute('d', view === null ? '' : rows.map(y => `M${x.at(view)} ${y.top}V${y.bottom}`).join(''));
      says.forEach((say, row) => write(say, (row === 0 && i in trace.timeouts ? `view ${view}: ` : '')
        + controllerRows[row].lines.flatMap(({ at, name }) => [trace.values[at][i] ?? null].flatMap(value =>
          value === null ? [] : [`${name} ${number(value / 1000)}`.trim()])).join(', ')));
    };
    return { trace, group, x, whole, top, bottom, point };
  };

  /**
   * Installs pointer and keyboard handlers.
   * @param {SVGSVGElement} chart
   * @param {ReturnType<typeof drawColumn>[]} columns
   */
  const listen = (chart, columns) => {
    const { low: from, high: until } = columns[0].x, length = until - from, { whole } = columns[0];
    const point = (/** @type {number | null} */ view) => columns.forEach(column => column.point(view));
    const explain = () => {
      const { trace } = columns[state.current] ?? columns[0], { seed } = seedNow();
      const i = Math.max(0, Math.min(trace.timeouts.length - 1,
        Math.round(((state.cursor ?? from) - trace.first) / trace.stride)));
      point(state.cursor = trace.first + i * trace.stride);
      tell(`${trace.set}, seed ${seed}, ${viewStory(panel, trace, i)}`,
        commandOf(origin, trace.set, 'explain', seed, state.cursor));
    };
    /**
     * @param {PointerEvent} event
     * @param {{ at: number, isStrip: boolean }} [begun] The drag's start, which fixes the scale.
     */
    const placeOf = (event, begun) => {
      const box = chart.getBoundingClientRect(), [px, py] = [event.clientX - box.left, event.clientY - box.top];
      const at = begun?.at ?? Math.max(0, columns.findLastIndex(one => py >= one.top
        && (px >= one.x.from - gap / 2 || one.x.from === left)));
      const isStrip = begun?.isStrip ?? py > columns[at].bottom + axis, x = columns[at][isStrip ? 'whole' : 'x'];
      const share = Math.max(0, Math.min(1, (px - x.from) / (x.to - x.from)));
      return { at, isStrip, px, view: Math.round(x.low + share * (x.high - x.low)) };
    };
    /** @type {ReturnType<typeof placeOf> | undefined} */
    let begun;
    chart.addEventListener('pointerdown', event => {
      begun = placeOf(event);
      chart.setPointerCapture(event.pointerId);
    });
    chart.addEventListener('pointermove', event => {
      const { view, isStrip } = placeOf(event, begun);
      point(isStrip ? null : view);
    });
    chart.addEventListener('pointerleave', () => point(null));
    chart.addEventListener('pointercancel', () => { begun = undefined; });
    chart.addEventListener('pointerup', event => {
      const start = begun, end = placeOf(event, begun);
      begun = undefined;
      if (start && Math.abs(end.px - start.px) > 8)
        zoom(Math.min(start.view, end.view), Math.max(start.view, end.view));
      else if (end.isStrip) zoom(end.view - length / 2, end.view + length / 2);
      else {
        Object.assign(state, { cursor: end.view, current: end.at });
        explain();
      }
    });
    chart.addEventListener('keydown', event => {
      const cursor = Math.max(from, Math.min(until, state.cursor ?? from));
      const step = columns[0].trace.stride * (event.shiftKey ? 10 : 1);
      /** @param {number} by */
      const move = by => {
        state.cursor = Math.max(whole.low, Math.min(whole.high, cursor + by));
        if (state.cursor < from || state.cursor > until) zoom(from + by, until + by);
        else point(state.cursor);
      };
      /** @param {number} by */
      const choose = by => {
        state.current = Math.max(0, Math.min(columns.length - 1, state.current + by));
        explain();
      };
      const act = { ArrowRight: () => move(step), ArrowLeft: () => move(-step), PageDown: () => move(length),
        PageUp: () => move(-length), ArrowDown: () => choose(1), ArrowUp: () => choose(-1), Enter: explain,
        '+': () => zoom(cursor - length / 4, cursor + length / 4), '-': () => zoom(cursor - length, cursor + length),
      }[event.key];
      if (!act) return;
      event.preventDefault();
      act();
    });
    if (state.cursor !== null && state.cursor >= from && state.cursor <= until) point(state.cursor);
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const traces = seedNow().sets.filter(trace => (only ?? scenario.shown).includes(trace.set));
    const ends = endsOf(traces), [from, until] = traces.length === 0 ? [] : windowOf(traces, ends);
    addChoices(host, traces, from === ends[0] && until === ends[1]);
    const room = roomIn(host, ...only ? [] : setToggles(scenario));
    if (traces.length === 0) return host.append(element('p', { class: 'soft' }, 'No run of these sets has this seed.'));
    const across = Math.max(1, Math.min(traces.length, Math.floor((room.width - left) / 200)));
    const lines = Math.ceil(traces.length / across), each = Math.max(380, room.height / lines);
    const { width } = room;
    const column = (width - left - right + gap) / across;
    const faults = traces.some(trace => trace.faults.length > 0) ? 16 : 0;
    const tall = each - head - faults - 3 * rowHeadHeight() - axis - strip - 3;
    const extents = controllerRows.map((row, i) => {
      const values = traces.flatMap(trace => row.lines.flatMap(line => pointsIn(trace, line.at, from, until)))
        .map(point => point.value);
      return i === 0 ? viewTimeExtent(values, traces) : signedExtent(values);
    });
    const hasTimeouts = traces.some(trace => trace.tcs.length > 0);
    const chart = fill(chartOf(width, Math.floor(each * lines), 'Cruise control by view, one column per parameter set. '
      + 'Arrow keys move, Enter explains, plus and minus zoom.'),
    { tabindex: 0, role: 'application', 'data-subject': `seed ${seedNow().seed}` }, []);
    const columns = traces.map((trace, i) => {
      const start = left + (i % across) * column, top = Math.floor(i / across) * each, isFirst = i % across === 0;
      let below = top + head + faults;
      const rows = controllerRows.map(({ share }, row) =>
        verticalOf(extents[row], below += rowHeadHeight(), below += share * tall));
      if (isFirst) {
        chart.append(...rows.map((y, row) => fill(rowHead(row, extents[row].isLog, hasTimeouts, width),
          { transform: `translate(0 ${y.top - rowHeadHeight() + 1})` }, [])),
        shape('text', { y: below + 14, class: 'axis-label' }, 'View'),
        shape('text', { y: below + axis + 14 }, 'Run'));
      }
      return drawColumn(trace, { top, rows, isFirst, x: scaleOf([from, until], start, start + column - gap, 0),
        whole: scaleOf(ends, start, start + column - gap, 0) });
    });
    chart.append(...columns.map(one => one.group));
    host.append(chart);
    return listen(chart, columns);
  };

  const more = panel.seeds.length < panel.allSeeds
    ? ` The report has ${panel.seeds.length} of ${panel.allSeeds} seeds; run with --seed for another.` : '';
  return { title: 'Controller', draw,
    heading: `Cruise control in one run ${condition ? `under ${condition}` : 'of the base case'}`,
    hint: `Drag to zoom; click the strip below to move; click a view for its leader.${more}` };
};

/**
 * @param {Controller} panel
 * @param {Scenario} scenario
 */
kinds.controller = (panel, scenario) => [controllerTab(panel, scenario, null)];
