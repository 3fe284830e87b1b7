import { describe, expect, test } from 'vitest';
import { decodeScenario } from '../scenario/format';
import { createTestSession } from '../session/session.testkit';
import {
  createLayoutStore,
  getFrontPanel,
  getVisibleColumns,
  PANEL_NAMES,
  parsePanelColumns,
  setMaximizedPanel,
  setPanelVisible,
  showPanel,
  syncLayoutWithLesson,
} from './layout';

const seen = (layout: ReturnType<typeof createLayoutStore>, hasClerks = false) =>
  getVisibleColumns(layout.getState(), hasClerks);

describe('the layout', () => {
  test('has a place for every panel', () => {
    const all = [...PANEL_NAMES].sort();
    expect(seen(createLayoutStore(), true).flat(2).sort()).toEqual(all);
    expect(seen(createLayoutStore()).flat(2).sort()).toEqual(
      all.filter((name) => name !== 'Key/value'),
    );
  });

  test('closes the gap left by a hidden panel or column', () => {
    const layout = createLayoutStore();
    setPanelVisible(layout, 'Log', false);
    expect(seen(layout)[1]).toEqual([['Timeline']]);
    setPanelVisible(layout, 'Timeline', false);
    expect(seen(layout)).toHaveLength(2);
    setPanelVisible(layout, 'Log', true);
    expect(seen(layout)[1]).toEqual([['Log']]);
  });

  test('never hides its last panel', () => {
    const layout = createLayoutStore();
    for (const panel of PANEL_NAMES) setPanelVisible(layout, panel, false);
    expect(seen(layout, true).flat(2)).toHaveLength(1);
  });

  test.each([
    [
      2,
      3,
      [
        [['Cluster'], ['Events']],
        [['Timeline'], ['Log'], ['Inspector', 'Safety']],
      ],
    ],
    [
      2,
      2,
      [
        [['Cluster'], ['Events', 'Inspector', 'Safety']],
        [['Timeline'], ['Log']],
      ],
    ],
    [2, 1, [[['Cluster', 'Events']], [['Timeline', 'Log', 'Inspector', 'Safety']]]],
    [1, 2, [[['Cluster'], ['Timeline', 'Log', 'Inspector', 'Events', 'Safety']]]],
    [1, 1, [[['Cluster', 'Timeline', 'Log', 'Inspector', 'Events', 'Safety']]]],
  ])('groups panels as tabs when there is room for %i by %i', (across, down, columns) => {
    expect(getVisibleColumns(createLayoutStore().getState(), false, { across, down })).toEqual(
      columns,
    );
  });

  test('reveals a requested panel, wherever it was', () => {
    const layout = createLayoutStore({ columns: [[['Cluster']]], hidden: ['Safety'], full: 'Log' });
    showPanel(layout, 'Safety');
    expect(layout.getState()).toMatchObject({ full: 'Safety', hidden: [], columns: null });
    expect(getFrontPanel(layout.getState(), ['Events', 'Safety'])).toBe('Safety');
    setMaximizedPanel(layout, null);
    showPanel(layout, 'Log');
    expect(layout.getState().full).toBeNull();
  });
});

test('a slide’s panels are shown only during that slide', () => {
  const cluster = { protocol: 'basic', peers: 3 };
  const script = [
    { say: 'A' },
    { run: 5 },
    { say: { text: 'B', show: ['cluster', 'log'] } },
    { run: 5 },
    { say: 'C' },
  ];
  const decoded = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: 'x',
      cluster,
      playback: { speed: 1, step: 'beats' },
      script,
    }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  const { session } = createTestSession(decoded.scenario);
  const layout = createLayoutStore();
  syncLayoutWithLesson(layout, session);
  session.lesson.nextSlide();
  expect(seen(layout)).toEqual([[['Cluster']], [['Log']]]);
  session.lesson.nextSlide();
  expect(layout.getState().columns).toBeNull();
  session.lesson.previousSlide();
  session.lesson.setSteppingMode('events');
  expect(layout.getState().columns).toBeNull();

  // A bundled lesson leaves the sandbox layout unchanged.
  session.open(decoded.scenario, 'its-id');
  session.lesson.nextSlide();
  expect(session.store.getState().lesson.show).toEqual(['cluster', 'log']);
  expect(layout.getState().columns).toBeNull();
});

test.each([
  ['cluster;timeline,log', [[['Cluster']], [['Timeline'], ['Log']]]],
  ['Log', [[['Log']]]],
  ['keyvalue;key/value', [[['Key/value']]]],
  ['nothing;,;log', [[['Log']]]],
  ['', null],
  ['nothing', null],
])('a link asks for the panels %j', (text, columns) => {
  expect(parsePanelColumns(text)).toEqual(columns);
});
