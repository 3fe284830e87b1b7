import { decodeText, trimPartialLine } from '../../lib/decodeText';
import type { ImportedContent, PageSession } from '../../page/pageSession';
import type { TextFile } from '../../trace-import/parseLog';
import type { ImportedTrace } from '../../trace-import/trace';
import { openTraceOrHistory } from './openImportedFiles';
import {
  applyTraceCorrection,
  findFirstViolatingRun,
  type OpenedTrace,
  type TraceCorrection,
  type WatchStatus,
} from './traceState';

export interface WatchedFile {
  readonly name: string;
  /** Changes whenever the file does; null while the file does not exist. */
  readonly version: string | null;
  /** Only the beginning is read. */
  readonly isLong: boolean;
}

/** Provides files that are being written, and a clock for pacing the reads. */
export interface WatchedFileSource {
  /**
   * Calls back immediately and after every change, and with null when the connection is lost.
   * @returns a function that unsubscribes
   */
  follow(latestFiles: (files: readonly WatchedFile[] | null) => void): () => void;
  read(index: number): Promise<Uint8Array>;
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

/**
 * Files are reread from the start each time. After a read, the page idles for this multiple of the
 * time it took.
 */
const IDLE_FACTOR = 4;

interface FollowContext extends Pick<PageSession, 'imported'> {
  readonly playback: Pick<PageSession['playback'], 'pause'>;
}

/** Shows the files live, in place of the cluster, until something else is opened. */
export function followFiles({ imported, playback }: FollowContext, files: WatchedFileSource): void {
  let latestFiles: readonly WatchedFile[] | null = null;
  let texts: readonly TextFile[] = [];
  let isReading = false;
  let userChoices = createUserChoices();
  let lastShown: ImportedContent | null = null;

  function show(next: ImportedContent): void {
    lastShown = next;
    imported.setState(next, true);
  }

  playback.pause();
  show({ awaited: [], reason: null, isDisconnected: false });
  const stopFollowing = files.follow((next) => {
    latestFiles = next;
    if (next) void readChanges();
    else showDisconnected();
  });
  const unsubscribe = imported.subscribe((now, before) => {
    if (now === lastShown) return;
    if (now && 'files' in now && isSameFiles(now.files, texts)) userChoices.record(now, before);
    else {
      latestFiles = null;
      stopFollowing();
      unsubscribe();
    }
  });

  async function readChanges(): Promise<void> {
    if (isReading) return;
    isReading = true;
    for (let done: typeof latestFiles = null; latestFiles && latestFiles !== done; ) {
      done = latestFiles;
      const began = files.now();
      const read = await readAll(done).catch(() => null);
      // A failed read is ignored, because the change that caused it is reported next.
      if (read && latestFiles) showTexts(read, done);
      await files.sleep(IDLE_FACTOR * (files.now() - began));
    }
    isReading = false;
  }

  const readAll = (those: readonly WatchedFile[]) =>
    Promise.all(
      those.map(async ({ name, version, isLong }, i) => {
        const bytes = version === null ? new Uint8Array() : await files.read(i);
        return { name, isLong, decoded: decodeText(trimPartialLine(bytes)) };
      }),
    );

  function showTexts(read: Awaited<ReturnType<typeof readAll>>, those: readonly WatchedFile[]) {
    const present = imported.getState();
    // The user is editing line rules for these files.
    if (present !== lastShown && present && 'files' in present && !('runs' in present)) return;
    const watch: WatchStatus = { isDisconnected: false };
    const next = read.map(({ name, isLong, decoded }): TextFile => {
      return { name, isLong, text: decoded.ok ? decoded.text : '' };
    });
    const isSame = texts.every(({ text }, i) => next[i]?.text.startsWith(text));
    if (!isSame) userChoices = createUserChoices();
    texts = next;
    const bad = read.find(({ decoded }) => !decoded.ok)?.decoded;
    const awaited = { awaited: those.map(({ name }) => name), reason: null, ...watch };
    if (bad && !bad.ok) return show({ ...awaited, reason: bad.reason });
    if (next.every(({ text }) => text.trim() === '')) return show(awaited);
    const opened = openTraceOrHistory(next);
    if (!opened) show({ ...awaited, reason: 'this is a scenario, not a trace' });
    else if ('problem' in opened) show({ ...awaited, reason: opened.problem.reason });
    else if ('history' in opened) show(opened.history);
    else if ('imported' in opened) {
      const number = isSame && present && 'runs' in present ? present.opened : null;
      show({ ...userChoices.apply(opened.imported, number), growing: watch });
    } else if (!(present && 'rules' in present && !('runs' in present))) show(opened.lines);
  }

  function showDisconnected(): void {
    const present = imported.getState();
    if (present && 'awaited' in present) show({ ...present, isDisconnected: true });
    else if (present && 'runs' in present && present.growing)
      show({ ...present, growing: { isDisconnected: true } });
  }
}

const isSameFiles = (files: readonly TextFile[], others: readonly TextFile[]) =>
  files.length === others.length && files.every(({ name }, i) => name === others[i]?.name);

interface UserChoices {
  /** Records what the user changed in the displayed trace. */
  record(now: ImportedContent, before: ImportedContent | null): void;
  /** Reapplies those changes to the reloaded trace, keeping its `opened` id if given. */
  apply(grown: OpenedTrace, opened: number | null): OpenedTrace;
}

/** Preserves the selected run and the user's corrections while the files grow. */
function createUserChoices(): UserChoices {
  let chosen: number | null = null;
  const corrections = new Map<number, (trace: ImportedTrace) => TraceCorrection>();

  function record(now: ImportedContent, before: ImportedContent | null): void {
    if (!('runs' in now) || !before || !('runs' in before)) return;
    const trace = now.runs[now.shown]?.trace;
    if (now.shown !== before.shown) chosen = now.shown;
    else if (trace) corrections.set(now.shown, correctionIn(trace));
  }

  function apply(grown: OpenedTrace, opened: number | null): OpenedTrace {
    let imported = grown;
    for (const [shown, correction] of corrections) {
      const run = imported.runs[shown];
      if (run) imported = applyTraceCorrection({ ...imported, shown }, correction(run.trace));
    }
    const { runs } = imported;
    const broken = findFirstViolatingRun(runs);
    const wanted = chosen ?? (broken < 0 ? runs.length - 1 : broken);
    return {
      ...imported,
      opened: opened ?? grown.opened,
      shown: Math.min(wanted, runs.length - 1),
    };
  }

  return { record, apply };
}

/** Peers are tracked by name, because a new peer may change the others' addresses. */
function correctionIn({
  voters,
  names,
  shows,
}: ImportedTrace): (trace: ImportedTrace) => TraceCorrection {
  const voting = new Set(voters.acceptors.map((address) => names[address - 1]));
  return (trace) => {
    const acceptors = trace.names.flatMap((name, i) => (voting.has(name) ? [i + 1] : []));
    return {
      ...(voters.isDeclared && { voters: { acceptors, isDeclared: true } }),
      ...(shows === 'all' && { shows }),
    };
  };
}
