import { restoreUnfinishedStops } from '#engine/session/drafts/unfinishedStops';
import type { Session } from '#engine/session/session';
import type { Problem } from '#engine/session/state/state';
import { getLessonInputs } from '../drafts/draftRecorder';
import type { PageOptions } from '../pageSession';
import { loadScenarioFromText } from '../scenarios/loadScenario';
import type { Enter } from '../url/openPlace';
import type { PageStores } from '../url/place';
import { openSessionLink } from '../url/sessionLink';
import { loadStoredEdits } from './storedEdits';
import type { WorkToOpen } from './storedSession';
import { isStoredDraft } from './storedWork';

interface WorkSources extends Pick<PageOptions, 'loadScenario'> {
  /** True until the page has opened its first run. */
  isBlank(): boolean;
}

/** Opens a run, an attempt or a draft with its branches, edits and history. Resolves to what went wrong, or null. */
export async function openWork(
  page: PageStores,
  sources: WorkSources,
  stored: WorkToOpen,
  enter: Enter,
): Promise<Problem | null> {
  const { session, works } = page;
  const kept = stored.presents || stored.keepsScenario ? undefined : works.findKept(stored.id);
  const problem = kept ? null : await replayWork(page, sources, stored, enter);
  if (kept) enter(() => kept !== works.getOpen() && kept.reopen?.());
  const { id, presents } = works.getOpen();
  const isOpen = (presents?.id ?? id) === (stored.presents?.id ?? stored.id);
  if (problem || !isOpen) return problem;
  if (stored.openAt !== undefined) session.playback.seek(stored.openAt);
  else if (!kept && !stored.run && stored.slides) session.lesson.goToSlide(0);
  return null;
}

async function replayWork(
  { session, works }: PageStores,
  sources: WorkSources,
  stored: WorkToOpen,
  enter: Enter,
): Promise<Problem | null> {
  const { id, revision, presents, isSaved, isUnstored } = stored;
  const isDraft = isStoredDraft(stored) && !presents;
  const work = presents
    ? works.create({ presents })
    : works.create({
        id,
        revision,
        change: isUnstored || (!isSaved && revision !== null) ? 'acted' : 'none',
        isDraft: isDraft && !stored.wasRun,
        isPartial: revision !== null,
      });
  const open = session.store.getState();
  const chosen = stored.requestOptions ?? open.requestOptions;
  // The chosen clients and servers belong to the run, but Play after sending is the user's habit.
  const { autoplay } = sources.isBlank() ? chosen : open.requestOptions;
  const openRunPath: Session['openRunPath'] = (scenario, scenarioId, ...rest) =>
    enter(() => {
      const shown = stored.keepsScenario ? open : { scenario, scenarioId };
      const replay = works.enter(work, () =>
        session.openRunPath(shown.scenario, shown.scenarioId, ...rest),
      );
      works.setReplaced([...(stored.replaces ?? []), ...work.replaces]);
      session.setRequestOptions({ ...chosen, autoplay });
      return replay;
    });
  const problem = stored.run
    ? await openSessionLink({ ...session, openRunPath }, stored.run, sources.loadScenario, stored)
    : await openLessonFile(openRunPath, stored);
  if (problem || works.getOpen() !== work) return problem;

  work.isPartial = false;
  if (stored.speed) session.playback.setSpeed(stored.speed);
  session.exercise.ui.setState({ begunBy: stored.begunBy ?? null });
  if (stored.edits) loadStoredEdits(session, stored.edits);
  else if (stored.unfinished)
    session.loadEdits(
      restoreUnfinishedStops(stored.unfinished, session.record.getCaptionedBranch()),
    );
  if (!isDraft) return null;
  const { title, events, text, slides } = stored;
  work.file = { inputs: getLessonInputs(session), content: { title, events, text, slides } };
  return null;
}

/** The whole run is replayed, since a draft's next file has only what is on its branch. */
async function openLessonFile(
  openRunPath: Session['openRunPath'],
  { text = '', events, openAt = 0 }: WorkToOpen,
): Promise<Problem | null> {
  const loaded = loadScenarioFromText(text);
  if ('problem' in loaded) return loaded.problem;
  const path = { deviations: [], length: events };
  const reason = await openRunPath(loaded.scenario, null, path, openAt, null);
  return reason === null ? null : { title: 'This draft could not be fully replayed', reason };
}
