import type { TracedMessage } from '#engine/history/runTrace';
import { type Contest, findContest, findElection } from '#engine/narration/facts/ballots/contest';
import { type BallotPhase, listPhases } from '#engine/narration/facts/ballots/phases';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { NO_OP } from '#protocols/shared/value';
import type { Label, Tally, TimelineArrow, TimelinePhase } from '../../types/marks.ts';
import { type ColumnSource, getChip } from '../columns/columnParts.ts';
import {
  describeFailure,
  explainBallotName,
  findHigherBallot,
  getPhaseTally,
} from '../columns/phaseTally.ts';

const REPLIES = { prepare: 'promise', accept: 'accepted' } as const;

/**
 * Returns the Paxos phases that these arrows show for a slot or an election. Returns none if
 * several servers propose.
 * @param resumedAt the event of a resend that is treated as the phase's broadcast, because the
 *   original was sent in an earlier section of the timeline
 */
export function getRoundPhases(
  source: ColumnSource,
  slot: number | null,
  arrows: readonly TimelineArrow[],
  resumedAt = 0,
): readonly TimelinePhase[] {
  const requests = arrows.filter(
    ({ category, focus }) => focus !== 'past' && hasCategoryTrait(category, 'phaseRequest'),
  );
  const hasOneProposer = new Set(requests.map(({ from }) => from)).size === 1;
  if (!hasOneProposer) return [];
  const describe = (contest: Contest | null): readonly TimelinePhase[] =>
    contest ? describeDrawnPhases(source, contest, requests, resumedAt) : [];
  const phases = describe(slot === null ? null : findContest(source, slot, 1));
  const isElection = requests.every(({ category }) => category === 'prepare');
  const latest = source.trace.messages[(requests.at(-1)?.id ?? 0) - 1];
  return phases.length === 0 && isElection && latest
    ? describe(findElection(source, latest))
    : phases;
}

function describeDrawnPhases(
  source: ColumnSource,
  contest: Contest,
  requests: readonly TimelineArrow[],
  resumedAt: number,
): readonly TimelinePhase[] {
  return listPhases(source, contest).flatMap((phase) => {
    const broadcastIds = phase.ballot.messages
      .filter(
        (one) =>
          one.sentEventIndex === Math.max(phase.startedAt, resumedAt) && isOfKind(one, phase.kind),
      )
      .map(({ id }) => id);
    const broadcast = requests.find(({ id }) => broadcastIds.includes(id));
    return broadcast ? describePhase(source, contest, phase, broadcast, broadcastIds) : [];
  });
}

const isOfKind = ({ message }: TracedMessage, kind: string): boolean =>
  getMessageCategory(message) === kind;

function describePhase(
  source: ColumnSource,
  contest: Contest,
  phase: BallotPhase,
  broadcast: TimelineArrow,
  broadcastIds: readonly number[],
): TimelinePhase {
  const { kind, ballot, responses } = phase;
  const tally = getPhaseTally(source, contest, phase, responses);
  const own = ballot.messages.filter((one) => isOfKind(one, kind) || isOfKind(one, REPLIES[kind]));
  const rejections = responses.flatMap(({ result, reply }) =>
    result === 'rejected' && reply ? reply : [],
  );
  // The heading replaces the broadcast's label, so it calls the message what that does.
  const name = broadcast.lines[0]?.find((part) => part.kind === 'name') ?? { text: kind };
  const ballotName = formatBallot(ballot.ballot);
  const value = tally.value ? [tally.value] : [];
  // No request names a no-op, and the accept may carry another value.
  const isForNoOp = kind === 'prepare' && ballot.ownValue === NO_OP;
  const purpose: Label = isForNoOp ? [{ text: 'wants', kind: 'term' }, getChip(source, NO_OP)] : [];
  return {
    key: `${kind} ${ballotName}`,
    kind,
    role: getProtocol(source.snapshot.protocol).phaseRoles?.[kind],
    firstStep: broadcast.sent.step,
    broadcastIds,
    messageIds: [...own, ...rejections].map(({ id }) => id),
    heading: [name, { text: ballotName }, ...value, ...purpose],
    reason: explainBallotName(ballot.ballot),
    plainHeading: [name, { text: ballotName }, ...value],
    briefHeading: [name, { text: ballotName }],
    tally,
    ...describeResult(source, phase, tally),
  };
}

/**
 * Returns the text that gives the outcome of a finished phase, such as "majority" or "2.S3 is
 * higher", in a full and a brief version.
 */
function describeResult(
  source: ColumnSource,
  phase: BallotPhase,
  { steps, majority, size }: Tally,
): Pick<TimelinePhase, 'result' | 'briefResult'> {
  if (steps.length >= majority) {
    const text = phase.kind === 'prepare' ? 'majority' : `★ ${source.terms.chosen}`;
    const result: Label = [{ text, tone: 'strong' }];
    return { result, briefResult: result };
  }
  const higher = findHigherBallot(phase, phase.responses);
  const count: Label = [{ text: `${steps.length} of ${size}` }];
  if (!higher) return { result: describeFailure(source, phase, count), briefResult: count };
  return {
    result: [{ text: `${formatBallot(higher)} is higher`, tone: 'fault' }],
    briefResult: [{ text: 'too low', tone: 'fault' }],
  };
}
