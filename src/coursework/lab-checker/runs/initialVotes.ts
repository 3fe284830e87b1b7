import type { TraceCompleteness } from '../trace.ts';
import { compareRawBallots, type RawBallot } from './ballots.ts';
import { isEmptyValue } from './emptyValues.ts';
import { getPhase, isRejection, type LogStatement, NULL_VALUE, type RawVote } from './statement.ts';

/**
 * Removes the reported votes that are only an acceptor's initial state. An acceptor that has not
 * voted may report any value, in round 0 or below every ballot in use. But round 0 may be in use
 * too, so a report in that round is kept if the run shows that it could be a real vote.
 * @param statements the parsed lines of one run, in order
 */
export function dropInitialVotes(
  statements: readonly LogStatement[],
  shows: TraceCompleteness,
): readonly LogStatement[] {
  const areVotesLogged = statements.some((it) => isOwnVote(it) && it.to !== it.peer);
  const lowest = areVotesLogged && shows === 'all' ? findLowestBallot(statements) : null;
  const mayBeInitial = ({ ballot }: RawVote) =>
    ballot.parts[0] === 0 || (lowest !== null && compareRawBallots(ballot, lowest) < 0);
  const mayReportInitialState = ({ votes, valueWithoutBallot }: LogStatement) =>
    valueWithoutBallot !== undefined || votes?.some(mayBeInitial);
  if (!statements.some(mayReportInitialState)) return statements;
  const proposals = findRoundZeroProposals(statements);
  /**
   * The latest vote of each acceptor in each slot. A vote that the acceptor has forgotten has a
   * null ballot.
   */
  const latestVotes = new Map<string, Pick<LogStatement, 'ballot' | 'value'>>();
  const initialValues = new Set([NULL_VALUE]);

  function isVote(promise: LogStatement, vote: RawVote): boolean {
    const isEmpty = isEmptyValue(vote.value ?? '');
    if (!mayBeInitial(vote) || (vote.isDecided && !isEmpty)) return true;
    const slot = vote.position ?? promise.position;
    const latest = latestVotes.get(`${promise.from} ${slot}`)?.ballot;
    // In an incomplete log, the acceptor may have voted in an unlogged call to itself.
    if (!latest && areVotesLogged && (isEmpty || shows === 'all')) return false;
    if (latest && isOwn(promise) && (!isEmpty || compareRawBallots(vote.ballot, latest) > 0))
      return true;
    const values = proposals.get(`${slot} ${vote.ballot.text}`);
    if (!values) return !isEmpty && (shows === 'some' || (!areVotesLogged && shows !== 'all'));
    return vote.value === null || values.size === 0 || values.has(vote.value);
  }

  /**
   * Returns the value that a promise reports without a ballot, unless it is just a variable's
   * initial value. An empty value such as 0 is returned only if the acceptor voted for it and no
   * acceptor has reported it before voting.
   */
  function findValueWithoutBallot({ from, position, votes, valueWithoutBallot }: LogStatement) {
    const value = valueWithoutBallot ?? votes?.[0]?.value ?? NULL_VALUE;
    if (!isEmptyValue(valueWithoutBallot ?? '')) return valueWithoutBallot;
    const latest = latestVotes.get(`${from} ${position}`);
    if (!latest) initialValues.add(value);
    return value === latest?.value && !initialValues.has(value) ? value : undefined;
  }

  return statements.map((it) => {
    if (isOwnVote(it)) latestVotes.set(`${it.peer} ${it.position}`, it);
    const forgotten = it.kind.act === 'forget' && latestVotes.get(`${it.peer} ${it.position}`);
    if (forgotten)
      latestVotes.set(`${it.peer} ${it.position}`, { ballot: null, value: forgotten.value });
    if (!it.votes || !mayReportInitialState(it)) return it;
    const votes = it.votes.filter((vote) => isVote(it, vote));
    const valueWithoutBallot = votes.length === 0 ? findValueWithoutBallot(it) : undefined;
    return { ...it, votes, valueWithoutBallot };
  });
}

/**
 * Removes the reported votes that mean "no vote". Some acceptors signal this with an empty value
 * and an arbitrary ballot. That is harmless if the acceptor has not voted and nobody proposes the
 * empty value, because a proposer can then distinguish it from a real vote.
 * @param statements the parsed lines of one run, in order
 */
export function dropEmptyReports(
  statements: readonly LogStatement[],
  shows: TraceCompleteness,
): readonly LogStatement[] {
  const isComplete = shows === 'all';
  const hasEmptyVote = statements.some(({ votes }) => votes?.some(isEmptyVote));
  if (!hasEmptyVote || !(isComplete || statements.some(isOwnVote))) return statements;
  const proposedValues = new Set(
    statements.filter((it) => getPhase(it) !== 1).map(({ value }) => value),
  );
  // Each key of these three sets begins with a slot.
  const voters = new Set<string>();
  const proposedBallots = new Set<string>();
  const dropped = new Set<string>();

  function isVote(promise: LogStatement, vote: RawVote): boolean {
    if (!isEmptyVote(vote) || proposedValues.has(vote.value)) return true;
    const slot = vote.position ?? promise.position;
    const key = `${slot} ${promise.from} ${promise.ballot?.text} ${vote.ballot.text}`;
    // The promise may arrive after its acceptor has gone on to vote.
    if (!isOwn(promise) && dropped.has(key)) return false;
    const mayBeUnlogged = !isComplete && proposedBallots.has(`${slot} ${vote.ballot.text}`);
    if (mayBeUnlogged || voters.has(`${slot} ${promise.from}`)) return true;
    dropped.add(key);
    return false;
  }

  return statements.map((it) => {
    if (getPhase(it) === 2) proposedBallots.add(`${it.position} ${it.ballot?.text}`);
    if (it.kind.act === 'accepted' && !isRejection(it)) voters.add(`${it.position} ${it.from}`);
    if (!it.votes) return it;
    const votes = it.votes.filter((vote) => isVote(it, vote));
    return votes.length < it.votes.length ? { ...it, votes, hasEmptyReport: true } : it;
  });
}

const isEmptyVote = ({ value, isDecided }: RawVote): boolean =>
  value !== null && !isDecided && isEmptyValue(value);

const isOwn = ({ peer, from, isReceipt }: LogStatement): boolean => peer === from && !isReceipt;

const isOwnVote = (it: LogStatement): boolean =>
  it.kind.act === 'accepted' && isOwn(it) && !isRejection(it);

function findLowestBallot(statements: readonly LogStatement[]): RawBallot | null {
  let lowest = null as RawBallot | null;
  for (const it of statements)
    if (it.ballot && getPhase(it) && (!lowest || compareRawBallots(it.ballot, lowest) < 0))
      lowest = it.ballot;
  return lowest;
}

/** Returns the values proposed in the ballots of round 0, keyed by slot and ballot. */
function findRoundZeroProposals(statements: readonly LogStatement[]): Map<string, Set<string>> {
  const proposals = new Map<string, Set<string>>();
  for (const it of statements) {
    if (getPhase(it) !== 2 || it.ballot?.parts[0] !== 0 || isRejection(it)) continue;
    const key = `${it.position} ${it.ballot.text}`;
    const values = proposals.get(key) ?? new Set<string>();
    proposals.set(key, it.value === null ? values : values.add(it.value));
  }
  return proposals;
}
