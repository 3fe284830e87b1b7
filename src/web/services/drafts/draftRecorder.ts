import { shallow } from 'zustand/vanilla/shallow';
import { formatParseError } from '#engine/scenario/format/parseError';
import type { Recording } from '#engine/scenario/sharing/record/recordAsScenario';
import { runGeneratorSteps, runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import type { Session } from '#engine/session/session';
import type { DraftFile } from '../saving/savedRun.ts';
import type { SavingEnvironment } from '../saving/savingEnvironment.ts';
import type { PageStores } from '../url/place.ts';
import { describeLeftOut } from './leftOut.ts';
import { createDraftFile, startLessonRecording } from './recordDraft.ts';

const DELAY_MS = 300;
const EVENTS_PER_SLICE = 50;

/** Keeps the open draft's file up to date. Recording it replays the whole branch. */
export interface DraftRecorder {
  /** Records after a pause and in slices, and then calls back. Another call begins anew. */
  start(onDone: () => void): void;
  /** Records what is left. A version that no file can hold is reported, and the one before it returned. */
  finish(): DraftFile | undefined;
  isRefused(): boolean;
}

/** All that the file of the open lesson depends on. */
export function getLessonInputs({ draft, record, store }: Session): readonly unknown[] {
  const { run, idAt } = record.getCaptionedBranch();
  return [run, draft.getState(), idAt(store.getState().length), store.getState().speed];
}

export function createDraftRecorder(
  { session, tracker }: Pick<PageStores, 'session' | 'tracker'>,
  { debounce }: Pick<SavingEnvironment, 'debounce'>,
): DraftRecorder {
  let failure: string | null = null;

  const begin = () => startLessonRecording(session, session.draft.getState());
  const isUpToDate = (): boolean =>
    !tracker.isDraft() || shallow(tracker.getOpen().file?.inputs, getLessonInputs(session));

  function keep({ scenario, ending, refused }: Recording): void {
    const reason = refused ? formatParseError(refused) : ending.stopped;
    const title = `The latest changes to “${scenario.title}” are not saved`;
    if (reason && reason !== failure) session.notices.report({ title, reason });
    failure = reason;
    const run = tracker.getOpen();
    const content = reason
      ? run.file?.content
      : { ...createDraftFile(scenario, ending.eventIndex), leftOut: describeLeftOut(session) };
    if (content) run.file = { inputs: getLessonInputs(session), content };
  }

  session.onReplace(() => {
    failure = null;
  });

  return {
    start(onDone) {
      let recording: ReturnType<typeof begin> | undefined;
      const inputs = getLessonInputs(session);
      function recordSlice(): void {
        // Whatever has changed them is saved in its turn.
        if (!shallow(inputs, getLessonInputs(session))) return;
        if (!isUpToDate()) {
          recording ??= begin();
          const done = runGeneratorSteps(recording, EVENTS_PER_SLICE);
          if (!done) {
            debounce(recordSlice, 0);
            return;
          }
          keep(done);
        }
        onDone();
      }
      debounce(recordSlice, DELAY_MS);
    },
    finish() {
      if (!isUpToDate()) keep(runGeneratorToEnd(begin()));
      return tracker.isDraft() ? tracker.getOpen().file?.content : undefined;
    },
    isRefused: () => failure !== null && tracker.isDraft(),
  };
}
