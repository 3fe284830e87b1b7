import { getMainViolation } from '../../check/mainViolation';
import { getMessageCategory, getMessageSlots } from '../../cluster/messages';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { RequestRoute } from '../facts/explainRequest';
import { explainRun } from '../facts/explainRun';
import type { Branch } from '../history/branch';
import type { Action } from '../history/externalEvents';
import type { TracedMessage } from '../history/runTrace';
import { describeProgressObstacle, isOrAre, isUp } from '../snapshot/obstacles';
import { findConsequences } from './consequences';
import { describeState } from './describeState';
import { findRivalry, joinConsequences } from './outcome';
import { describeViolation } from './violationSummaries';
/** The answer to a slide's "What if …?". The question names the actions, so this is the rest of the sandbox's outcome. */
export function describeWhatIfEnd(branch: Branch, actions: readonly Action[]): PhraseOrString {
  const { trace, eventIndex, snapshot, run, departures } = branch;
  if (isBeforePaxos(run.scenario)) return describeLoneDecisions(snapshot);
  const leftAt = departures[0] ?? eventIndex;
  const violation = getMainViolation(snapshot.violations.filter(({ step }) => step >= leftAt));
  if (violation) return describeViolation(violation, snapshot.protocol);
  const obstacle = describeProgressObstacle(snapshot);
  if (obstacle) return obstacle;

  const cursor = { trace, eventIndex, snapshot, run, records: branch };
  // The script's own faults have been explained by its slides.
  const faults = actions.filter((action) => trace.actions.includes(action.eventIndex));
  const source = { ...cursor, ...explainRun(cursor), actions: faults };
  const hit = source.requests.find(({ endedAt }) => endedAt >= leftAt);
  const lostDecision = faults.find(
    ({ event, message }) =>
      event.type === 'drop' && message && getMessageCategory(message.message) === 'decided',
  )?.message;
  if (lostDecision && !hit) return describeLostDecision(snapshot, lostDecision);

  const rivalry = hit ? findRivalry(source) : [];
  if (rivalry.length > 0) return joinConsequences(rivalry);
  const consequences = findConsequences(source).filter(({ at }) => at >= leftAt);
  if (consequences.length === 0) consequences.push(describeState(source, hit));
  const standstill = hit && describeStandstill(snapshot, hit);
  if (standstill) consequences.push({ at: Infinity, text: standstill, isRequired: true });
  if (!hit) consequences.push({ at: 0, text: phrase`no request was hit`, isRequired: true });
  return joinConsequences(consequences);
}

/** Why a proposal stays undecided although a majority is up. */
function describeStandstill(
  { facts, world }: Snapshot,
  { slot, first, attempts }: RequestRoute,
): PhraseOrString | null {
  const { chosen, learned } = getSlotFacts(facts, slot ?? -1);
  const hasClient = attempts.length > 0;
  if (hasClient || learned.length > 0 || isUp(world, first.from)) return null;
  const isDown = `${formatAddress(first.from)} is down`;
  return chosen.length > 0
    ? phrase`no server knows that, because the proposer ${isDown}`
    : phrase`the proposer ${isDown}`;
}

function describeLostDecision({ facts }: Snapshot, { to, message }: TracedMessage): string {
  const { learned } = getSlotFacts(facts, getMessageSlots(message)?.[0] ?? -1);
  const hasLearned = learned.some(({ server }) => server === to);
  return hasLearned
    ? `The decision stands, and ${formatAddress(to)} knows it without that message.`
    : `The decision stands, but ${formatAddress(to)} has not learned it.`;
}

function describeLoneDecisions({ facts }: Snapshot): PhraseOrString {
  const values = new Set(
    getSlotFacts(facts, 0).learned.map(({ value }) => `“${formatValue(value)}”`),
  );
  if (values.size === 0) return phrase`Nothing is decided.`;
  return phrase`${formatList([...values])} ${isOrAre(values.size)} decided.`;
}
