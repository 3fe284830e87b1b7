/*
 * Reads and migrates the data that earlier releases stored. They stored a session as the text of a
 * link, and its details under further keys. The value of such a key belongs to the session only if
 * it begins with the last 16 characters of that link.
 *
 * - Release 2.0.0 stored the session's details in `session.details`, and a draft's edits with its
 *   run.
 * - Releases up to 1.4.0 gave each detail its own key. All tabs shared `session.sandbox` for the
 *   user's run.
 * - Releases without drafts kept an edited lesson only in the session, and an edited playlist only
 *   in its tab.
 */

import * as v from 'valibot';
import { encodeScenario } from '#engine/scenario/format/encode';
import { decodeScenario } from '#engine/scenario/format/index';
import { decodePlaylist } from '#engine/scenario/format/playlist';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import { canonicalJson } from '#lib/json';
import { keyedHash } from '#lib/random';
import { findDeckId } from '../course/openDeck.ts';
import { createDraftFile } from '../drafts/recordDraft.ts';
import type { PlaylistStorage } from '../pageSession.ts';
import { parseStored, type SafeStorage } from '../safeStorage.ts';
import { deviceStorage, RUN_PREFIX, tabStorage } from '../storage.ts';
import type { RunPosition } from '../url/place.ts';
import { selectionTargetSchema } from '../url/sessionLink.ts';
import type { RunStorage } from './runStorage.ts';
import { createRunTitle, nameScenario } from './runTitle.ts';
import { contentSchema, type DraftFile, type SavedContent, type StoredDraft } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';
import type { TabState } from './tabState.ts';

/**
 * The placeholder id for a run or browser history entry that an earlier release stored without an
 * id.
 */
export const UNKNOWN_RUN_ID = 'unknown';

const SANDBOX = 'session.sandbox';
const SUFFIXES = ['', '.position', '.picture', '.id', '.earlier'];
const STORAGES = [tabStorage, deviceStorage];

/**
 * The lesson drafts that a run of release 2.0.0 refers to. That release saved a run's edits as a
 * separate draft for each edited branch. `editedAt` is null if the draft was never stored.
 */
const editedDraftsSchema = v.object({
  edits: v.object({
    speed: v.number(),
    drafts: v.array(v.object({ id: v.string(), editedAt: v.nullable(v.number()) })),
  }),
});

type EditedRun = v.InferOutput<typeof editedDraftsSchema>;

function readDetail(text: string, suffix: string, storages = STORAGES): string | undefined {
  const prefix = `${text.slice(-16)} `;
  return storages
    .flatMap((storage) => ['session', SANDBOX].map((key) => storage.read(key + suffix)))
    .find((one) => one?.startsWith(prefix))
    ?.slice(prefix.length);
}

function parsePosition(text = ''): RunPosition | null {
  const [slide, caption, ...rest] = text.split(' ');
  const resume = rest.join(' ');
  if (!slide || !Number.isInteger(Number(slide))) return null;
  const isKnown = caption === 'newRun' || caption === 'outcome' || caption === 'milestone';
  return { slide: Number(slide), caption: isKnown ? caption : 'event', ...(resume && { resume }) };
}

/**
 * Converts a run from release 1.4.0 or earlier, which stored it as the text of a link, into a saved
 * run in the current format. Several tabs could hold different versions of a run under the same id,
 * so a version that differs from the one already stored gets an id of its own.
 */
