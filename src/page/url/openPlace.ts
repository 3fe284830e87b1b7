import { isJsonEqual } from '../../lib/json';
import type { Preferences } from '../../session/preferences';
import type { Session } from '../../session/session';
import { type DeckSources, findDeckOfPlace, openDeck } from '../course/openDeck';
import { isPlaylistDraft } from '../drafts/draftStorage';
import { lessonColumns, type PageView } from '../layout';
import type { ScenarioOpener } from '../scenarios/scenarioOpener';
import { setLinkPatterns } from '../trace/savedPatterns';
import { DEFAULT_SCENARIO_ID, FIRST_LESSON_ID, isBareStageUrl } from './initialView';
import type { LiveRun, PageStores, Place } from './place';
import { openSessionLink } from './sessionLink';
import { hasContentOption, opensNewSandbox, showsRun } from './urlOptions';

export interface PlaceSources extends DeckSources {
  /** An opener that replaces the run by calling `open`. */
  createOpener(open: Session['open']): ScenarioOpener;
  /** True until the page has opened its first run. */
  isBlank(): boolean;
}

/** Wraps a change of the page's content. */
export type Enter = <T>(change: () => T) => T;

/**
 * Shows a place, and reports what cannot be opened. The screen changes together with its content.
 * @param visit adds a history entry. Without it the place already has one, so its screen is shown
 * even if its content is missing.
 */
export async function openPlace(
  page: PageStores,
  sources: PlaceSources,
  place: Place,
  visit?: Enter,
): Promise<void> {
  const { session, layout, imported, order } = page;
  const view = getView(page, place);
  let hasEntered = false;
  const enter: Enter = (change) => {
    if (hasEntered) return change();
    hasEntered = true;
    const show = () => {
      showScreen(page, place, view);
      return change();
    };
    return visit ? visit(show) : show();
  };

  const before = session.record.getCurrentRun().run;
  const deck = await findDeckOfPlace(page, sources, place);
  if (deck && 'problem' in deck) session.notices.report(deck.problem);
  else {
    const hasRun = Boolean(place.live ?? place.run);
    // Otherwise a deck or a draft brings its own run.
    if (hasRun || !(deck || place.draft)) await openRun(page, sources, place, enter);
    if (!deck) await openLessonDraft(page, place, enter);
    else await openDeck(page, sources, deck, hasRun, enter);
  }
  if (visit && !hasEntered) return;
  enter(() => {});
  if (!place.live && !order.getState() && sources.isBlank() && showsRun(view))
    await openDefault(page, sources, place);

  if (place.live) {
    if (session.store.getState().scenario !== place.live.scenario && place.draft === null) return;
    if (!deck) order.setState(null, true);
    restorePosition(page, place, place.live);
    return layout.setState({ columns: place.regions, full: place.full });
  }
  if (session.record.getCurrentRun().run !== before) {
    imported.setState(null, true);
    if (deck) restoreCaption(session, place);
    else if (place.run) restoreSharedPosition(page, place);
    else goToFirstSlide(session, place, view);
    layout.setState({ columns: lessonColumns(session.store.getState()), full: null });
  }
  if (place.regions) layout.setState({ columns: place.regions });
  if (place.full) layout.setState({ full: place.full });
  applyPreferences(session, place);
}

function getView({ layout, drafts }: PageStores, place: Place): PageView {
  if (place.view) return place.view;
  if (!place.draft) return hasContentOption(place) ? 'bench' : layout.getState().view;
  return isPlaylistDraft(drafts.find(place.draft)) ? 'stage' : 'write';
}

function showScreen({ session, layout, imported }: PageStores, place: Place, view: PageView): void {
  const { live, problem, table } = place;
  if (place.paused || view === 'stage' || !showsRun(view)) session.playback.pause();
  if (live) imported.setState(live.imported, true);
  else if (place.view === 'home' || place.view === 'practice') imported.setState(null, true);
  if (live || place.view === 'practice') layout.setState({ practice: { problem, table } });
  if (place.view || hasContentOption(place)) layout.setState({ view, libraryMode: null });
}

async function openRun(
  page: PageStores,
  sources: PlaceSources,
  place: Place,
  enter: Enter,
): Promise<void> {
  const { session } = page;
  const { live, run, scenario } = place;
  const opener = sources.createOpener((...args) => enter(() => session.open(...args)));
  if (live) await enter(() => returnToRun(page, place, live));
  else if (run) {
    const problem = await openSessionLink(entering(session, enter), run, sources.loadScenario);
    if (problem) session.notices.report(problem);
  } else if (scenario) await opener.openById(scenario, place.seed, place);
  else if (opensNewSandbox(place)) await opener.openSandbox(place);
  else if (!sources.isBlank()) await opener.applyUrlVariant(place);
}

