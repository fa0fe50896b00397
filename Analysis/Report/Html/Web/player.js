// The Replay tab: one or two runs above the node timeline. One cursor, `TimelineState.at`, drives all its parts.

/** At normal speed, any run plays in this many seconds. */
const playSeconds = 40;

/** With reduced motion, playing shows each chapter for this many seconds instead. */
const chapterSeconds = 3;

/** Ends the listeners and timers of the Replay tab as it was last drawn. */
let playerLife = new AbortController();

/**
 * What the report lacks of a run that it cannot play in full.
 * @param {RunPanel} panel
 * @param {RunKey & Partial<Run>} run
 */
const lackText = (panel, run) => panel.isStored
  ? `The report has no room for ${run.all ? 'this run\'s story, chain, leaders, membership and catching up'
    : 'this run'}. To play it, repeat the command with --set ${quoted(run.set)} --seed ${run.seed}.`
  : `Not stored: the run's story, chain, ${run.all?.length ? 'leaders, membership and catching up' : 'and nodes'}`
    + '. Shards and some other builds do not record them. To play the run, simulate it with another --out.';

/**
 * One run's half of the tab. `start` needs the finished layout, and returns the function that shows a moment.
 * @param {RunPanel} panel
 * @param {Scenario} scenario
 * @param {Run} run
 * @param {HTMLElement[]} controls
 */
const stageOf = (panel, scenario, run, controls) => {
  const { played } = run, status = element('span', { class: 'status' }), host = element('div', { class: 'nodes' });
  // All captions share one grid cell, so that the picture keeps its size while the run plays.
  const captions = (played?.chapters ?? []).map(one =>
    element('p', { class: one.isTrouble ? 'trouble' : '' }, element('b', {}, one.time), ' ', one.text));
  const note = element('small', {}, run.note ?? '');
  const box = element('div', { class: 'stage' },
    element('div', { class: 'stage-head' }, ...controls, status, ...captionOf(setNotes(run.set, [scenario]))),
    played ? element('h2', {}, played.headline, ' ', note)
      : element('p', { class: 'lack' }, lackText(panel, run), ' ', note),
    host, element('div', { class: 'captions' }, ...captions));
  /** @param {boolean} isSecond @param {(node: string) => void} choose */
  const start = (isSecond, choose) => {
    const paint = run.all[0]?.states && host.clientWidth > 0
      ? drawStage(host, run, choose, host.closest('.only-nodes') ? stageSizes.large : stageSizes.usual) : null;
    /** @param {number} time @param {number | undefined} preferred @param {string | undefined} node */
    return (time, preferred, node) => {
      const at = Math.min(time, run.seconds), key = played?.chapters[played.opens];
      // Two runs with the same problem tell it together, even if the second sees it a moment later.
      const isDue = isSecond && key?.isTrouble && at < key.at && key.at < at + 1;
      const index = played ? chapterAt(played, isDue ? key.at : at, preferred) : -1;
      captions.forEach((one, i) => one.classList.toggle('current', i === index));
      status.textContent = [time > at && `ended at ${clockText(run, at)}`,
        run.events?.phases.findLast(one => one.from <= at)?.story, played && `view ${chainAt(played, at).view}`,
        played && played.resolution > 1 && `sampled every ${secondsText(played.resolution / 1000)}`,
      ].filter(Boolean).join(' · ');
      paint?.(at, played?.chapters[index]?.nodes ?? [], node);
    };
  };
  return { box, start };
};

/**
 * The buttons, the slider and the keys that move the cursor.
 * @param {Scenario} scenario
 * @param {Run} run
 * @param {number} seconds
 * @param {() => void} paint
 */
const transportOf = (scenario, run, seconds, paint) => {
  const state = timelineState(scenario), { signal } = playerLife, { played } = run, speeds = [0.05, 0.25, 1, 4];
  const now = () => Math.min(seconds, state.at ?? played?.chapters[played.opens].at ?? 0);
  const slider = element('input', { type: 'range', id: 'time', max: seconds, step: 0.001, 'aria-label': 'Time' });
  const clock = element('b', { id: 'clock' });
  let frame = 0;
  const refresh = () => {
    slider.value = String(now());
    slider.ariaValueText = clock.textContent = clockText(run, now());
    if (play.textContent !== (state.isPlaying ? 'Pause' : 'Play'))
      play.textContent = state.isPlaying ? 'Pause' : 'Play';
    paint();
    updateAddress();
  };
  /** @param {number} at @param {number} [chapter] */
  const seek = (at, chapter) => {
    Object.assign(state, { at: Math.round(1000 * Math.max(0, Math.min(seconds, at))) / 1000, chapter });
    refresh();
  };
  /** @param {number} step */
  const turn = step => {
    if (!played) return seek(now() + step * seconds / 10);
    const order = played.chapters.map(({ at }, i) => ({ at, i })).sort((a, b) => a.at - b.at);
    const current = chapterAt(played, now(), state.chapter), from = order.findIndex(one => one.i === current);
    const next = order[step < 0 && order[from]?.at < now() ? from : from + step];
    return next ? seek(next.at, next.i) : seek(step * seconds, current);
  };
  /** @param {number} last */
  const advance = last => {
    frame = requestAnimationFrame(time => {
      if (signal.aborted || !state.isPlaying) return;
      const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches, speed = state.speed ?? 1;
      const passed = (time - last) / 1000, step = Math.min(passed, 0.25) * speed * seconds / playSeconds;
      if (isCalm ? passed * speed < chapterSeconds : passed < 0.25 && step < 0.002) return advance(last);
      if (isCalm) turn(1);
      else seek(now() + Math.max(step, 0.001));
      return now() < seconds ? advance(time) : toggle();
    });
  };
  const toggle = () => {
    state.isPlaying = !state.isPlaying;
    cancelAnimationFrame(frame);
    seek(state.isPlaying && (state.at === undefined || now() >= seconds) ? 0 : now(), state.chapter);
    advance(performance.now());
  };
  const play = button(toggle, { id: 'play', class: 'primary' });
  slider.addEventListener('input', () => seek(slider.valueAsNumber));
  addEventListener('keydown', event => {
    const target = /** @type {HTMLElement} */ (event.target), step = event.shiftKey ? 1 : seconds / 100;
    const act = { ' ': toggle, PageDown: () => turn(1), PageUp: () => turn(-1), Home: () => seek(0),
      End: () => seek(seconds), ArrowRight: () => seek(now() + step), ArrowLeft: () => seek(now() - step) }[event.key];
    if (!act || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey
      || target.matches(event.key === ' ' ? 'select, button:not([role=tab])' : 'select')) return;
    event.preventDefault();
    act();
  }, { signal });
  advance(performance.now());
  const marks = (played?.chapters ?? []).map(one => {
    const mark = element('i', { class: one.isTrouble ? 'trouble' : '' });
    mark.style.left = `${100 * one.at / seconds}%`;
    return mark;
  });
  const bar = element('div', { class: 'transport' },
    element('div', { class: 'buttons' }, button(() => turn(-1), { 'aria-label': 'Previous chapter' }, '‹'), play,
      button(() => turn(1), { 'aria-label': 'Next chapter' }, '›')),
    element('div', { class: 'track' }, element('div', {}, ...marks), slider));
  const speed = selector('Speed', speeds.map(one => `${one}×`), speeds.indexOf(state.speed ?? 1),
    at => { state.speed = speeds[at]; });
  return { bar, tools: element('div', { class: 'tools' }, clock, speed), now, seek, refresh };
};

