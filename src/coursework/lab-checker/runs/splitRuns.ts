import type { MessageGap } from '../lines/logEntries.ts';
import type { TestOutput, TestResult } from '../lines/testOutput.ts';
import type { UnreadLine } from '../lines/unreadLines.ts';
import type { ClientEvent } from '../properties/clientHistory.ts';
import { type DeclaredCluster, mergeDeclarations } from './declaredCluster.ts';
import type { RawPeer } from './peers.ts';
import type { LogStatement } from './statement.ts';

/** The lines of one cluster's lifetime in one file. */
export interface RawRun {
  readonly id: string | null;
  /** The name of the run's test, if known. */
  readonly title: string | null;
  readonly testResult: TestResult | null;
  readonly firstLine: number;
  readonly cluster: DeclaredCluster | null;
  /** The peers that have logged a cluster line in this run. */
  readonly members: ReadonlySet<RawPeer>;
  readonly statements: readonly LogStatement[];
  readonly clientEvents: readonly ClientEvent[];
  readonly unread: readonly UnreadLine[];
  /** Whether a cluster id, a cluster line or a test header says where the run begins. */
  readonly isDeclared: boolean;
  /**
   * The numbers of the lines with subtest headers. If the run's start is not declared, another
   * cluster may have started at each of them.
   */
  readonly subtestLines: readonly number[];
  /**
   * Whether the run may contain lines from the previous test. Goroutines may outlive their test,
   * whereas DSLabs waits for its nodes to stop.
   */
  readonly mayHaveLateLines: boolean;
  /**
   * The first line that suggests that the run's log does not show every message, with the reason.
   */
  readonly gap: { readonly line: number; readonly gap: MessageGap } | null;
}

/**
 * A log line that is not a Paxos event but matters when the log is split into runs, such as a test
 * header or a cluster line.
 */
export type RunMarker = { readonly line: number } & (
  | Exclude<TestOutput, { type: 'irrelevant' }>
  | { readonly type: 'client'; readonly event: ClientEvent }
  | { readonly type: 'unread'; readonly unread: UnreadLine; readonly clusterId: string | null }
  | { readonly type: 'gap'; readonly gap: MessageGap }
  | ClusterMarker
);

export interface ClusterMarker {
  readonly type: 'cluster';
  readonly id: string | null;
  readonly peer: RawPeer | null;
  readonly title: string | null;
  readonly cluster: DeclaredCluster;
}

type Draft = { -readonly [K in keyof RawRun]: RawRun[K] } & {
  readonly members: Set<RawPeer>;
  readonly statements: LogStatement[];
  readonly clientEvents: ClientEvent[];
  readonly unread: UnreadLine[];
  readonly subtestLines: number[];
  /** The peers that have logged a cluster line without an id. */
  declaredBy: Set<RawPeer>;
};

/**
 * Splits the statements of one file into runs, because a test suite creates many clusters in one
 * file. Runs are separated only by cluster ids, cluster lines and test headers, never by what the
 * peers do: a peer that forgets its state is a bug, not a new run. Some of the returned runs have
 * no statements.
 * @param markers the lines that are not Paxos events, in order
 * @param offset the number of lines before this file
 */
