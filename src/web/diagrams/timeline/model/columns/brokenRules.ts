/*
 * Marks in the *Ballots* view the event that caused a wrong outcome, such as two values being
 * chosen. If there is no wrong outcome yet, it marks the first broken protocol rule.
 */

import { getLapse, listBetween } from '#engine/history/traceQueries';
import type { Contest } from '#engine/narration/facts/ballots/contest';
import {
  type BallotPhase,
  isCountedPromise,
  isVote,
  listPhases,
} from '#engine/narration/facts/ballots/phases';
import { findOwnBreach } from '#engine/narration/sentences/describeLapse';
import { getMainHarm, getMainViolation } from '#engine/safety/mainViolation';
import { findBug } from '#engine/scenario/bugCatalogue';
import type { Lapse } from '#engine/scenario/lapse';
import { getComparison } from '#protocols/api/properties/comparedValues';
import { VIOLATION_TITLES, type Violation } from '#protocols/api/properties/property';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { pluralize } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import type { Column, ColumnMark, ColumnsModel } from '../../types/columns.ts';
import type { Label } from '../../types/marks.ts';
import { type ColumnSource, getChip } from './columnParts.ts';

/**
 * A broken protocol rule as the *Ballots* view shows it: what the server on `lane` did (`deed`),
 * what it should have done (`duty`), and in which column.
 */
interface Breach {
  readonly lane: number;
  readonly deed: string;
  readonly duty: string;
  isIn(column: Column): boolean;
}

/** An event at which a server departed from the protocol. */
interface Departure {
  readonly step: number;
  readonly server: Address;
  readonly slot: number | null;
  readonly property: string;
  /**
   * The violation of a rule at this event. It is null if the event is blamed for a later wrong
   * outcome but breaks no rule by itself.
   */
  readonly violation: Violation | null;
}

export function markBrokenRule(
  source: ColumnSource,
  contest: Contest,
  model: ColumnsModel,
): ColumnsModel {
  const departure = findDeparture(source);
  const isInSlot = departure !== null && (departure.slot ?? contest.slot) === contest.slot;
  const breaches = isInSlot ? [...listBreaches(source, contest, departure)] : [];
  const violation = describeHarm(source, contest);
  const lapse = isInSlot ? getLapse(source) : null;
  if (lapse && breaches.length === 0) breaches.push(...listEarlyDecisions(source, contest, lapse));
  const marked = model.columns.map((one) =>
    lapse && breaches.length === 0 ? markBug(one, lapse) : one,
  );
  if (lapse) breaches.push(...listFurtherBreaches(source, contest, lapse));
  if (breaches.length === 0) return { ...model, columns: marked, violation };
  const columns = marked.map((column) => {
    const own = breaches.filter((one) => one.isIn(column));
    // A broken rule may have ignored any of the promises.
    return own.length > 0 ? own.reduce(blame, column) : { ...column, isRoutine: false };
  });
  return { ...model, columns, violation };
}

const toDeparture = (violation: Violation): Departure => ({
  step: violation.step,
  server: Number(violation.because.server),
  slot: violation.proof.position,
  property: violation.property,
  violation,
});

const isQuorumRule = (property: string): boolean =>
  property === 'MP-quorum' || property === 'SD-quorum-distinct';

function findDeparture(source: ColumnSource): Departure | null {
  const { violations, protocol } = source.snapshot;
  if (!getMainHarm(violations)) {
    const first = getMainViolation(violations);
    return first && toDeparture(first);
  }
  const lapse = getLapse(source);
  if (!lapse) return null;
  const { step, server, bugs, harm } = lapse;
  const own = findOwnBreach(lapse, violations, source.records);
  const slot = harm.proof.position;
  if (own) return { ...toDeparture(own), server, slot };
  const property = findBug(protocol, bugs[0] ?? '')?.breaks ?? '';
  return { step, server, slot, property, violation: null };
}

