import { range } from 'd3-array';
import { isJsonEqual } from '#lib/json';
import { keyedHash } from '#lib/random';
import { majoritySize } from '#protocols/shared/quorum';
import { NO_OP } from '#protocols/shared/value';
import type { Reply } from './machines.ts';
import {
  type AcceptorProblem,
  COMMAND_NAMES,
  getSlotVotes,
  type LeaderProblem,
  markNextProblem,
  type NextProblem,
  type ProposerProblem,
} from './nextProblems.ts';
import { type Draw, getFromSeries, VALUE_NAMES } from './series.ts';
import { solve } from './solver.ts';
import { getMajorities, getValues, getVotes, type TableVote, type VoteTable } from './table.ts';
import { getTakeoverProposals } from './takeover.ts';

type NextDraw = Draw<NextProblem>;

/**
 * The role that each "What happens next?" problem asks about. A series of problems cycles through
 * this list, so every fifth problem is about a leader.
 */
const ROLES = ['acceptor', 'proposer', 'acceptor', 'proposer', 'leader'] as const;

const ACCEPTOR_CASES = [
  { kind: 'prepare', isYes: true },
  { kind: 'prepare', isYes: false },
  { kind: 'accept', isYes: true },
  { kind: 'accept', isYes: false },
] as const;

const PROPOSER_CASES = [
  'no majority yet',
  'free choice',
  'one reported value',
  'highest against most frequent',
] as const;
type ProposerCase = (typeof PROPOSER_CASES)[number];

/**
 * The position in a series of problems from which a proposer may also receive a promise that does
 * not count, because it is a duplicate or for an old ballot.
 */
const FIRST_TRAP_POSITION = 6;

/**
 * Picks one of `cases` for the problem at `index` of a series. The series first goes through all
 * cases in random order. It then goes through two copies of them shuffled together, which makes the
 * order hard to guess.
 */
function deal<T>(cases: readonly T[], key: string, index: number): T {
  const deck = [cases, [...cases, ...cases]].flatMap((cards, part) =>
    cards
      .map((card, i) => ({ card, order: keyedHash(key, part, i) }))
      .sort((a, b) => a.order - b.order),
  );
  return deck[index % deck.length]?.card as T;
}

/** Whether some value has more of these votes than the value of the highest vote has. */
function isHighestOutnumbered(reported: VoteTable): boolean {
  const votes = getVotes(reported);
  const count = (value?: string): number => votes.filter((vote) => vote.value === value).length;
  return getValues(votes).some((value) => count(value) > count(votes.at(-1)?.value));
}

/**
 * Generates a random problem about an acceptor, or returns null if the result is unsuitable.
 * `isYes` says whether the request is granted. Its use of random numbers must not change, because
 * published links would then lead to different problems.
 */
export function drawAcceptor({ position, isYes, int, shuffle }: NextDraw): AcceptorProblem | null {
  const [old = '', value = ''] = shuffle(VALUE_NAMES);
  const promised = int(2, 8);
  const vote = int(0, position) === 0 ? null : { ballot: int(1, promised), value: old };
  const kind = int(0, 1) === 0 ? 'prepare' : 'accept';
  const ballot = !isYes ? int(1, promised - 1) : promised + int(0, 1) * int(1, 3);
  // Textbooks differ on a repeated prepare, and one ballot never has two values.
  if (ballot === (kind === 'prepare' ? promised : vote?.ballot)) return null;
  if (kind === 'accept' && ballot > promised && position <= 4) return null;
  return { acceptor: { promised, vote }, request: { kind, ballot, value } };
}

function drawProposer(wanted: ProposerCase, draw: NextDraw): ProposerProblem | null {
  const { position, int, shuffle } = draw;
  const hasTraps = position >= FIRST_TRAP_POSITION;
  const needsThreeVotes = wanted === 'highest against most frequent';
  const size = needsThreeVotes ? int(4, 5) : hasTraps ? int(3, 5) : 3;
  const [value = '', ...others] = shuffle(VALUE_NAMES);
  const own = { ballot: int(5, 9), value };
  // No vote is cast in the proposer's previous ballot or after it.
  const previous = own.ballot - int(1, 2);
  const valueAt = range(previous).map(() => others[int(0, 1)] as string);
  const promise = (from: number, ballot: number, isBlank = false): Reply => {
    const at = isBlank ? 0 : int(0, previous - 1);
    const vote = at === 0 ? null : { ballot: at, value: valueAt[at] as string };
    return { kind: 'promise', from, ballot, vote };
  };
  const [late = 0, ...senders] = shuffle(range(size));
  const counted = senders
    .slice(0, majoritySize(size) - Number(wanted === 'no majority yet'))
    .map((from) => promise(from, own.ballot, wanted === 'free choice'));
  const reported = counted.map(({ vote }) => vote);
  if (wanted === 'one reported value' && getValues(reported).length !== 1) return null;
  if (needsThreeVotes && !isHighestOutnumbered(reported)) return null;
  const traps = [counted[0], promise(late, previous)];
  const trap = hasTraps ? traps[int(0, 2)] : undefined;
  const promises = shuffle(trap ? [trap, ...counted] : counted);
  const table = range(size).map((i) => promises.find(({ from }) => from === i)?.vote ?? null);
  return solve(table).impossibleBallot === null ? { size, own, promises } : null;
}