export function splitIntoRuns(
  statements: readonly LogStatement[],
  markers: readonly RunMarker[],
  offset: number,
): RawRun[] {
  const drafts: Draft[] = [];
  const byId = new Map<string, Draft>();
  const hasTestHeaders = markers.some(({ type }) => type === 'test');
  const restarts = findRestartDeclarations(statements, markers);
  let testTitle: string | null = null;
  /** The title of the latest subtest header, if no event has been logged since. */
  let subtestTitle: string | null = null;
  const declarers = new Set<RawPeer>();
  /** The index of the first run since the latest test header. */
  let firstOfTest = 0;
  const awaitingResult = new Map<string, Draft[]>();
  /**
   * The runs during which the test runner crashed or failed. They count as failed, unless their
   * test's result is logged after all.
   */
  const interrupted = new Set<Draft>();
  let previous: Draft | undefined;
  let current = startRun(offset, false);

  function startRun(firstLine: number, isDeclared = true): Draft {
    const last = drafts.at(-1);
    if (last && last.statements.length > 0) previous = last;
    const draft: Draft = {
      id: null,
      title: testTitle ?? subtestTitle,
      testResult: null,
      firstLine,
      cluster: null,
      members: new Set(),
      statements: [],
      clientEvents: [],
      unread: [],
      isDeclared,
      subtestLines: [],
      mayHaveLateLines: true,
      gap: null,
      declaredBy: new Set(),
    };
    drafts.push(draft);
    return draft;
  }

  function runWithId(id: string, line: number): Draft {
    const known = byId.get(id);
    if (known) return known;
    if (current.id !== null || current.statements.length > 0) current = startRun(line);
    current.id = id;
    current.isDeclared = true;
    byId.set(id, current);
    return current;
  }

  function declare({ id, peer, title, cluster }: ClusterMarker, line: number): void {
    if (id === null && !restarts.has(line) && startsNewCluster(current, peer, cluster)) {
      const isRepeat = peer !== null && declarers.has(peer);
      if (current.statements.length > 0) current = startRun(line);
      current.cluster = null;
      if (isRepeat) declarers.clear();
      current.declaredBy = new Set(declarers);
    }
    const run = id === null ? current : runWithId(id, line);
    run.cluster = mergeDeclarations(run.cluster, cluster);
    if (title !== null && title !== run.title) awaitResult(run, title);
    run.title = title ?? run.title;
    run.isDeclared = true;
    if (peer === null) return;
    run.members.add(peer);
    if (id !== null) return;
    run.declaredBy.add(peer);
    declarers.add(peer);
  }

  function awaitResult(run: Draft, title: string): void {
    const runs = awaitingResult.get(title) ?? [];
    awaitingResult.set(title, runs);
    runs.push(run);
  }

  /**
   * Records a test's result on its runs. Go names the test that has ended, which need not be the
   * latest one if tests run in parallel.
   */
  function endTest(title: string | null, result: TestResult, line: number): void {
    if (title === null && testTitle === null) return;
    const named = awaitingResult.get(title ?? '') ?? [];
    awaitingResult.delete(title ?? '');
    const isLatest = title === null || title === testTitle;
    const runs = [
      ...named.filter((run) => run.title === title),
      ...(isLatest ? drafts.slice(firstOfTest) : []),
    ];
    for (const run of runs) run.testResult ??= result;
    // Before the next header, a line can only come from the test that has just ended.
    if (hasTestHeaders) return;
    // Without -v, Go prints only the results of failed tests. Their lines may be in another file.
    if (runs.length === 0 && statements.length === 0)
      Object.assign(startRun(line), { title, testResult: result });
    current = startRun(line);
  }

  /**
   * Marks the unfinished runs as interrupted when the test runner fails or crashes. In a log
   * without test headers, the test that crashed is the last one, whose lines may be in another
   * file.
   */
  function endRunner(isCrash: boolean): void {
    const running = hasTestHeaders
      ? [...[...awaitingResult.values()].flat(), ...(testTitle ? drafts.slice(firstOfTest) : [])]
      : [drafts.findLast((it) => it.statements.length > 0 || it.cluster !== null) ?? current];
    if (hasTestHeaders || isCrash) for (const run of running) interrupted.add(run);
  }

  function mark(marker: RunMarker): void {
    switch (marker.type) {
      case 'test':
        testTitle = marker.title;
        firstOfTest = drafts.length;
        current = startRun(marker.line);
        awaitResult(current, marker.title);
        current.mayHaveLateLines = marker.runner === 'go';
        return;
      case 'test-end':
        endTest(marker.title, marker.result, marker.line);
        return;
      case 'runner-end':
        endRunner(marker.isCrash);
        return;
      case 'subtest':
        subtestTitle = marker.title;
        if (current.statements.length === 0) current.title ??= marker.title;
        else current.subtestLines.push(marker.line);
        return;
      case 'gap':
        current.gap ??= marker;
        return;
      case 'client':
        current.clientEvents.push(marker.event);
        return;
      case 'unread': {
        const { clusterId, unread, line } = marker;
        (clusterId === null ? current : runWithId(clusterId, line)).unread.push(unread);
        return;
      }
      case 'cluster':
        declare(marker, marker.line);
    }
  }

  let next = 0;
  for (const statement of statements) {
    for (; (markers[next]?.line ?? Infinity) <= statement.line; next++)
      mark(markers[next] as RunMarker);
    const { clusterId, line } = statement;
    if (clusterId !== null) runWithId(clusterId, line).statements.push(statement);
    else if (previous && isOutside(current, statement) && !isOutside(previous, statement))
      previous.statements.push(statement);
    else current.statements.push(statement);
    subtestTitle = null;
    if (declarers.size > 0) declarers.clear();
  }
  for (const marker of markers.slice(next)) mark(marker);
  for (const run of interrupted) run.testResult ??= 'failed';
  return drafts;
}

/**
 * Whether a cluster line starts a new cluster rather than joining `run`. A peer that is created
 * late declares the cluster for the first time, so it joins the same run.
 */
function startsNewCluster(run: Draft, peer: RawPeer | null, { peers }: DeclaredCluster): boolean {
  if (run.cluster === null) return !run.isDeclared;
  return (
    peer === null || run.declaredBy.has(peer) || (peers ?? run.cluster.peers) !== run.cluster.peers
  );
}

/** Whether the line names a peer whose number is too high for the declared cluster. */
function isOutside({ cluster, declaredBy }: Draft, { peer, from, to }: LogStatement): boolean {
  const highest = (cluster?.peers ?? Infinity) - (declaredBy.has(0) ? 1 : 0);
  return [peer, from, to].some((it) => typeof it === 'number' && it > highest);
}

/** The cluster lines that a peer logs directly before or after its `restart` line. */
function findRestartDeclarations(
  statements: readonly LogStatement[],
  markers: readonly RunMarker[],
): ReadonlySet<number> {
  const found = new Set<number>();
  if (!statements.some(({ kind }) => kind.act === 'restart')) return found;
  const lines = [
    ...statements.map(({ line, peer, kind }) => ({ line, peer, act: kind.act as string })),
    ...markers.flatMap((it) => (it.type === 'cluster' ? { ...it, act: it.type } : [])),
  ].sort((a, b) => a.line - b.line);
  const latest = new Map<RawPeer | null, (typeof lines)[number]>();
  for (const it of lines) {
    const before = latest.get(it.peer);
    if (before?.act === 'restart' && it.act === 'cluster') found.add(it.line);
    if (before?.act === 'cluster' && it.act === 'restart') found.add(before.line);
    latest.set(it.peer, it);
  }
  return found;
}
