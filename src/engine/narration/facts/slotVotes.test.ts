import { expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { formatBallot } from '#protocols/shared/ballot';
import { LESSON_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getSlotVotes, type SlotBallot } from './slotVotes';

function openAtSlide(id: string, slide: number) {
  const { session } = createTestSession(loadBundled(id));
  session.lesson.goToSlide(Number.POSITIVE_INFINITY);
  session.lesson.goToSlide(slide);
  return session.store.getState();
}

const summarize = ({ ballot, promises, proposals }: SlotBallot): string =>
  [
    formatBallot(ballot),
    ...promises.map(({ acceptor, vote, fate }) => `S${acceptor}:${vote?.value ?? '-'}:${fate}`),
    ...proposals.map(({ value, basis, voters }) => `${basis} ${value} [${voters}]`),
  ].join(' ');

test('lists what each ballot has heard and proposed up to the current event', () => {
  const { ballots } = getSlotVotes(openAtSlide('course/03-adopt-highest', 3), 0);
  expect(ballots.map(summarize)).toEqual([
    '1.S1 S1:-:counted S3:-:counted free apple [1]',
    '1.S2 S2:-:counted S3:-:counted free banana [2]',
    '1.S3 S3:-:counted S1:apple:counted forced apple [3]',
    '2.S1 S1:apple:counted S2:banana:inFlight',
  ]);
});

test('a proposer that adopts the lowest vote goes against the rule', () => {
  const { ballots } = getSlotVotes(openAtSlide('course/03-highest-ballot', 3), 0);
  expect(ballots.at(-1)).toMatchObject({
    highestReport: { value: 'banana' },
    proposals: [{ value: 'apple', basis: 'againstRule', isChosen: true }],
  });
});

test.each(['basic', 'multi', 'pmmc'])(
  'in the correct runs of %s, every proposal follows the rule',
  { tags: ['slow'] },
  (protocol) => {
    const bases = new Set<string>();
    // No listed PMMC lesson has a leader that must adopt a value.
    for (const id of [...LESSON_IDS, 'pmmc/takeover']) {
      const { cluster } = loadBundled(id);
      if (cluster.protocol !== protocol || cluster.broken?.length) continue;
      const state = openAtSlide(id, Number.POSITIVE_INFINITY);
      for (let slot = 0; slot <= 6; slot++) {
        const proposals = getSlotVotes(state, slot).ballots.flatMap((one) => one.proposals);
        for (const { basis } of proposals)
          bases.add(basis === 'againstRule' ? `${id}, slot ${slot}` : basis);
        expect(proposals.find(({ isChosen }) => isChosen)?.value).toBe(
          getSlotFacts(state.snapshot.facts, slot).chosen[0]?.value,
        );
      }
    }
    expect([...bases].sort()).toEqual(['forced', 'free']);
  },
);
