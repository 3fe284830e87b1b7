import type { UnparsedLine } from '../lines/logEntries.ts';
import type { RawBallot } from './ballots.ts';
import { getPhase, isRejection, type LogStatement, type RawVote } from './statement.ts';

/**
 * Reports the messages whose votes or command cannot be read, so that they are not mistaken for
 * messages that have none. They stay in the run, because their ballots still count.
 */
export function screenUnreadContent(given: readonly LogStatement[]): {
  statements: readonly LogStatement[];
  problems: UnparsedLine[];
} {
  const problems: UnparsedLine[] = [];
  const statements = placeChosenEntries(given);
  for (const statement of statements) {
    const problem = findUnreadContent(statement);
    if (problem) problems.push(problem);
  }
  return { statements, problems };
}

function findUnreadContent({
  line,
  kind,
  value,
  votes,
  chosenEntries,
  reading,
}: LogStatement): UnparsedLine | null {
  if (kind.act === 'accept' && value === null && reading?.lacksCommand) {
    const reason = `${reading.className} has no field for the one command that it proposes`;
    return { line, reason, obstacle: 'no-command' };
  }
  if (chosenEntries && votes === null) {
    const reason = 'a chosen entry has no ballot, and no line shows its value being proposed';
    return { line, reason, obstacle: 'unread-votes' };
  }
  if (!reading?.hasUnreadVotes) return null;
  const reason = `the votes in ${reading.className} cannot be read`;
  return { line, reason, obstacle: 'unread-votes' };
}

/**
 * Turns the chosen entries that promises report without a ballot into votes. A server that only
 * learns a decision may store it without a ballot. Such an entry counts as a vote in the first
 * ballot that proposed its value. If there is no such ballot, the promise's votes become unknown.
 */
function placeChosenEntries(statements: readonly LogStatement[]): readonly LogStatement[] {
  if (!statements.some(({ chosenEntries }) => chosenEntries)) return statements;
  const firstBallots = findFirstBallots(statements);
  return statements.map((promise) => {
    if (!promise.chosenEntries || isRejection(promise)) return promise;
    const votes: RawVote[] = [...(promise.votes ?? [])];
    for (const entry of promise.chosenEntries) {
      const ballot = firstBallots.get(toKey(entry.position ?? promise.position, entry.value));
      if (!ballot) return { ...promise, votes: null };
      votes.push({ ...entry, ballot });
    }
    return { ...promise, votes, valueWithoutBallot: undefined };
  });
}

const toKey = (slot: number | null, value: string | null): string => JSON.stringify([slot, value]);

function findFirstBallots(statements: readonly LogStatement[]): Map<string, RawBallot> {
  const ballots = new Map<string, RawBallot>();
  for (const statement of statements) {
    const { position, ballot, value } = statement;
    const showsProposal = getPhase(statement) === 2 && !isRejection(statement) && value !== null;
    if (!showsProposal || ballot === null) continue;
    const key = toKey(position, value);
    if (!ballots.has(key)) ballots.set(key, ballot);
  }
  return ballots;
}
