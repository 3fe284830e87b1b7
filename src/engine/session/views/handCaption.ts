/* The captions of *Be the network* in Multi-Paxos, which describe the user's latest click. */

import { joinPhrases, type PhraseOrString, phrase } from '#protocols/shared/phrase';
import {
  formatServers,
  formatSlotRange,
  nameNewValue,
  nameValue,
} from '#protocols/shared/ruleText';
import type { Value } from '#protocols/shared/value';
import type { RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { cite, type Statement } from '../../narration/facts/evidence.ts';
import { type EventSummary, getEventSummary } from '../../narration/sentences/eventSummary.ts';
import { describeHeadline } from '../../narration/sentences/narrator.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import type { SessionState } from '../state/state.ts';
import { getEventEvidence } from './captionEvidence.ts';

const INSTRUCTIONS =
  'You are the network. Send a request or let a server time out, then click each message that should arrive.';

/** The most open slots that the caption of an election names. */
const MAX_NAMED_SLOTS = 3;

export function describeHandClick(state: SessionState): Statement {
  const { eventIndex, snapshot, records, captionTopic } = state;
  const summary = getEventSummary(records, eventIndex);
  if (!summary || captionTopic === 'newRun') return cite(INSTRUCTIONS, {});
  const text =
    describeTakeover(summary, snapshot) ??
    describeDecision(summary, state) ??
    describeMiscount(summary) ??
    describeHeadline(summary);
  return cite(text, getEventEvidence(eventIndex, records));
}

function findFacts({ details }: EventSummary, rule: string): RuleFacts | undefined {
  const item = details.find((one) => one.rule === rule);
  return item && 'because' in item ? item.because : undefined;
}

/**
 * Says what a new leader proposes in each open slot. Returns null if the event is no election, or
 * leaves no or many slots open.
 */
function describeTakeover(
  { headline, details }: EventSummary,
  snapshot: Snapshot,
): PhraseOrString | null {
  if (headline.rule !== 'leader.lead' || !('node' in headline)) return null;
  const steps = details.flatMap((item) => {
    if (!('because' in item)) return [];
    const { slot, value } = item.because as { slot: number; value: string };
    if (item.rule === 'leader.adopt') return phrase`adopts ${nameValue(value)} in slot ${slot}`;
    if (item.rule !== 'leader.fillGap') return [];
    return phrase`fills slot ${slot} with ${nameNewValue(value)}`;
  });
  const last = steps.pop();
  if (!last || steps.length >= MAX_NAMED_SLOTS) return null;
  const { promises = [] } = getServerView(snapshot, headline.node, 1).leadership ?? {};
  const voters = formatServers(promises.toSorted((a, b) => a - b));
  const deeds = steps.length > 0 ? phrase`${joinPhrases(steps)} and ${last}` : last;
  return phrase`${formatAddress(headline.node)} has promises from ${voters}, and leads. It ${deeds}.`;
}

/**
 * Returns another value that some server still holds in a slot which the leader filled as a hole
 * when it was elected, or null if there is none.
 */
function findUnreported(state: SessionState, leader: Address, slot: number): Value | null {
  const { trace, eventIndex, records, snapshot } = state;
  const won = trace.notables.findLast(
    (one) => one.kind === 'lead' && one.server === leader && one.eventIndex <= eventIndex,
  );
  const filling = records
    .recordAt(won?.eventIndex ?? 0)
    ?.explanations.find(({ rule, because }) => rule === 'leader.fillGap' && because.slot === slot);
  if (!filling) return null;
  const held = snapshot.world.nodes.map(({ address }) => getLogCell(snapshot, address, slot).value);
  return held.find((value) => value !== null && value !== filling.because.value) ?? null;
}

/**
 * Says that a leader has decided a no-op in place of a value that it did not hear of, that the slot
 * must wait for an earlier one, or that later slots were waiting for it. Returns null for any other
 * event.
 */
function describeDecision(summary: EventSummary, state: SessionState): PhraseOrString | null {
  const { headline } = summary;
  if (headline.rule !== 'leader.decide' || !('because' in headline)) return null;
  const { slot, value } = headline.because as { slot: number; value: string };
  const unreported = findUnreported(state, headline.node, slot);
  const leader = formatAddress(headline.node);
  const knows = unreported
    ? phrase`The majority that elected ${leader} did not report ${nameValue(unreported)}, so ${nameValue(value)} is now decided in slot ${slot}`
    : phrase`${leader} now knows that ${nameValue(value)} is decided in slot ${slot}`;
  const execution = findFacts(summary, 'learner.execute');
  const last = Number(execution?.last ?? slot);
  if (last > slot)
    return phrase`${knows}. ${unreported ? leader : 'It'} can also apply ${formatSlotRange(slot + 1, last)}, which had to wait.`;
  const hole = findFacts(summary, 'learner.hole');
  if (hole && !execution)
    return phrase`${knows}, but ${unreported ? `${leader} ` : ''}cannot apply it before slot ${Number(hole.hole)}.`;
  return unreported ? phrase`${knows}.` : null;
}

/** Adds to the caption of a broken rule that the vote which a leader has counted was a rejection. */
function describeMiscount(summary: EventSummary): PhraseOrString | null {
  const isRejection = findFacts(summary, 'leader.countVote')?.accepted === false;
  if (!isRejection || !('said' in summary.headline)) return null;
  return phrase`${describeHeadline(summary)} That answer was a rejection, so a value could be decided without a majority.`;
}
