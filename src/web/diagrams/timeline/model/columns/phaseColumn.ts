/* A column of *Ballots* for one broadcast: its heading, a mark for each acceptor, and a footer with the result. */

import { countSlotEvents } from '#engine/history/traceQueries';
import type { AcceptorResponse, BallotPhase } from '#engine/narration/facts/ballots/phases';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import { type Column, type ColumnLine, shorten } from '../../types/columns.ts';
import { getText, type Label, type Tally } from '../../types/marks.ts';
import { countMissing, describeBriefShortfall, describeShortfall } from '../../types/tally.ts';
import type { BallotContext } from './ballotContext.ts';
import { getChip, getSlotName } from './columnParts.ts';
import { getPhaseHeading, PHASE_TONES } from './phaseHeading.ts';
import type { PhaseEntry } from './phaseHistory.ts';
import {
  getPhaseImportance,
  hasEndedInPhase1,
  isSupersededElection,
  isUneventfulPrepare,
  stopsLeader,
} from './phaseImportance.ts';
import { isHiddenPhase, listPhaseMarks } from './phaseMarks.ts';
import {
  agrees,
  describeFailure,
  explainBallotName,
  findHigherBallot,
  getPhaseTally,
} from './phaseTally.ts';

/** What a phase has achieved by the end of a column. */
interface PhaseResult {
  /** Empty if an earlier column has already reached the majority. */
  readonly footer: Label;
  readonly briefFooter?: Label;
  /** The closing caption rests on this result. */
  readonly isCited?: boolean;
}

/** Null if a slide hides all its messages. */
export function getPhaseColumn(
  context: BallotContext,
  entry: PhaseEntry,
  position: number,
): Column | null {
  if (isHiddenPhase(context, entry)) return null;
  const { contest } = context;
  const { phase, responses } = entry;
  const { kind, ballot } = phase;
  const ballotName = formatBallot(ballot.ballot);
  const isLate = entry.origin !== null;
  const steps = responses.map(({ eventIndex }) => eventIndex);
  const firstStep = isLate ? Math.min(...steps) : phase.startedAt;

  const heading = getPhaseHeading(context, entry);
  const marks = listPhaseMarks(context, entry);
  const responsesSoFar = listResponsesUpTo(context, phase, position);
  const tally = getPhaseTally(context, contest, phase, responsesSoFar);
  const result = describeResult(context, entry, responsesSoFar, tally);
  const { footer, briefFooter = footer } = result;
  const hasFooter = footer.length > 0;

  const noise = result.isCited ? undefined : findNoise(context, entry, position);
  const usualImportance = result.isCited ? 'cited' : getPhaseImportance(context, entry);
  const importance = noise ? 'minor' : usualImportance;
  const isSurplus = !hasFooter && marks.every((mark) => mark.kind !== 'rejected');
  const lacksMajority = !tally.isInProgress && countMissing(tally) > 0;
  return {
    key: `${kind} ${ballotName} ${firstStep}`,
    phase: kind,
    name: formatName([...heading.name, footer]),
    firstStep,
    lastStep: Math.max(firstStep, ...steps),
    heading: heading.usual,
    fullHeading: heading.full,
    subheading: heading.replaced,
    slotName: getSlotName(context, contest.slot),
    reason: explainBallotName(ballot.ballot),
    marks,
    footer: hasFooter ? footer : undefined,
    tally: hasFooter ? tally : undefined,
    brief: { heading: heading.brief, footer: hasFooter ? briefFooter : undefined },
    line: getLine(context, phase),
    proposer: isLate ? undefined : ballot.proposer,
    repliesTo: ballot.proposer,
    isLate,
    group: ballotName,
    importance,
    noise,
    isRoutine: isSurplus || importance === 'minor' || isUneventfulPrepare(context, phase),
    isChoice: footer.some((part) => part.tone === 'chosen'),
    hasFailed: lacksMajority && hasEndedInPhase1(contest, ballot),
  };
}

const formatName = (rows: readonly Label[]): string =>
  rows
    .map((row) => getText([shorten(row)]))
    .filter(Boolean)
    .join(', ');

/** An accept's line has the colour of its value. A prepare carries none. */
function getLine(context: BallotContext, { kind, ballot }: BallotPhase): ColumnLine {
  const line: ColumnLine = { kind: 'solid', tone: PHASE_TONES[kind] };
  if (kind === 'prepare' || !ballot.proposal) return line;
  return { ...line, styleIndex: getChip(context, ballot.proposal.value).styleIndex ?? null };
}

/** What arrives after the decision does not explain it, so it must not fold the columns that do. */
function findNoise(context: BallotContext, entry: PhaseEntry, position: number): Column['noise'] {
  const { phase, origin } = entry;
  if (isSupersededElection(context, phase.ballot)) return 'election';
  if (stopsLeader(context, entry)) return undefined;
  // Without the promise of a server that has missed the election, its later votes would seem to need none.
  const isResentElection = phase.kind === 'prepare' && phase.ballot.ownValue === null;
  const makesUpForLoss = entry.responses.some(
    (one) => one.result === 'promised' && one.lostRequest,
  );
  if (isResentElection && makesUpForLoss) return undefined;
  const earlier = context.entries.slice(0, position);
  const isTooLate = origin !== null && earlier.some(({ kind }) => kind === 'decisions');
  return isTooLate ? 'message' : undefined;
}

