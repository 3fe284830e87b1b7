import { answerTable, describeChosen } from '#coursework/practice/answer';
import { formatAcceptor } from '#coursework/practice/narration';
import { readTable } from '#coursework/practice/reading/readTable';
import { describeAttempt, describeReason, explainReason } from '#coursework/practice/reasonText';
import { formatTable } from '#coursework/practice/table';
import { renderPhrase } from '#protocols/shared/phrase';
import { runCommand } from './command.ts';

interface ResultLine {
  readonly table: string;
  readonly verdict: 'reachable' | 'unreachable' | 'invalid';
  /** Whether Paxos can reach the acceptor states in the table, or null if the table is invalid. */
  readonly reachable: boolean | null;
  readonly message: string;
  /**
   * The table of votes as the parser understood it, in a normalized form such as `1:x,none,2:y`.
   */
  readonly read?: string;
  readonly notes?: readonly string[];
}

const CHOSEN = { all: 'yes', some: 'depends', none: 'no' };

function checkTable(text: string): ResultLine & Record<string, unknown> {
  const table = text.trim();
  const reading = readTable(text);
  if ('error' in reading)
    return { table, verdict: 'invalid', reachable: null, message: reading.error };
  const { table: votes, formatBallot, notes } = reading;
  const read = formatTable(votes, formatBallot);
  const toJson = (ballot: number): number | string => {
    const text = formatBallot(ballot);
    return text.includes('.') ? text : Number(text);
  };
  const answer = answerTable(votes);
  const { reason, history, chosenIn, proposals } = answer;
  if (reason) {
    const attempts = reason.kind === 'conflict' ? reason.attempts : [];
    const message = [
      `${describeReason(reason, formatBallot)}.`,
      ...explainReason(votes, reason, formatBallot),
      ...attempts.map((attempt) => describeAttempt(attempt, formatBallot)),
    ].join(' ');
    const ballot = toJson(reason.ballot);
    return { table, verdict: 'unreachable', reachable: false, message, ballot, read, notes };
  }
  const ballots = `${history.length} ballot${history.length === 1 ? '' : 's'}`;
  return {
    table,
    verdict: 'reachable',
    reachable: true,
    message: `in ${ballots}; ${renderPhrase(describeChosen(answer))}`,
    chosen: CHOSEN[chosenIn],
    history: history.map(({ ballot, promisers, value, voters }) => ({
      ballot: toJson(ballot),
      promised: promisers.map(formatAcceptor),
      value,
      accepted: voters.map(formatAcceptor),
    })),
    proposals: proposals.map(({ value, majority }) => ({
      value,
      majority: majority.map(formatAcceptor),
    })),
    read,
    notes,
  };
}

runCommand<ResultLine>({
  name: 'reachable',
  about:
    'Decides whether Paxos can reach each table of latest votes, such as 20:x,none,22:y or "(20, x), -, (22, y)".',
  operands: 'TABLE…',
  textOperand: 'table',
  flags: {},
  statuses: { reachable: 0, unreachable: 1, invalid: 2 },
  checkFile: (text) => [checkTable(text)],
  formatLine: ({ verdict, table, message, read, notes = [] }) => {
    const line = `${verdict}  ${table}  ${message}`;
    return read ? [`${line}  Read as ${read}.`, ...notes].join(' ') : line;
  },
});