function listBreaches(
  source: ColumnSource,
  contest: Contest,
  { step, server: lane, property, violation }: Departure,
): readonly Breach[] {
  const phases = listPhases(source, contest);
  const ownPhases = phases.filter(({ ballot }) => ballot.proposer === lane);
  if (property.endsWith('accept-guard')) {
    const isVoteAtStep = ({ kind, request, own }: ColumnMark): boolean =>
      kind === 'accepted' && (own?.step ?? request?.end.step) === step;
    const isIn = ({ marks }: Column): boolean => marks.some(isVoteAtStep);
    return [{ lane, deed: source.terms.accepted, duty: 'should reject', isIn }];
  }
  if (violation?.event.type === 'restart' && property === 'SD-promise-monotone') {
    const voted = phases.findLast(({ responses }) =>
      responses.some((one) => one.acceptor === lane && isVote(one) && one.eventIndex < step),
    )?.ballot.proposal;
    const hasLostVote = voted && violation.because.vote === null;
    const deed = `forgot ${hasLostVote ? getChip(source, voted.value).text : 'its ballot'}`;
    return [{ lane, deed, duty: 'should keep it', isIn: ({ key }) => key === `restart ${step}` }];
  }
  if (property === 'SD-number-unique' || property === 'MP-ballot-own')
    return phases
      .filter(({ kind, startedAt }) => kind === 'prepare' && startedAt === step)
      .map((phase) => {
        const deed = `uses ${formatBallot(phase.ballot.ballot)}`;
        return { lane, deed, duty: 'should be new', isIn: isColumnOf(phase) };
      });
  const miscounts = phases.flatMap((phase) => (violation && findMiscount(phase, violation)) ?? []);
  if (isQuorumRule(property))
    return [...ownPhases.flatMap((phase) => findShortQuorum(phase, step) ?? []), ...miscounts];
  return [...phases.flatMap((phase) => findIgnoredVote(source, phase, step) ?? []), ...miscounts];
}

/** Returns the rules that were broken by the other bugs which this run needed for its harm. */
function listFurtherBreaches(
  source: ColumnSource,
  contest: Contest,
  lapse: Lapse,
): readonly Breach[] {
  const { protocol, violations } = source.snapshot;
  return (lapse.isEachEnough ? [] : [...lapse.furtherBugs, ...lapse.hasteningBugs]).flatMap(
    (bug) => {
      const rule = findBug(protocol, bug)?.breaks ?? '';
      // The checker records only a rule's first violation, but every short quorum can be seen.
      if (isQuorumRule(rule))
        return listPhases(source, contest).flatMap((one) => findShortQuorum(one, lapse.step) ?? []);
      const first = violations.find(({ property }) => property === rule);
      const isInSlot = first && (first.proof.position ?? contest.slot) === contest.slot;
      return isInSlot ? listBreaches(source, contest, toDeparture(first)) : [];
    },
  );
}

/** Returns the phase 2 in which the blamed event decides a value that no majority has voted for. */
function listEarlyDecisions(
  source: ColumnSource,
  contest: Contest,
  { step, server }: Lapse,
): readonly Breach[] {
  const hasDecided = listBetween(source.trace.slotEvents, step, step).some(
    (one) => one.kind === 'decision' && one.server === server && one.slot === contest.slot,
  );
  return listPhases(source, contest).flatMap((phase) => {
    const { kind, ballot, responses, majority } = phase;
    const votes = responses.filter(isVote);
    const isCountedNow = votes.some(
      ({ reply, eventIndex }) => (reply?.endEventIndex ?? eventIndex) === step,
    );
    const isOwn = kind === 'accept' && ballot.proposer === server;
    if (!hasDecided || !isOwn || !isCountedNow || votes.length >= majority) return [];
    const deed = pluralize(votes.length, 'vote');
    return { lane: server, deed, duty: `should await ${majority}`, isIn: isColumnOf(phase) };
  });
}

const isColumnOf =
  ({ kind, startedAt, ballot }: BallotPhase): Breach['isIn'] =>
  ({ key, firstStep, proposer }) =>
    key.startsWith(kind) && firstStep === startedAt && proposer === ballot.proposer;

function findShortQuorum(phase: BallotPhase, step: number): Breach | null {
  const { kind, ballot, responses, majority } = phase;
  const promises = responses.filter(isCountedPromise);
  const hasGoneOn =
    ballot.proposal !== null || promises.some(({ reply }) => reply?.endEventIndex === step);
  if (kind !== 'prepare' || !hasGoneOn || promises.length >= majority) return null;
  const deed = pluralize(promises.length, 'promise');
  return { lane: ballot.proposer, deed, duty: `should await ${majority}`, isIn: isColumnOf(phase) };
}