/**
 * Whether these reported votes make a suitable problem about a leader. There must always be a hole,
 * and a slot with two values.
 * @param round the number of this problem among the series' leader problems, counted from 1
 */
function suitsRound(round: number, slots: readonly TableVote[][]): boolean {
  const hasHole = slots.some((votes, i) => votes.length === 0 && slots[i + 1]?.length);
  const hasConflict = slots.some((votes) => votes.some(({ value }) => value !== votes[0]?.value));
  if (!hasHole || !hasConflict || slots.flat().length < slots.length) return false;
  if (round === 1) return !slots.at(-1)?.length && !getValues(slots.flat()).includes(NO_OP);
  return round % 2 === 0 || slots.some(isHighestOutnumbered);
}

/**
 * Generates a random problem about a new leader, or returns null if the result is unsuitable. It
 * simulates earlier leaders that take over and lose most of their messages, so the reported votes
 * can really occur.
 */
function drawLeader({ position, int, shuffle }: NextDraw): LeaderProblem | null {
  const round = Math.ceil(position / ROLES.length);
  const size = round <= 2 ? 3 : 5;
  const slots = round === 1 ? 4 : 5;
  const logs = range(size).map((from) => ({
    from,
    votes: range(slots).map((): TableVote | null => null),
  }));
  let ballot = 1;
  for (let leaders = int(2, 3); leaders > 0; leaders--, ballot += int(1, 2)) {
    const adopted = getTakeoverProposals(shuffle(logs).slice(0, majoritySize(size)));
    for (const slot of range(Math.max(adopted.length, int(2, slots)))) {
      const vote = { ballot, value: adopted[slot]?.value ?? `${ballot}.${slot}` };
      for (const { votes } of shuffle(logs).slice(0, int(0, majoritySize(size))))
        votes[slot] = vote;
    }
  }
  const heard = shuffle(getMajorities(size))
    .map((majority) => logs.filter(({ from }) => majority.includes(from)))
    .find((promises) => suitsRound(round, getSlotVotes(promises)));
  if (!heard) return null;
  const values = getValues(getSlotVotes(heard).flat());
  // The names are shuffled, because otherwise the later letter would always be the later vote.
  const commands = shuffle(values.filter((value) => value !== NO_OP));
  if (commands.length > COMMAND_NAMES.length) return null;
  const rename = (vote: TableVote | null): TableVote | null =>
    vote && { ...vote, value: COMMAND_NAMES[commands.indexOf(vote.value)] ?? NO_OP };
  return {
    size,
    ballot,
    logs: heard.map(({ from, votes }) => ({ from, votes: votes.map(rename) })),
  };
}

function drawNext(series: string, draw: NextDraw): NextProblem | null {
  const roleAt = (index: number): string => ROLES[index % ROLES.length] as string;
  const role = roleAt(draw.position - 1);
  const earlier = draw.earlier.filter((_, index) => roleAt(index) === role);
  function drawRole(): NextProblem | null {
    if (role === 'leader') return drawLeader(draw);
    const key = `${series} ${role}`;
    if (role === 'proposer') return drawProposer(deal(PROPOSER_CASES, key, earlier.length), draw);
    const { kind, isYes } = deal(ACCEPTOR_CASES, key, earlier.length);
    const problem = drawAcceptor({ ...draw, isYes });
    return problem?.request.kind === kind ? problem : null;
  }
  const problem = drawRole();
  if (!problem || earlier.some((other) => isJsonEqual(other, problem))) return null;
  const { shape } = markNextProblem(problem);
  const recent = draw.isStrict ? earlier.slice(-2) : [];
  return recent.some((other) => markNextProblem(other).shape === shape) ? null : problem;
}

/** Generates the "What happens next?" problem whose id is `next2-SEED-POSITION`. */
export function generateNextProblem(seed: number, position: number): NextProblem {
  const series = `next2 ${seed}`;
  return getFromSeries<NextProblem>(series, position, (draw) => drawNext(series, draw));
}