function readRun(run: string, saved: RunStorage, storages?: SafeStorage[]) {
  const decoded = decodeRunLink(run, selectionTargetSchema);
  const { source, path = { deviations: [], length: 0 } } = decoded.ok ? decoded.link : {};
  const scenario = source && 'scenario' in source ? source.scenario : undefined;
  const scenarioId = source && 'id' in source ? source.id : '';
  const [picture = '', round = ''] = readDetail(run, '.picture', storages)?.split(' ') ?? [];
  const revision = keyedHash(canonicalJson(writeDeviations(path.deviations))).toString(36);
  const id = readDetail(run, '.id', storages) ?? UNKNOWN_RUN_ID;
  const isShown = deviceStorage
    .read('shownSolutions')
    ?.split(' ')
    .includes(scenarioId || ' ');
  const hasActions = path.deviations.length > 0;
  const content: SavedContent = {
    run,
    revision,
    title: createRunTitle(scenario ? nameScenario(scenario) : scenarioId, path.deviations),
    events: path.length,
    editedAt: 0,
    position: parsePosition(readDetail(run, '.position', storages)),
    drawing: `picture=${picture}&round=${round}`,
    history: readDetail(run, '.earlier', storages),
    ...(hasActions && { begunBy: isShown ? 'solution' : 'student' }),
  };
  const isTaken = (saved.get(id)?.revision ?? revision) !== revision;
  const lesson =
    scenario?.playback?.step === 'beats' ? createDraftFile(scenario, path.length) : null;
  return {
    id: isTaken ? `${id}.${revision}` : id,
    content,
    hasActions,
    lesson,
    isValid: decoded.ok,
  };
}

/**
 * Returns the stored draft whose file is the same as this lesson's. Earlier releases did not store
 * which draft was open, so it has to be found by its content.
 */
const findDraft = (saved: RunStorage, lesson: DraftFile | null): StoredDraft | undefined =>
  saved.listDrafts().find(({ title, text }) => {
    const decoded = title === lesson?.title ? decodeScenario(text) : null;
    return decoded?.ok && encodeScenario(decoded.scenario) === lesson?.text;
  });

/**
 * Whether a run that release 2.0.0 stored has lesson edits, and none of the drafts that hold those
 * edits has been changed or deleted since.
 */
const hasValidEdits = (saved: RunStorage, run: unknown): run is EditedRun =>
  v.is(editedDraftsSchema, run) &&
  run.edits.drafts.every(({ id, editedAt }) => (saved.get(id)?.editedAt ?? null) === editedAt);

/**
 * Returns the most recently edited draft of a run that release 2.0.0 stored. Returns undefined if
 * the run has no edits, or if they are out of date.
 */
const findEditedDraft = (saved: RunStorage, run: unknown): StoredDraft | undefined =>
  hasValidEdits(saved, run)
    ? saved.listDrafts().find(({ id }) => run.edits.drafts.some((draft) => draft.id === id))
    : undefined;

/**
 * Converts the session that release 2.0.0 or earlier stored for a tab to the current `TabState`
 * format.
 */
export function readReleasedTabState(
  text: string,
  saved: RunStorage,
): TabState & { readonly isUnstored?: boolean } {
  const { id, content: bare, hasActions, lesson } = readRun(text, saved);
  const details = Object(parseStored(readDetail(text, '.details') ?? null));
  const edited = findEditedDraft(saved, details);
  if (edited?.run) return { id: edited.id };
  const edits = !edited && hasValidEdits(saved, details) ? details.edits : undefined;
  const detailed = v.safeParse(contentSchema, { ...bare, ...details, edits });
  const content = detailed.success ? detailed.output : bare;
  const session = { id: String(details.id ?? id), content };
  const stored = saved.get(session.id);
  if (stored?.revision) return stored.revision === content.revision ? session : { id: session.id };
  const draft = findDraft(saved, lesson);
  return {
    id: session.id,
    content: { ...content, revision: null },
    ...(draft && { presents: { id: draft.id, revision: draft.revision } }),
    isUnstored: hasActions && content.revision !== null,
  };
}

/**
 * Migrates the runs and lessons that earlier releases stored, so that each has exactly one record
 * in the current format. Anything that local storage refuses stays in its old place, to be tried
 * again on the next visit.
 */
export function moveReleasedRuns(environment: SavingEnvironment): void {
  for (const storage of STORAGES) rescueLesson(storage, environment);
  for (const storage of STORAGES.toReversed()) moveSandboxRun(storage, environment);
  joinEditsWithDrafts(environment.storage);
}

/**
 * Saves a lesson as a draft if an old release kept it only in the stored session. That session
 * looks the same whether the user edited the lesson or only opened its file, so both cases become a
 * draft.
 */
