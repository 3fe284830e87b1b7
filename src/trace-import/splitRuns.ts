import type { DeclaredCluster } from './declaredCluster';
import type { ParsedLogEntries } from './logEntries';
import { createFirstBallotTracker, createPeerMemory, type PeerMemory } from './peerMemory';
import type { RawPeer } from './peers';
import type { LogStatement } from './statement';

/** The lines of one cluster's lifetime. */
export interface RawRun {
  /** The name of its test, if known. */
  readonly title: string | null;
  readonly cluster: DeclaredCluster | null;
  readonly statements: readonly LogStatement[];
  /** The start was inferred from the lines alone, so some may belong to the previous run. */
  readonly isGuessed: boolean;
}

/** A line that may start a new run: a cluster declaration or a test header. */
export interface RunMarker {
  readonly line: number;
  readonly title: string | null;
  readonly cluster: DeclaredCluster | null;
}

export const getTestMarkers = (tests: ParsedLogEntries['tests']): RunMarker[] =>
  tests.map((test) => ({ ...test, cluster: null }));

type Head = Omit<RawRun, 'statements'>;

/**
 * A test suite often creates a dozen clusters in one file, each numbering its instances from the
 * start.
 */
export function splitIntoRuns(
  statements: readonly LogStatement[],
  marks: readonly RunMarker[],
): RawRun[] {
  const runs: RawRun[] = [];
  const nameless: Head = { title: null, cluster: null, isGuessed: false };
  let [run, from, memory] = [nameless, 0, createPeerMemory()];
  const begins = beginningsOf(statements, marks);
  for (const [index, { at, mark }] of begins.entries()) {
    const next = begins[index + 1]?.at;
    const after = statements.slice(at, next);
    const goesOn = at > from && !startsNewRun(run, mark, memory, after);
    if (at > from && !goesOn) {
      runs.push({ ...run, statements: statements.slice(from, at) });
      [run, from, memory] = [nameless, at, createPeerMemory()];
    }
    if (!goesOn)
      run = { ...run, title: mark.title ?? run.title, cluster: mark.cluster ?? run.cluster };
    if (next !== undefined) for (const statement of after) memory.note(statement);
  }
  runs.push({ ...run, statements: statements.slice(from) });
  return runs.flatMap(splitUnmarkedRuns).filter(({ statements: those }) => those.length > 0);
}

/** The first line also starts a run. Markers with no statement between them are merged. */
function beginningsOf(statements: readonly LogStatement[], marks: readonly RunMarker[]) {
  const begins = [{ at: 0, mark: { line: 0, title: null, cluster: null } as RunMarker }];
  let at = 0;
  for (const mark of [...marks].sort((a, b) => a.line - b.line)) {
    while ((statements[at]?.line ?? Number.POSITIVE_INFINITY) < mark.line) at++;
    const last = begins.at(-1);
    if (last?.at !== at) begins.push({ at, mark });
    else
      last.mark = {
        line: mark.line,
        title: mark.title ?? last.mark.title,
        cluster: mark.cluster ?? last.mark.cluster,
      };
  }
  return begins;
}

/**
 * Whether a marker (a test title or a cluster declaration) starts a new run. It may not: a test can
 * reuse the previous cluster, and servers that share a log file each declare the cluster.
 */
function startsNewRun(
  run: Head,
  { cluster }: RunMarker,
  memory: PeerMemory,
  after: readonly LogStatement[],
): boolean {
  if (after.length === 0) return false;
  if (memory.isContradictedBy(after)) return true;
  if (cluster === null) return false;
  if (cluster.peers !== run.cluster?.peers) return true;
  return after.every(({ peer }) => memory.hasWritten(peer));
}

/**
 * Without a marker, a new run starts when a proposer that has seen a decision uses its first ballot
 * again. Within one run it would remember the decision, or retry with a higher ballot.
 */
function splitUnmarkedRuns(run: RawRun): RawRun[] {
  const { statements } = run;
  const runs: RawRun[] = [];
  let [from, firstBallots] = [0, createFirstBallotTracker()];
  const end = (to?: number) => {
    const head = from === 0 ? run : { ...run, title: null, isGuessed: true };
    runs.push({ ...head, statements: statements.slice(from, to) });
  };
  for (const [index, statement] of statements.entries()) {
    if (firstBallots.repeatsFirstBallot(statement)) {
      const at = beforeStarts(statements, index);
      end(at);
      [from, firstBallots] = [at, createFirstBallotTracker()];
    }
    firstBallots.note(statement);
  }
  end();
  return runs;
}

/** Includes the Start calls that precede the proposer's first message. */
function beforeStarts(statements: readonly LogStatement[], index: number): number {
  let at = index;
  while (statements[at - 1]?.kind.act === 'start') at--;
  return at;
}

export const getRunWriters = ({ statements }: Pick<RawRun, 'statements'>): ReadonlySet<RawPeer> =>
  new Set(statements.map(({ peer }) => peer));
