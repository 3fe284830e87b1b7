import { cross, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { sampleCases } from '../../lib/scale.testkit';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { buildPicture, openRun } from '../../session/facts/clicks.testkit';
import { getText } from '../../ui/diagrams/timeline/model';

const OUTAGES = {
  crashed: (node) => [
    { type: 'crash', node, storage: 'kept' },
    { type: 'restart', node },
  ],
  'cut off': (node) => [
    { type: 'partition', groups: [[node], [1, 2, 3].filter((one) => one !== node)] },
    { type: 'heal' },
  ],
};

const getColumns = (run) => buildPicture(run.source(), 'messages').columns.columns;
const getNames = (run) => getColumns(run).map(({ name }) => name);

/** Every slot that was first decided between the first column and the arrows has a column. */
function expectNoGap(run): void {
  const { columns, firstStep } = buildPicture(run.source(), 'messages');
  const start = columns.columns[0]?.firstStep ?? Infinity;
  const keys = run
    .state()
    .trace.slotEvents.filter(
      (one) => one.isFirst && one.eventIndex > start && one.eventIndex < firstStep,
    )
    .map(({ slot }) => `decided ${slot}`);
  expect(columns.columns.map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
}

function finish(run): void {
  while (run.goByPhase(1).length > 0) expectNoGap(run);
}

function put(run, count): void {
  for (const value of range(count)) {
    run.call(0, 'put', String(value));
    finish(run);
  }
}

describe.each(PROTOCOL_NAMES)('the columns beside a round in %s', (protocol) => {
  for (const [word, node, before] of sampleCases(cross(Object.keys(OUTAGES), [1, 2, 3], [1, 5])))
    test(`explain the return of S${node}, ${word} after ${before} requests, and then let it go`, {
      tags:
        protocol === 'basic' && word === 'crashed' && node === 3 && before === 1 ? [] : ['slow'],
    }, () => {
      const run = openRun({ protocol, peers: 3 });
      const [fault, repair] = OUTAGES[word](node);
      put(run, before);
      run.act(fault);
      put(run, 4);
      expect(getNames(run)).toEqual([]);
      const { labels } = run.layout('messages');
      expect(labels.map(({ request }) => getText(request.rows)).join()).toContain(word);

      run.act(repair);
      finish(run);
      expect(getNames(run).join()).toMatch(/crashed|partition/);
      const [faultAt, repairAt] = run.state().trace.actions;
      const missed = getColumns(run).filter(
        ({ group, firstStep }) => group && firstStep > faultAt && firstStep < repairAt,
      );
      expect(missed.length).toBeGreaterThan(2);
      expect(missed.flatMap(({ marks }) => marks.map(({ lane }) => lane))).not.toContain(node);

      put(run, 2);
      expect(getNames(run).join()).not.toMatch(/crashed|restarted|Network|catches up/);
    });
});

test('a cut link keeps its column while it lasts, since no lane names it', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.act({ type: 'cut', link: { from: 2, to: 3 } });
  put(run, 3);
  expect(getNames(run)[0]).toBe('Network: S2 → S3 cut');
});
