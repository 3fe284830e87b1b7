import { linearizableProperty } from '../check/properties/linearizable';
import { renderPhrase } from '../paxos/phrase';
import { formatThousands } from '../paxos/ruleText';
import type { PossibleViolation } from './checkTrace';
import { guessKindFromName } from './messageNames';
import type { ImportedLog, LineStats } from './parseLog';
import { formatPeerNames } from './sentenceParts';
import { formatLineReference, type ImportedTrace } from './trace';
import type { CheckedRun, InputGap } from './verdict';

// The sentences of a verdict, shared by the page and the command line.

export interface InconclusiveReason {
  readonly code:
    | 'truncated'
    | 'stale'
    | 'not-understood'
    | 'possible-violation'
    | 'no-agreement'
    | 'unmatched-files'
    | 'search-test'
    | 'history-too-hard';
  readonly problem: string;
  /** What to log or set next. */
  readonly advice: string;
}

const count = (number: number, noun: string) =>
  `${formatThousands(number)} ${noun}${number === 1 ? '' : 's'}`;

export function summarizeRun(
  { trace, checkResult }: CheckedRun,
  reasons: readonly InconclusiveReason[],
): string {
  const [first] = checkResult.violations;
  if (!first) return reasons[0]?.problem ?? 'No safety property is violated.';
  return `${first.property} is violated on ${formatLineReference(trace, first.line)}: ${renderPhrase(first.sentence)}`;
}

export function summarizeReading(stats: LineStats): string {
  const notUnderstood = countNotUnderstood(stats);
  const irrelevant = stats.lines - stats.read - notUnderstood;
  const parts = [
    `${formatThousands(stats.read)} understood`,
    notUnderstood > 0 && `${formatThousands(notUnderstood)} not understood`,
    irrelevant > 0 && `${formatThousands(irrelevant)} irrelevant`,
  ];
  return `Read ${count(stats.lines, 'line')}: ${parts.filter(Boolean).join(', ')}.`;
}

export const countNotUnderstood = ({ unread, unmatched, unknownMessages }: LineStats): number =>
  unknownMessages.reduce((sum, message) => sum + message.count, unread.length + unmatched);

export function summarizeChecks(
  checked: readonly string[],
  unchecked: readonly string[],
  events: number,
): string {
  return `Checked ${checked.length} of ${checked.length + unchecked.length} properties on ${count(events, 'event')}.`;
}

export function listAssumptions({ trace, reading, checkResult }: CheckedRun): string[] {
  const { acceptors, isDeclared } = trace.voters;
  return [
    !isDeclared &&
      `The acceptors are ${formatPeerNames(trace, acceptors)}, and there are no others.`,
    ...(reading?.assumptions ?? []),
    checkResult.assumesOwnVotes && 'A leader accepts its own proposals without logging it.',
    trace.clients &&
      'calls' in trace.clients &&
      'The key/value store is empty when the run begins.',
  ].filter((it) => typeof it === 'string');
}

export function listNotes({ trace: { clients }, reading, checkResult }: CheckedRun): string[] {
  return [
    ...checkResult.notes,
    reading &&
      reading.notUnderstood > 0 &&
      `The verdict leaves out ${count(reading.notUnderstood, 'line')} that could not be understood.`,
    clients &&
      'problem' in clients &&
      `Client requests and replies were not checked, because ${clients.problem}.`,
    clients &&
      'skippedKeys' in clients &&
      clients.skippedKeys > 0 &&
      `Linearizability was not checked for ${count(clients.skippedKeys, 'key')} with appends to very long values.`,
  ].filter((it) => typeof it === 'string');
}

export function listInconclusiveReasons(
  run: CheckedRun,
  log: ImportedLog,
  gaps: readonly InputGap[],
  isAgreementChecked: boolean,
): InconclusiveReason[] {
  const { trace, reading, checkResult } = run;
  if (trace.isSearch) return [SEARCH_TEST];
  const truncations = (reading?.truncatedFiles ?? []).map(
    (file) => ({ type: 'truncated', file }) as const,
  );
  // Heartbeats can outnumber everything else without telling anything.
  const events = trace.steps.filter(({ act }) => !act.startsWith('heartbeat')).length;
  const isMostlyUnread =
    (reading?.notUnderstood ?? 0) > events ||
    countNotUnderstood(log.lineStats) > log.lineStats.read;
  const [possible] = checkResult.possibleViolations;
  const calls = checkResult.verdicts.find(({ property }) => property === linearizableProperty.id);
  return [
    ...(truncations.length > 0
      ? [...truncations, ...gaps.filter(({ type }) => type === 'stale')]
      : gaps
    ).map(describeGap),
    isMostlyUnread && describeUnreadLines(log, events === 0),
    reading?.isUnmatched && UNMATCHED_FILES,
    possible && describePossibleViolation(trace, possible),
    calls && calls.untold > 0 && HISTORY_TOO_HARD,
    !isAgreementChecked &&
      !(isMostlyUnread && events === 0) &&
      describeUncheckedAgreement(run, log),
  ].filter((it) => typeof it === 'object');
}