const entering = (session: Session, enter: Enter): Session => ({
  ...session,
  openRunPath: (...args) => enter(() => session.openRunPath(...args)),
});

/**
 * A replay would lose the other branches, so a run that is still open is kept. A slide is the
 * exception: it returns without what was done to its run since, which the sandbox keeps.
 */
async function returnToRun(
  { session, drafts }: PageStores,
  { view, draft }: Place,
  { scenario, scenarioId, path, eventIndex, selection, run }: LiveRun,
): Promise<void> {
  const now = session.record.getCurrentRun();
  const isUnchanged =
    isJsonEqual(now.path.deviations, path.deviations) && drafts.store.getState().openId === draft;
  if (now.run !== run || (view === 'stage' && !isUnchanged))
    await session.openRunPath(scenario, scenarioId, path, eventIndex, selection);
  else if (isUnchanged && view && showsRun(view)) session.playback.seek(eventIndex);
}

/** The stored draft wins over a run that is an older version of it. */
async function openLessonDraft(
  { session, drafts }: PageStores,
  { draft, run, live }: Place,
  enter: Enter,
): Promise<void> {
  if (draft === null) return;
  const { openRunPath } = entering(session, enter);
  if (!run && !live) await drafts.open(draft, undefined, openRunPath);
  else if (draft !== drafts.store.getState().openId && drafts.find(draft))
    await drafts.open(draft, session.store.getState().eventIndex, openRunPath);
}

/** For a screen that has no run to show. The reason for that stays on the screen. */
async function openDefault(
  { session }: PageStores,
  sources: PlaceSources,
  place: Place,
): Promise<void> {
  const { problem } = session.store.getState();
  const opener = sources.createOpener(session.open);
  const id = isBareStageUrl(place) ? FIRST_LESSON_ID : DEFAULT_SCENARIO_ID;
  if (place.view === 'sandbox' && !place.scenario) await opener.openSandbox(place);
  else if (id !== place.scenario || place.run) await opener.openById(id, place.seed, place);
  if (problem) session.notices.report(problem);
}

/** A presentation opens at a slide, even if events come before it. */
function goToFirstSlide({ store, lesson }: Session, place: Place, view: PageView): void {
  const { slide, slides } = store.getState().lesson;
  const wanted = Math.max(0, place.slide ? place.slide - 1 : (place.position?.slide ?? 0));
  if ((view === 'stage' || place.slide) && slides > 0 && slide !== wanted) lesson.goToSlide(wanted);
}

/** A shared run opens at its event, not at the title of its lesson. */
function restoreSharedPosition({ session, order }: PageStores, place: Place): void {
  selectSlide(session, place.slide ? place.slide - 1 : place.position?.slide);
  restoreCaption(session, place);
  const deck = order.getState();
  if (!deck?.lesson || deck.at > 0) return;
  order.setState({ ...deck, at: deck.slides.findIndex((slide) => 'scenario' in slide) }, true);
}

function restorePosition({ session }: PageStores, place: Place, live: LiveRun): void {
  const { store, lesson } = session;
  const { stepping, question } = live.lesson;
  const isPresented = place.view === 'stage' && store.getState().scenario === live.scenario;
  if (isPresented && stepping !== store.getState().lesson.stepping)
    lesson.setSteppingMode(stepping);
  if (isPresented && question) lesson.goToQuestion(question);
  else if (!place.deck) selectSlide(session, place.position?.slide);
  if (store.getState().eventIndex === live.eventIndex) restoreCaption(session, place);
}

/** Chooses among the slides that begin at the current event. */
function selectSlide({ store, record, lesson }: Session, slide = -1): void {
  const { eventIndex, lesson: now } = store.getState();
  const beginsHere = now.leftAtSlide === null && record.getSlideEventIndex(slide) === eventIndex;
  if (beginsHere && now.slide !== slide) lesson.goToSlide(slide);
}

function restoreCaption({ store }: Session, { position }: Place): void {
  if (position) store.setState({ captionTopic: position.caption });
}

/** Applies the theme of a link, and keeps its patterns for reading logs. */
function applyPreferences({ store, notices }: Session, { theme, lines }: Place): void {
  if (isTheme(theme))
    store.setState(({ preferences }) => ({ preferences: { ...preferences, theme } }));
  if (lines === null) return;
  setLinkPatterns(lines);
  notices.showToast('This link has log patterns. Open the log that they describe.');
}

function isTheme(theme: string | null): theme is Preferences['theme'] {
  return theme === 'light' || theme === 'dark' || theme === 'projector';
}
