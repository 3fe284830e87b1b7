import type { Scenario } from '../../scenarios/format';
import type { EncodedLink } from '../../scenarios/share/link/codec';
import type { Draft } from '../session/draft';
import type { Session } from '../session/session';
import type { Problem } from '../session/state';
import type { Loaded } from './catalogue';
import { encodeKept, encodeSession, type Origin, openSession } from './sharing';
import { encodeWritten } from './writing';

interface RunLinksOptions {
  readonly session: Session;
  readonly draft: { getState(): Draft | null };
  /** What the page began with. */
  readonly first: { readonly id: string; readonly scenario: Scenario };
  loadScenario(id: string, digest?: string): Promise<Loaded>;
}

/** The run that is shown as the text of a link, and back. */
export interface RunLinks {
  share(): Promise<EncodedLink>;
  /** As the page keeps it for the next visit. */
  shareKept(): Promise<EncodedLink>;
  /** Null when all is as it was shared. */
  open(text: string): Promise<Problem | null>;
}

export function createRunLinks(options: RunLinksOptions): RunLinks {
  const { session, draft, loadScenario } = options;
  // What came with the page is what a link to it need not say.
  let origin: Origin = options.first;

  async function originOf(): Promise<Origin> {
    const { scenarioId } = session.store.getState();
    if (scenarioId === null) return null;
    if (origin?.id !== scenarioId) {
      const loaded = await loadScenario(scenarioId);
      origin = 'scenario' in loaded ? { id: scenarioId, scenario: loaded.scenario } : null;
    }
    return origin;
  }

  /** Once something is written about a run, it is a story of its own; null until then. */
  const asWritten = () => encodeWritten(session, draft.getState());

  return {
    share: async () => (await asWritten()) ?? encodeSession(session, await originOf()),
    shareKept: async () => (await asWritten()) ?? encodeKept(session, await originOf()),
    open: (text) => openSession(session, text, loadScenario),
  };
}
