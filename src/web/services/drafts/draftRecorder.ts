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

/**
 * Keeps the scenario file of the open lesson draft up to date. Generating that file ("recording")
 * replays the whole branch, so it is slow.
 */
export interface DraftRecorder {
  /**
   * Regenerates the draft's file in the background, after a short delay and in small steps, and
   * then calls `onDone`. Calling it again restarts the work.
   */
  start(onDone: () => void): void;
  /**
   * Brings the draft's file up to date synchronously and returns it. If the latest version cannot
   * be written as a file, the error is reported and the previous version is returned.
   */
  finish(): DraftFile | undefined;
  isRefused(): boolean;
}

/**
 * Returns every value that the open lesson's file depends on. The file needs to be regenerated only
 * if one of them has changed.
 */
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
        // If the inputs have changed, stop: that change triggers a save of its own.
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
