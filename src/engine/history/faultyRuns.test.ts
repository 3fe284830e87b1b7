import { range } from 'd3-array';
import { describe, expect } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { findEvidenceProblems } from '#testing/claims/evidence.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { PROTOCOLS, playFaultyRun } from '#testing/engine/faultyRuns.testkit';
import { listBandNames } from '#testing/engine/narration/clicks.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { findBandProblems } from '#testing/web/diagrams/bandTruth.testkit';
import {
  buildSandboxTimeline,
  layOutSandboxTimeline,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { explainRun } from '../narration/facts/explainRun.ts';
import { getOutcomeScope } from '../narration/facts/focus/outcomeScope.ts';
import { describeOutcome } from '../narration/sentences/outcome.ts';
import { listMissingSlots } from '../snapshot/missingSlots.ts';
import { listLackingSlots, listLagsBetween } from './lagTrace.ts';
import { createRunTraceBuilder } from './runTrace.ts';

/** A lag holds only missing slots, and is the same after a fork. */
function checkLags({ branch }, seed) {
  const { trace, length } = branch;
  for (let at = 0; at <= length; at += 7)
    for (const lag of listLagsBetween(trace, at, at)) {
      const lacking = listLackingSlots(lag);
      const missing = listMissingSlots(branch.snapshotAt(at), lag.server);
      expect(missing).toEqual(expect.arrayContaining(lacking));
      expect(lacking.length > 0).toBe(lag.closedAt === null);
    }
  const eventIndex = Math.min(length, trace.actions[0] + 3 * seed);
  const snapshot = branch.snapshotAt(eventIndex);
  const fork = createRunTraceBuilder(branch.run, { trace, eventIndex, snapshot });
  for (let at = eventIndex + 1; at <= length; at++)
    fork.append(at, branch.eventAt(at), branch.recordAt(at), branch.snapshotAt(at));
  expect(fork.snapshot().lags).toEqual(trace.lags);
}

/** The outcome before each request is true, and tells its events in order. */
function checkOutcomes({ branch, sourceAt }, seed) {
  const ends = [...branch.trace.requests.map(({ eventIndex }) => eventIndex - 1), branch.length];
  for (const source of ends.map((at) => sourceAt(at))) {
    const outcome = describeOutcome(
      getOutcomeScope({ ...source, ...explainRun(source) }, branch.run),
    );
    if (!outcome) continue;
    const caption = renderPhrase(outcome.text);
    expect(
      findEvidenceProblems({ ...outcome, text: caption }, source),
      `${seed}: ${caption}`,
    ).toEqual([]);
    const observed = observeRun({
      session: { record: { ...branch, getCurrentRun: () => branch } },
      state: () => source,
    });
    expect(findFalseSentences(caption, observed), `${seed}: ${caption}`).toEqual([]);
  }
}

/** At a dozen moments from the first fault on, the bands are true, complete and in order. */
async function checkBands({ branch: { length, trace }, sourceAt, open }, seed) {
  const session = await open();
  const laptop = { width: 1318, height: 380, em: 14 };
  const [first] = trace.actions;
  for (const at of [...range(first, length, Math.ceil((length - first + 1) / 12)), length]) {
    const source = sourceAt(at);
    session.playback.seek(at);
    const layout = layOutSandboxTimeline(
      session,
      laptop,
      buildSandboxTimeline(session, 'messages'),
    );
    const about = `seed ${seed}, event ${at}: ${listBandNames(layout).join(' | ')}`;
    // A routine reply is drawn, alone, while the caption of a single step is about it.
    const problems = findBandProblems(source, layout).filter(
      (one) => !/^(ack|pong|heartbeat reply)\b.* lacks its request$/.test(one),
    );
    expect(problems, about).toEqual([]);
  }
}

describe.each(PROTOCOLS)('in %s', (protocol) => {
  testSeeds(
    'the lags, outcomes and bands of a faulty run are true',
    40,
    async (seed) => {
      const run = playFaultyRun(protocol, seed);
      checkLags(run, seed);
      checkOutcomes(run, seed);
      await checkBands(run, seed);
    },
    0,
  );
});
