import type { ExportFormat } from '../../scenarios/exports/formats';
import type { RecordedRun, RecordedStep } from '../../scenarios/exports/recordedRun';
import type { Exported } from '../../scenarios/exports/sheet';
import { type Recording, type RecordingOptions, record } from '../../scenarios/share/record/record';
import { doAll } from '../../scenarios/share/replay';
import { narrate } from '../reading/narrator';
import { type Draft, storyOf } from '../session/draft';
import type { Session } from '../session/session';

type Told = Omit<RecordingOptions, 'narration' | 'isWhole'>;

/** Writes down what happened on the shown branch, event by event, with everything that is said on the way. */
export function recording(
  { record: { shown, told } }: Pick<Session, 'record'>,
  draft: Draft | null,
  more: Told = {},
): ReturnType<typeof record> {
  const { run, course } = shown();
  const narration = storyOf(draft, told()).filter(({ text }) => text !== '');
  return record(run, course, { ...more, narration, isWhole: true });
}

/** What was done by hand, and what the scenario did, as a scenario file of its own. */
export const recordSession = (...of: Parameters<typeof recording>): Recording =>
  doAll(recording(...of));

/** "paxoscope-two-proposers-race.json". Keeps the letters and digits of every script, with their accents. */
export function fileName(title: string, extension: string): string {
  const visible = title.replace(/\p{Default_Ignorable_Code_Point}/gu, '');
  const words = visible
    .toLowerCase()
    .normalize('NFC')
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu);
  // 60 UTF-16 units are at most 180 bytes; file systems allow 255. The cut may split a surrogate pair.
  const name = words
    ?.join('-')
    .slice(0, 60)
    .replace(/\p{Cs}$/u, '');
  return `paxoscope-${name ?? 'run'}${extension}`;
}

/** The shown branch, for the exports. */
export function recordedRun(session: Session): RecordedRun {
  const { scenario, length } = session.store.getState();
  const steps: RecordedStep[] = [];
  for (let depth = 1; depth <= length; depth++) {
    const [event, outcome, after] = [
      session.record.eventAt(depth),
      session.record.recordAt(depth),
      session.record.momentAt(depth),
    ];
    if (event && outcome && after) steps.push({ event, outcome, after });
  }
  return { scenario, initial: session.record.shown().run.initial, steps };
}

/** A run as a file of another kind, each event told by the narrator. */
export function exportSession(session: Session, format: ExportFormat): Exported {
  return format.write(recordedRun(session), ({ event, outcome, before, after }) => {
    return narrate(event, outcome, before, after).headline;
  });
}
