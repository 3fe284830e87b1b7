/*
 * Builds the column of the *Ballots* view for one prepare or accept broadcast. It has a heading, a
 * box for each acceptor's response, and a footer with the result.
 */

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

/**
 * The footer of a phase's column, which says what the phase has achieved by the end of that column.
 */
interface PhaseResult {
  /**
   * The footer's text. It is empty if an earlier column of the same phase has already reached the
   * majority.
   */
  readonly footer: Label;
  readonly briefFooter?: Label;
  /**
   * Whether the run's final caption relies on this result, so that the column should stay visible.
   */
  readonly isCited?: boolean;
}

/**
 * Builds the *Ballots* column for one prepare or accept broadcast. Returns null if a slide hides
 * all of its messages.
 */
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

/**
 * Returns the style of a phase column's vertical line. An accept's line has the colour of its
 * value, and a prepare's does not, because a prepare carries no value.
 */
function getLine(context: BallotContext, { kind, ballot }: BallotPhase): ColumnLine {
  const line: ColumnLine = { kind: 'solid', tone: PHASE_TONES[kind] };
  if (kind === 'prepare' || !ballot.proposal) return line;
  return { ...line, styleIndex: getChip(context, ballot.proposal.value).styleIndex ?? null };
}

/**
 * Classifies a column that explains nothing, so that it is hidden first when space is short. It is
 * `election` for a superseded election, `message` for messages that arrive after the decision, and
 * otherwise undefined.
 */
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

/**
 * Lists a phase's responses in the column at `position` and in the columns to its left. A phase has
 * several columns if some responses arrive late.
 */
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
  // In *Be the network*, each rejection names the higher ballot itself.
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

/**
 * Returns the footer of a phase 1 that reached a majority. For an election, the footer names the
 * new leader, which has no column of its own.
 */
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
 * Returns the footer of a phase 2 that reached a majority, such as "★ chosen".
 * @param scatteredVotes the votes if they are spread over several columns, in which case the footer
 *   names the voters, and otherwise empty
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
