import { expect, test } from 'vitest';
import { getSlotVotes } from '#engine/narration/facts/ballots/slotVotes';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { describeBallot } from './describeBallot.ts';

/** The sentences for a slot at the end of a bundled scenario. */
function describeSlot(id: string, slot: number): readonly string[] {
  const { session } = createTestSession(getBundledScenarios('.').load(`${id}.json`));
  session.lesson.goToSlide(Number.POSITIVE_INFINITY);
  const { snapshotAt } = session.record;
  const { ballots, majority } = getSlotVotes({ ...session.store.getState(), snapshotAt }, slot);
  return ballots.map((ballot) =>
    describeBallot(ballot, majority)
      .map((part) => (typeof part === 'string' ? part : part.value))
      .join(''),
  );
}

test('says who promised each ballot, and whether its value was free or forced', () => {
  expect(describeSlot('hole-and-no-op', 0)).toEqual(
    expect.arrayContaining([
      'S1, S2 and S3 promised; the proposer received 1 of the 2 promises needed and proposed nothing.',
      'S2 and S3 promised; no vote was reported, so the proposer could pick any value: no-op.',
      // S3 learned the decision before S2’s promise arrived.
      'S2 and S3 promised; the proposer received 1 of the 2 promises needed in time and proposed nothing.',
      'S1 and S3 promised (S2 too, but the proposer went on without it); the highest vote reported was no-op in 2.S2, so that value was forced.',
    ]),
  );
});

test.each([
  ['keep-own-value', 0, 'was A in 1.S1, but B was proposed, which breaks the rule.'],
  ['ignore-P1B', 1, 'was A in 1.S1, but no-op was proposed, which breaks the rule.'],
  ['ignore-P1B', 9, 'promised, and nothing was proposed here.'],
  ['scout-needs-one', 1, '1 of the 2 promises needed, but c was proposed, which breaks the rule.'],
  ['same-ballots', 0, 'the ballot has both A and B, which breaks the rule.'],
  // The proposer is right here: its own acceptor has overwritten the higher vote.
  ['accept-keeps-np', 0, 'the highest vote reported was A in 1.S1, so that value was forced.'],
])('describes what happened with the bug %s', (bug, slot, ending) => {
  expect(describeSlot(`bugs/${bug}`, slot).join('\n')).toContain(ending);
});