function rescueLesson(
  storage: SafeStorage,
  { storage: saved, newId, now }: SavingEnvironment,
): void {
  const text = storage.read('session');
  if (!text || parseStored(text) || text.slice(-16) === storage.read('session.migrated')) return;
  const { lesson } = readRun(text, saved);
  const known = findDraft(saved, lesson);
  const version = { id: known?.id ?? newId(), revision: null };
  const isSaved =
    !lesson || known?.isSaved || saved.save(version, { ...lesson, editedAt: now() }) === 'device';
  if (isSaved) storage.write('session.migrated', text.slice(-16));
}

function moveSandboxRun(storage: SafeStorage, { storage: saved, now }: SavingEnvironment): void {
  const run = storage.read(SANDBOX);
  if (run === null) return;
  const { id, content, hasActions, lesson, isValid } = readRun(run, saved, [storage]);
  const isKnown = saved.get(id)?.isSaved || (!hasActions && findDraft(saved, lesson));
  const moved = { ...content, editedAt: now() };
  if (!isValid) return;
  if (isKnown || saved.put(id, moved))
    for (const suffix of SUFFIXES) storage.write(SANDBOX + suffix, null);
  else saved.putInTab(id, moved, true);
}

/**
 * Merges each run of release 2.0.0 with the draft that held its lesson edits, so that they become
 * one record. Stored sessions are searched too, because a run without an action had its edits only
 * there. Edits whose draft has since been changed or deleted are discarded.
 */
function joinEditsWithDrafts(saved: RunStorage): void {
  const runKeys = deviceStorage.keys().filter((key) => key.startsWith(RUN_PREFIX));
  const runs = runKeys.flatMap((key) => {
    const text = deviceStorage.read(key);
    const id = key.slice(RUN_PREFIX.length);
    return text?.includes('"drafts":[') ? [{ ...Object(parseStored(text)), id }] : [];
  });
  const sessions = STORAGES.map((storage) => {
    const run = storage.read('session') ?? '';
    return { ...Object(parseStored(readDetail(run, '.details') ?? null)), run };
  });
  for (const run of [...runs, ...sessions]) {
    if (!v.is(editedDraftsSchema, run)) continue;
    const { id } = Object(run);
    const [draft, stored] = [findEditedDraft(saved, run), saved.get(id)];
    if (stored && runs.includes(run) && !hasValidEdits(saved, run))
      saved.put(id, { ...stored, edits: undefined });
    if (!draft || draft.run) continue;
    const { unfinished: _, ...file } = draft;
    const joined = v.safeParse(contentSchema, { ...run, speed: run.edits.speed, ...file });
    if (!joined.success || !saved.put(draft.id, joined.output)) continue;
    saved.removeRecord(id);
    saved.removeCopy(id);
    for (const other of saved.listRuns().flatMap(({ id }) => saved.get(id) ?? []))
      if (other.replaces?.includes(id))
        saved.put(other.id, {
          ...other,
          replaces: other.replaces.map((one) => (one === id ? draft.id : one)),
        });
  }
}

/**
 * Saves the playlist that an earlier release kept only in this tab as a draft. Nothing is done if
 * it is a lesson, a bundled playlist or already a draft.
 */
export function rescuePlaylist(
  playlists: PlaylistStorage,
  { storage, newId, now }: SavingEnvironment,
): void {
  const saved = playlists.isFromEarlierRelease?.() ? playlists.load() : null;
  if (!saved || saved.draftId || saved.name || findDeckId(saved.file)) return;
  const decoded = decodePlaylist(saved.file);
  if (!decoded.ok) return;
  const { title, beats } = decoded.order;
  const known = storage.listDrafts().find(({ text }) => text === saved.file);
  const version = { id: known?.id ?? newId(), revision: null };
  const content = { title, slides: beats.length, events: 0, editedAt: now(), text: saved.file };
  if (!known) storage.save(version, content);
  playlists.save({ ...saved, draftId: version.id });
}
