import { compareRawBallots, type RawBallot } from './ballots.ts';
import { getPhase, getPhaseKey, isReply, isRequest, type LogStatement } from './statement.ts';

/**
 * Returns the numbers of the lines that could belong to the previous run, because goroutines of a
 * killed cluster may still log after the next test has begun. Such a line has no cluster id, and
 * could be a consequence of an event in the previous run. It must also be missing from the previous
 * run, or have no cause in this one. The lines stay in this run, but a violation that depends on
 * them is not certain.
 */
export function findLateLines(
  previous: readonly LogStatement[],
  current: readonly LogStatement[],
): number[] {
  if (current.every(({ clusterId }) => clusterId !== null)) return [];
  const [before, now] = [createFacts(), createFacts()];
  for (const statement of previous) before.add(statement);
  const loggedRequests = new Set(current.filter(isRequest).map(getPhase));

  function couldBeLate(statement: LogStatement): boolean {
    const { kind, value } = statement;
    if (kind.act === 'prepare') return before.couldRetry(statement) && !now.hasStarted(statement);
    const isNew = !before.hasLogged(statement);
    if (kind.act === 'decide' || kind.act === 'decided')
      return value !== null && before.hasValue(statement) && (isNew || !now.hasValue(statement));
    if (kind.act !== 'accept' && !isReply(statement)) return false;
    // An accept request follows from phase 1, and a reply from the request of its own phase.
    const phase = kind.act === 'accept' ? 1 : (getPhase(statement) ?? 1);
    const isUnexplained = loggedRequests.has(phase) && !now.hasBallot(statement, phase);
    return before.allows(statement) && (isNew || isUnexplained);
  }

  const late: number[] = [];
  for (const statement of current) {
    const isLate = statement.clusterId === null && couldBeLate(statement);
    if (isLate) late.push(statement.line);
    (isLate ? before : now).add(statement);
  }
  return late;
}

/**
 * Creates a record of what the lines of a run have shown so far, such as its ballots, values and
 * decisions.
 */
function createFacts() {
  const logged = new Set<string>();
  const values = new Set<string>();
  const starts = new Set<string>();
  const deciders = new Set<string>();
  /** The value seen with each ballot in each phase, or null if none was seen. */
  const ballots = new Map<string, string | null>();
  const prepared = new Map<string, RawBallot>();
  const promised = new Map<string, RawBallot>();

  const senderKey = (it: LogStatement) => `${it.from ?? it.peer} ${it.position}`;
  const valueKey = ({ position, value }: LogStatement) => `${position} ${value}`;
  const lineKey = (it: LogStatement) =>
    `${it.kind.act} ${it.peer} ${it.from} ${it.to} ${it.position} ${it.ballot?.text}`;
  const hasBallot = (it: LogStatement, phase: 1 | 2) => ballots.has(getPhaseKey(it, phase));
  const compareWith = (highest: Map<string, RawBallot>, it: LogStatement) => {
    const known = highest.get(senderKey(it));
    return known && it.ballot ? compareRawBallots(it.ballot, known) : null;
  };

  return {
    add(it: LogStatement): void {
      const { kind, ballot, value } = it;
      logged.add(lineKey(it));
      if (value !== null) values.add(valueKey(it));
      if (kind.act === 'start') starts.add(senderKey(it));
      if (kind.act === 'decide') deciders.add(senderKey(it));
      const phase = getPhase(it);
      if (phase === null || ballot === null) return;
      const key = getPhaseKey(it, phase);
      ballots.set(key, ballots.get(key) ?? value);
      const highest = isRequest(it) ? prepared : promised;
      if ((compareWith(highest, it) ?? 1) > 0) highest.set(senderKey(it), ballot);
    },
    hasBallot,
    hasLogged: (it: LogStatement) => logged.has(lineKey(it)),
    hasValue: (it: LogStatement) => values.has(valueKey(it)),
    hasStarted: (it: LogStatement) => starts.has(senderKey(it)),
    /**
     * Whether this prepare request could continue the recorded run. It could if its proposer is
     * finishing its last broadcast, or retrying an undecided slot with a higher ballot.
     */
    couldRetry(it: LogStatement): boolean {
      const order = compareWith(prepared, it) ?? -1;
      return order === 0 ? !logged.has(lineKey(it)) : order > 0 && !deciders.has(senderKey(it));
    },
    /**
     * Whether this line is consistent with the recorded run: its ballot has been seen, and it
     * contradicts neither that ballot's value nor its acceptor's promise.
     */
    allows(it: LogStatement): boolean {
      const value = ballots.get(getPhaseKey(it, 2)) ?? it.value;
      const isOwnVote =
        it.peer === it.from && it.from !== it.to && !isRequest(it) && getPhase(it) !== null;
      if (isOwnVote && (compareWith(promised, it) ?? 0) < 0) return false;
      return (hasBallot(it, 1) || hasBallot(it, 2)) && (it.value ?? value) === value;
    },
  };
}
