import type { EncodedLink } from '../../scenario/sharing/link/codec';
import type { LessonDraft } from '../../session/drafts/lessonDraft';
import type { Session } from '../../session/session';
import type { Problem } from '../../session/state';
import { encodeDraftLinkIfEdited } from '../drafts/recordDraft';
import type { ScenarioLoadResult } from '../scenarios/loadScenario';
import {
  type BundledOrigin,
  encodeSessionForAutosave,
  encodeSessionLink,
  openSessionLink,
} from './sessionLink';

interface RunLinksOptions {
  readonly session: Session;
  readonly draft: { getState(): LessonDraft | null };
  /** The bundled scenario that the page started with. */
  readonly first: BundledOrigin;
  loadScenario(id: string, digest?: string): Promise<ScenarioLoadResult>;
}

/** Converts between the current run and link text. */
export interface RunLinks {
  share(): Promise<EncodedLink>;
  encodeForAutosave(): Promise<EncodedLink>;
  /** Resolves to null if the run was restored exactly. */
  open(text: string): Promise<Problem | null>;
}

export function createRunLinks(options: RunLinksOptions): RunLinks {
  const { session, draft, loadScenario } = options;
  // A link can refer to a bundled scenario instead of including it.
  let origin: BundledOrigin = options.first;

  async function originOf(): Promise<BundledOrigin> {
    const { scenarioId } = session.store.getState();
    if (scenarioId === null) return null;
    if (origin?.id !== scenarioId) {
      const loaded = await loadScenario(scenarioId);
      origin = 'scenario' in loaded ? { id: scenarioId, scenario: loaded.scenario } : null;
    }
    return origin;
  }

  /** A run with a draft is shared as a lesson of its own. Null if there is no draft. */
  const encodeDraft = () => encodeDraftLinkIfEdited(session, draft.getState());

  return {
    share: async () => (await encodeDraft()) ?? encodeSessionLink(session, await originOf()),
    encodeForAutosave: async () =>
      (await encodeDraft()) ?? encodeSessionForAutosave(session, await originOf()),
    open: (text) => openSessionLink(session, text, loadScenario),
  };
}
