import { describe, expect, test } from 'vitest';
import { says } from '#testing/captions.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { placeStubLabel } from '../layout/placeStubLabel.ts';
import { getText } from '../types/marks.ts';

describe.each([
  ['basic', [1], [2, 3]],
  ['basic', [1, 2], [3, 4, 5]],
  ['multi', [2], [1, 3]],
  ['multi', [1, 2], [3, 4, 5]],
  ['pmmc', [3], [1, 2]],
])('in %s with %j cut off from %j', (protocol, ...groups) => {
  function putInPartition() {
    const run = openRun({ protocol, peers: groups.flat().length });
    run.call();
    run.rest();
    run.act({ type: 'partition', groups });
    run.call(0, 'put', 'y');
    return run;
  }

  test('the caption and the tally say that the minority lacks a majority', {
    tags: ['slow'],
  }, () => {
    const run = putInPartition();
    for (let stop = 0; stop < 2 && !run.caption().includes('cannot'); stop++) run.goByPhase(1);
    expect(run.caption()).toMatch(says.majorityUnreachable());
    expect(
      findFalseMilestoneSentences(run.caption(), run.state().captionTopic, observeRun(run)),
    ).toEqual([]);
    run.rest();
    const { columns } = run.model('ballots').columns;
    const failed = columns.filter(({ name }) => name.includes('no majority'));
    expect(failed).not.toEqual([]);
    for (const { repliesTo } of failed) expect(groups[0]).toContain(repliesTo);
  });

  test('the timeline ends on the latest request', { tags: ['slow'] }, () => {
    const run = putInPartition();
    run.rest();
    for (const value of ['z', 'w']) {
      run.call(0, 'put', value);
      run.rest();
      const { arrows, columns } = run.layout();
      const names = [
        ...arrows.map(({ arrow }) => arrow.name),
        ...(columns?.columns ?? []).map(({ column }) => column.name),
      ];
      expect(names.filter((name) => /decided|^(accept|p2a).*received/.test(name)).join()).toContain(
        `a=${value}`,
      );
    }
  });
});

test.each([[[1]], [[2]], [[3]], [[1, 3]], [[1, 2, 3]]])(
  'a request to %j is labelled as ignored unless the leader gets it',
  { tags: ['slow'] },
  (servers) => {
    const run = openRun({ protocol: 'multi' });
    run.put(0, servers);
    run.rest();
    const notes = run
      .layout()
      .labels.filter(({ request }) => getText(request.rows).includes('ignored'));
    expect(notes.map(({ request }) => request.note.lane)).toEqual(
      servers.includes(2) ? [] : servers.slice(-1),
    );
  },
);

test.each([
  ['basic', 2],
  ['basic', 3],
  ['multi', 1],
  ['multi', 3],
  ['pmmc', 1],
])('a stub in %s names its receiver, S%i', (protocol, node) => {
  const run = openRun({ protocol });
  run.act({ type: 'crash', node });
  run.call();
  run.rest();
  expect(placeStubLabel(run.layout())?.text).toBe(`to S${node}`);
});
