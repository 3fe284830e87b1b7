import { describe, expect, test } from 'vitest';
import { playToEnd } from '#testing/engine/branch.testkit';
import { TAKEOVER_SCRIPT } from '#testing/engine/narration/takeoverScripts.testkit';
import type { Branch } from '../history/branch.ts';
import { formatLogCellLabel, getLogCell } from './logCells.ts';
import { getProtocolLabels } from './protocolLabels.ts';

const namesIn = ({ snapshot }: Branch, seq: number) =>
  snapshot.world.nodes.map(({ address }) =>
    formatLogCellLabel(getLogCell(snapshot, address, seq), getProtocolLabels(snapshot.protocol)),
  );

const start = (peer: string, value: string) => ({ start: { peer, seq: 0, value } });
const deliver = (from: string, to: string, kind: string) => ({ deliver: { from, to, kind } });

/** Apple has one vote. Then S3 gets pear chosen, with only S2 and S3 involved. */
const PEAR = [
  start('S1', 'apple'),
  deliver('S1', 'S2', 'prepare'),
  deliver('S2', 'S1', 'promise'),
  start('S3', 'pear'),
  deliver('S3', 'S2', 'prepare'),
  deliver('S2', 'S3', 'promise'),
  deliver('S3', 'S2', 'accept'),
];

describe('a chosen value that a server does not know', () => {
  test('marks a vote for it, and distinguishes a vote for another value', () => {
    expect(namesIn(playToEnd(PEAR, { protocol: 'basic' }), 0)).toEqual([
      'S1, instance 0, accepted 1.S1: apple, another value is chosen',
      'S2, instance 0, accepted 1.S3: pear, chosen but not known here',
      'S3, instance 0, accepted 1.S3: pear, chosen but not known here',
    ]);
  });

  test('is matched by value, whatever ballot the server voted in', () => {
    const same = PEAR.map((step) => ('start' in step ? start(step.start.peer, 'fig') : step));
    expect(namesIn(playToEnd(same, { protocol: 'basic' }), 0)[0]).toBe(
      'S1, instance 0, accepted 1.S1: fig, chosen but not known here',
    );
  });

  test('is also marked on a server without a vote', () => {
    const chosen = PEAR.slice(3);
    const untouched = playToEnd(chosen, { protocol: 'basic' });
    expect(namesIn(untouched, 0)[0]).toBe('S1, instance 0, untouched, chosen but not known here');
    const promised = playToEnd([...chosen, deliver('S3', 'S1', 'prepare')], { protocol: 'basic' });
    expect(namesIn(promised, 0)[0]).toBe(
      'S1, instance 0, promised 1.S3, chosen but not known here',
    );
  });

  test('with a leader: the vote of a deposed leader', () => {
    expect(namesIn(playToEnd(TAKEOVER_SCRIPT), 1)).toEqual([
      'S1, slot 1, accepted 1.S1: A, another value is chosen, server down',
      'S2, slot 1, accepted 1.S3: no-op, chosen but not known here',
      'S3, slot 1, decided: no-op',
    ]);
  });

  test('contradicts a decision caused by a bug', () => {
    const wrong = playToEnd(PEAR, { protocol: 'basic', broken: ['small-vote-quorum'] });
    expect(namesIn(wrong, 0)).toEqual([
      'S1, instance 0, decided: apple, another value is chosen',
      'S2, instance 0, accepted 1.S3: pear, chosen but not known here',
      'S3, instance 0, decided: pear',
    ]);
  });
});