/** A phase with late responses has several columns. Each counts its own and those to its left. */
const listResponsesUpTo = (
  { entries }: BallotContext,
  phase: BallotPhase,
  position: number,
): readonly AcceptorResponse[] =>
  entries
    .slice(0, position + 1)
    .flatMap((entry) => (entry.kind === 'phase' && entry.phase === phase ? entry.responses : []));

function describeResult(
  context: BallotContext,
  { phase, responses }: PhaseEntry,
  responsesSoFar: readonly AcceptorResponse[],
  tally: Tally,
): PhaseResult {
  const { kind, majority } = phase;
  const agreed = responsesSoFar.filter((one) => agrees(phase, one));
  const agreedHere = responses.filter((one) => agrees(phase, one));
  const count: Label = [{ text: `${agreed.length} of ${tally.size}` }];
  const hadMajorityBefore = agreed.length - agreedHere.length >= majority;
  if (hadMajorityBefore) return { footer: [] };
  if (agreed.length >= majority) {
    if (kind === 'prepare') return describePromises(context, phase, tally);
    if (context.hidesChosen) return { footer: count };
    const needsEarlierVotes = agreedHere.length < majority;
    return describeChoice(context, phase, needsEarlierVotes ? agreed : []);
  }
  if (tally.isInProgress && !context.hidesChosen) {
    const missing = countMissing(tally);
    return { footer: describeShortfall(missing), briefFooter: describeBriefShortfall(missing) };
  }
  const higher = findHigherBallot(phase, responses);
  if (!higher) {
    // An acceptor that only a later resend has reached was out of reach in this column.
    const isResentLater = (one: AcceptorResponse): boolean =>
      one.lostRequest !== undefined && !responsesSoFar.includes(one);
    const phaseSoFar = {
      ...phase,
      responses: phase.responses.filter((one) => !isResentLater(one)),
    };
    return { footer: describeFailure(context, phaseSoFar, count), briefFooter: count };
  }
  // In steady columns, each rejection names the higher ballot itself.
  return {
    footer: [{ text: `${formatBallot(higher)} is higher`, tone: 'fault' }],
    briefFooter: context.isSteady ? count : [{ text: 'too low', tone: 'fault' }],
  };
}

/** Whether this ballot was the first to get its value chosen. A later one only chooses it again. */
const isFirstChoice = ({ contest }: BallotContext, { ballot }: BallotPhase): boolean =>
  contest.choices.some(
    (choice) =>
      compareBallots(choice.ballot, ballot.ballot) === 0 && choice.value === ballot.proposal?.value,
  );

/** The result of a phase 1 with a majority. An election has no column for its new leader, so the footer names it. */
function describePromises(context: BallotContext, phase: BallotPhase, tally: Tally): PhaseResult {
  // The winner's promises are why the ballots before it lost, unless a rejection shows that better.
  const followsOtherBallot = phase.ballot !== context.contest.ballots[0];
  const hasRejection = context.rejections.length > 0;
  const isCited = isFirstChoice(context, phase) && followsOtherBallot && !hasRejection;

  const step = tally.steps[tally.majority - 1] as number;
  const { slotEvents } = context.trace;
  const election = slotEvents
    .slice(countSlotEvents(slotEvents, step - 1), countSlotEvents(slotEvents, step))
    .find(({ kind }) => kind === 'lead');
  if (election?.kind !== 'lead') return { footer: [{ text: 'majority' }], isCited };
  return {
    footer: [{ text: `${formatAddress(election.server)} is leader`, tone: 'strong' }],
    briefFooter: [{ text: 'leader', tone: 'strong' }],
    isCited,
  };
}

/**
 * The result of a phase 2 with a majority.
 * @param scatteredVotes the votes, if they lie in several columns, so that the footer has to name the voters
 */
function describeChoice(
  context: BallotContext,
  phase: BallotPhase,
  scatteredVotes: readonly AcceptorResponse[],
): PhaseResult {
  const star = `★ ${context.terms.chosen}`;
  const voters = scatteredVotes.map(({ acceptor }) => acceptor).sort((a, b) => a - b);
  const names = voters.length > 0 ? `: ${voters.map(formatAddress).join(' ')}` : '';
  const isFirst = isFirstChoice(context, phase);
  const wording = isFirst
    ? { text: star + names }
    : { text: `${star} again${names}`, narrowText: `★ again${names}` };
  return {
    footer: [{ ...wording, tone: 'chosen' }],
    briefFooter: [{ text: isFirst ? star : '★ again', narrowText: '★', tone: 'chosen' }],
    isCited: isFirst,
  };
}
