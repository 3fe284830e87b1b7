import { isExercise } from '#engine/scenario/runKinds';
import { restoreUnfinishedStops } from '#engine/session/drafts/unfinishedStops';
import type { Session } from '#engine/session/session';
import type { Problem } from '#engine/session/state/state';
import { getLessonInputs } from '../drafts/draftRecorder.ts';
import { describeLeftOut } from '../drafts/leftOut.ts';
import type { PageOptions } from '../pageSession.ts';
import { loadScenarioFromText } from '../scenarios/loadScenario.ts';
import type { Enter } from '../url/openPlace.ts';
import type { PageStores } from '../url/place.ts';
import { openSessionLink } from '../url/sessionLink.ts';
import { getKind, isStoredDraft } from './savedRun.ts';
import { loadStoredEdits } from './storedEdits.ts';
import type { RunToOpen } from './tabState.ts';

interface RunSources extends Pick<PageOptions, 'loadScenario'> {
  /** Returns true until the page has opened its first run. */
  isBlank(): boolean;
}

/**
 * Opens a saved run, exercise attempt or draft, with its branches, edits and undo history. Resolves
 * to the problem if that fails, or to null.
 */
export async function openSavedRun(
  page: PageStores,
  sources: RunSources,
  stored: RunToOpen,
  enter: Enter,
): Promise<Problem | null> {
  const { session, tracker } = page;
  const kept = stored.presents || stored.keepsScenario ? undefined : tracker.findKept(stored);
  const problem = kept ? null : await replaySavedRun(page, sources, stored, enter);
  if (kept) enter(() => kept !== tracker.getOpen() && kept.reopen?.());
  const { id, presents } = tracker.getOpen();
  const isOpen = (presents?.id ?? id) === (stored.presents?.id ?? stored.id);
  if (problem || !isOpen) return problem;
  if (stored.openAt !== undefined) session.playback.seek(stored.openAt);
  else if (!kept && !stored.run && stored.slides) session.lesson.goToSlide(0);
  return null;
}

async function replaySavedRun(
  { session, tracker }: PageStores,
  sources: RunSources,
  stored: RunToOpen,
  enter: Enter,
): Promise<Problem | null> {
  const { id, revision, presents, isSaved, isUnstored } = stored;
  const isDraft = isStoredDraft(stored) && !presents;
  const replaces = tracker.findSaved(stored.replaces ?? []);
  const run = presents
    ? tracker.create({ presents, replaces })
    : tracker.create({
        id,
        revision,
        replaces,
        kind: getKind(stored),
        change: isUnstored ? 'acted' : isSaved ? 'none' : 'pending',
        ownSteps: revision === null ? 'all' : stored.ownSteps,
        isPartial: revision !== null,
      });
  const open = session.store.getState();
  const chosen = stored.requestOptions ?? open.requestOptions;
  // The chosen clients and servers belong to the run, but *Play after sending* is a user
  // preference.
  const isFirstRun = sources.isBlank();
  const { autoplay } = isFirstRun ? chosen : open.requestOptions;
  const openRunPath: Session['openRunPath'] = (scenario, scenarioId, ...rest) =>
    enter(() => {
      const shown = stored.keepsScenario ? open : { scenario, scenarioId };
      const replay = tracker.enter(run, () =>
        session.openRunPath(shown.scenario, shown.scenarioId, ...rest),
      );

      session.setRequestOptions({ ...chosen, autoplay });
      return replay;
    });
  const problem = stored.run
    ? await openSessionLink({ ...session, openRunPath }, stored.run, sources.loadScenario, stored)
    : await openLessonFile(openRunPath, stored);
  if (problem || tracker.getOpen() !== run) return problem;

  run.isPartial = false;
  // Later in a visit, the view that the user has chosen since then is their own.
  if (isFirstRun) session.store.setState({ earlierPicture: stored.ownPicture ?? null });
  if (stored.speed) session.playback.setSpeed(stored.speed);
  const { hints = 0 } = stored;
  session.exercise.ui.setState(({ hintsShown }) => ({ hintsShown: Math.max(hintsShown, hints) }));
  if (stored.begunBy) session.branches.setBegunBy(stored.begunBy);
  // Before release 3.0.0, only the scenario distinguished an exercise attempt from an ordinary run.
  const isAttempt = stored.begunBy === 'student' && isExercise(session.store.getState().scenario);
  if (isAttempt && run.kind === 'run' && !presents) run.kind = 'attempt';
  if (stored.edits) loadStoredEdits(session, stored.edits);
  else if (stored.unfinished)
    session.loadEdits(
      restoreUnfinishedStops(stored.unfinished, session.record.getCaptionedBranch()),
    );
  if (!isDraft) return null;
  const { title, events, text, slides } = stored;
  run.file = {
    inputs: getLessonInputs(session),
    content: { title, events, text, slides, leftOut: describeLeftOut(session) },
  };
  return null;
}

/**
 * Opens a draft from the text of its lesson file. The whole run is replayed, not just up to the
 * cursor, because the next version of the file will contain only what is on the branch.
 */
async function openLessonFile(
  openRunPath: Session['openRunPath'],
  { text = '', events, openAt = 0 }: RunToOpen,
): Promise<Problem | null> {
  const loaded = loadScenarioFromText(text);
  if ('problem' in loaded) return loaded.problem;
  const path = { deviations: [], length: events };
  const reason = await openRunPath(loaded.scenario, null, path, openAt, null);
  return reason === null ? null : { title: 'This draft could not be fully replayed', reason };
}