const ADD_CLUSTER_IDS =
  'Put a "cluster" id on every line, as the current trace writers do, or check one test at a time.';

const SEARCH_TEST: InconclusiveReason = {
  code: 'search-test',
  problem: 'A search test logs many executions mixed together, so it cannot be checked.',
  advice: 'Run the tests with --no-search.',
};

const UNMATCHED_FILES: InconclusiveReason = {
  code: 'unmatched-files',
  problem: 'The files hold different numbers of runs, so each was checked on its own.',
  advice: ADD_CLUSTER_IDS,
};

const HISTORY_TOO_HARD: InconclusiveReason = {
  code: 'history-too-hard',
  problem: 'The clients made too many concurrent calls to check linearizability.',
  advice: 'Check a shorter test, or one with fewer clients.',
};

const MAX_NAMES_LISTED = 8;

function describeUnknownNames({ unknownMessages }: LineStats): string | null {
  const names = unknownMessages.slice(0, MAX_NAMES_LISTED).map(({ name }) => name);
  if (names.length === 0) return null;
  // Many names are a usual one behind a prefix, as in "Paxos1a".
  const guesses = names.flatMap((name) => {
    const kind = guessKindFromName(/[12][ab]/i.exec(name)?.[0] ?? '');
    return kind ? [`"${kind} = ${name}"`] : [];
  });
  const example = guesses.length > 0 ? guesses.join(', ') : `"promise = NAME" or "ignore = NAME"`;
  return `Map the unknown messages (${names.join(', ')}) in your patterns, one per line: ${example}.`;
}

function describeInvalidLines({ lineStats, files }: ImportedLog): string | null {
  const [invalid] = lineStats.unread;
  if (!invalid) return null;
  const source = { unit: 'line', files: files.length > 1 ? files : [] } as const;
  return `Fix the lines like ${formatLineReference(source, invalid.line)}: ${invalid.reason}.`;
}

function describeUnreadLines(log: ImportedLog, isAllUnread: boolean): InconclusiveReason {
  const { lineStats } = log;
  const areMostInvalid = lineStats.unread.length * 2 >= countNotUnderstood(lineStats);
  return {
    code: 'not-understood',
    problem: isAllUnread
      ? 'Nothing could be checked, because no Paxos message was understood.'
      : 'Most lines were not understood.',
    advice:
      (areMostInvalid ? describeInvalidLines(log) : describeUnknownNames(lineStats)) ??
      'Add patterns for the other lines, or remove them if they are not about Paxos.',
  };
}

function describePossibleViolation(
  trace: ImportedTrace,
  { property, line, sentence, unless }: PossibleViolation,
): InconclusiveReason {
  const explain = (alternative: string, advice: string): InconclusiveReason => ({
    code: 'possible-violation',
    problem: `${property} may be violated on ${formatLineReference(trace, line)}: ${renderPhrase(sentence)} But ${alternative}.`,
    advice,
  });
  switch (unless.type) {
    case 'missing-lines':
      return explain(
        'lines may be missing from the log',
        'Log every message, including those that a peer sends to itself, and add "complete": true to the cluster line.',
      );
    case 'late-line':
      return explain(
        `${formatLineReference(trace, unless.line)} may belong to the previous run`,
        ADD_CLUSTER_IDS,
      );
    case 'new-cluster':
      return explain(
        'a test in between may have started a new cluster',
        `Run go test with -v. ${ADD_CLUSTER_IDS}`,
      );
    case 'own-vote':
      return explain(
        'that counts votes of leaders for their own proposals, which are not logged',
        'Have the leader send its accept requests to itself too, or log its decisions.',
      );
  }
}

function describeUncheckedAgreement({ trace }: CheckedRun, log: ImportedLog): InconclusiveReason {
  const { isDeclared, isAssumed } = trace.voters;
  const declare = isDeclared || isAssumed ? '' : ' Say how many acceptors there are.';
  // Only DSLabs logs have clients. They show every message, so more logging would not help.
  const isStalled =
    trace.clients && trace.steps.every(({ act, value }) => act !== 'accept' || value !== null);
  const advice = isStalled
    ? 'This is expected if the test allows no progress. Otherwise, find out why no proposal reaches a majority.'
    : `Log each decision with its value, or every accept request and its reply.${declare}`;
  return {
    code: 'no-agreement',
    problem:
      'Agreement could not be checked, because the log shows no value being chosen or decided.',
    advice: describeUnknownNames(log.lineStats) ?? describeInvalidLines(log) ?? advice,
  };
}

function describeGap(gap: InputGap): InconclusiveReason {
  return gap.type === 'stale'
    ? {
        code: 'stale',
        problem: 'The log may have changed since it was read.',
        advice: 'Open it again, or restart paxoscope watch.',
      }
    : {
        code: 'truncated',
        problem: `The end of ${gap.file || 'the log'} is missing or incomplete.`,
        advice: 'Check the complete file once the test has finished.',
      };
}