/**
 * Finds a miscounted quorum in this phase. It blames the server whose reply the proposer counted
 * twice, or the proposer if it counted a reply that was never given.
 */
function findMiscount(phase: BallotPhase, { because, proof }: Violation): Breach | null {
  const { counted = [] } = getComparison(because).now;
  const [quorum] = proof.quorums;
  const kind = quorum?.did === 'voted' ? 'accept' : 'prepare';
  if (!quorum || phase.kind !== kind || !isSameBallot(phase.ballot.ballot, quorum.ballot))
    return null;
  const isIn = isColumnOf(phase);
  const twice = counted.find((server, index) => counted.indexOf(server) < index);
  if (twice) return { lane: twice, deed: 'counted twice', duty: 'should count once', isIn };
  const absent = counted.find((server) => !quorum.acceptors.includes(server));
  if (!absent) return null;
  const deed = `counts ${formatAddress(absent)}`;
  return { lane: phase.ballot.proposer, deed, duty: 'should ignore it', isIn };
}

function findIgnoredVote(source: ColumnSource, phase: BallotPhase, step: number): Breach | null {
  const { proposal, proposer } = phase.ballot;
  if (phase.kind !== 'accept' || phase.startedAt !== step || !proposal?.highest) return null;
  if (proposal.highest.value === proposal.value) return null;
  return {
    lane: proposer,
    deed: `sends ${getChip(source, proposal.value).text}`,
    duty: `should adopt ${getChip(source, proposal.highest.value).text}`,
    isIn: isColumnOf(phase),
  };
}

/**
 * Puts the generic warning "the bug acts" on an acceptor's box, if this column shows the event that
 * is blamed for a violation. It is used when there is no specific text for the bug. A decision's
 * box is never marked, because it has to show its value.
 */
function markBug(column: Column, { step, server, bugs }: Lapse): Column {
  const lapsed = column.marks.find(
    ({ kind, lane, own, request }) =>
      kind !== 'decided' &&
      kind !== 'learned' &&
      lane === server &&
      (own?.step ?? request?.end.step) === step,
  );
  if (!lapsed || bugs.length === 0) return column;
  const warning: Label = [{ text: '⚠ the bug acts', tone: 'warning' }];
  const marked: ColumnMark = {
    ...lapsed,
    fullLabel: [...(lapsed.fullLabel ?? []).slice(0, 1), warning],
    label: warning,
    narrowLabel: undefined,
    briefLabel: undefined,
    brokenRule: 'The bug acts here',
  };
  const marks = column.marks.map((mark) => (mark === lapsed ? marked : mark));
  return { ...column, marks, importance: 'pointed' };
}

/**
 * Returns the column with a warning in the box of the server that broke a rule. A box is added if
 * the server has none, as for a proposer that is not an acceptor.
 */
function blame(column: Column, { lane, deed, duty }: Breach): Column {
  const blamed: ColumnMark = {
    ...(column.marks.find((mark) => mark.lane === lane) ?? { lane, kind: 'proposed' }),
    fullLabel: [[{ text: `⚠ ${deed}`, tone: 'warning' }], [{ text: duty, tone: 'strong' }]],
    label: [{ text: `⚠ ${duty}`, tone: 'warning' }],
    narrowLabel: undefined,
    briefLabel: undefined,
    brokenRule: `${VIOLATION_TITLES.rule}: ${deed}, but ${duty}`,
  };
  const others = column.marks.filter((mark) => mark.lane !== lane);
  const marks = [...others, blamed].sort((a, b) => a.lane - b.lane);
  return { ...column, marks, importance: 'pointed' };
}

function describeHarm(source: ColumnSource, { choices, slot }: Contest): Label | undefined {
  const [first, second] = choices.map(({ value }) => getChip(source, value).text);
  if (second === undefined) return undefined;
  const { chosen, position } = source.terms;
  const text = `Both ${first} and ${second} are ${chosen} in ${position} ${slot}`;
  return [{ text, narrowText: `two values ${chosen}`, tone: 'fault' }];
}