/**
 * @param {RunPanel} panel
 * @param {Scenario} scenario
 * @returns {Tab}
 */
const replayTab = (panel, scenario) => {
  const state = timelineState(scenario);

  /**
   * @param {HTMLElement} card
   * @param {Run[]} runs
   */
  const drawRuns = (card, runs) => {
    const [run] = runs, seconds = Math.max(...runs.map(one => one.seconds)), second = besideSelector(panel, state);
    const swap = button(() => {
      Object.assign(chooseRun(scenario, runs[1]), { beside: run.set });
      redraw();
    }, { title: 'Show the story and the timeline of this set' }, 'Swap');
    const stages = runs.map((one, i) => stageOf(panel, scenario, one,
      i > 0 ? [second, swap] : [...runSelectors(panel, scenario), ...(runs.length > 1 ? [] : [second])]));
    const { bar, tools, now, seek, refresh } = transportOf(scenario, run, seconds, () => {
      painters.forEach((paint, i) => paint(now(), i === 0 ? state.chapter : undefined, state.node));
      markTimeline?.(now());
      markList(now());
    });
    const plot = element('div', { class: 'plot' }), lists = element('div', { class: 'lists' });
    const row = element('div', { class: 'stages' }, ...stages.map(stage => stage.box));
    const spoken = element('p', { class: 'spoken', 'aria-live': 'polite' });
    const { only } = state, parts = [undefined, 'nodes', 'timeline'];
    tools.append(selector('Show', ['Both', 'Nodes', 'Timeline'], parts.indexOf(only), i => { state.only = parts[i]; }));
    card.append(element('div', { class: 'remote' }, bar, tools), row,
      ...only === 'nodes' ? [] : [element('div', { class: 'below' }, plot, lists)], spoken);
    if (only === 'timeline') {
      stages.at(-1)?.box.firstElementChild?.append(button(
        () => download(plot, 'Node timeline', [{ ...scenario, name: run.scenario ?? scenario.name }]),
        { class: 'download', 'aria-label': 'Download SVG: Node timeline' }, '↓ SVG'));
    } else row.after(stageLegend(runs, row.clientWidth));
    const markTimeline = only === 'nodes' ? null : drawTimeline(plot, scenario, run, seconds, now, seek);
    let markList = drawLists(lists, scenario, runs, seek);
    const painters = stages.map((stage, side) => stage.start(side > 0, node => {
      const [own] = runs[side].all.filter(one => one.name === node);
      Object.assign(state, { node, side, aside: 'node', row: side === 0 ? node : undefined, only: undefined });
      if (only) return redraw();
      spoken.textContent = `${node}: ${stateText(runs[side], stateAt(own, now()))}`;
      markList = drawLists(lists, scenario, runs, seek);
      return refresh();
    }));
    refresh();
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    playerLife.abort();
    playerLife = new AbortController();
    const { run, beside, near } = chosenRuns(panel, state);
    const card = element('section', { class: `panel card player ${state.only ? `only-${state.only}` : ''}` });
    host.append(card);
    if (run?.all.length) return drawRuns(card, beside ? [run, beside] : [run]);
    const key = run ?? { scenario: state.scenario, set: state.set ?? near.set, seed: state.seed ?? near.seed };
    return card.append(element('div', { class: 'stage-head' }, ...runSelectors(panel, scenario)),
      element('p', { class: 'lack' }, run ? lackText(panel, run)
        : `The report does not include seed ${key.seed} of ${key.set}. This command tells its story:`),
      element('code', {}, runCommand(scenario, key)), ...caseList(scenario, key.set));
  };

  const leave = () => {
    playerLife.abort();
    state.isPlaying = false;
  };

  return { title: 'Replay', isBare: true, draw, leave, address: () => describeReplay(panel, state),
    hint: 'Space: play. Page Up, Page Down: chapters. Arrows: time. Click a node for its history.' };
};
