import { formatQuotedBugTitles } from '../../../narration/sentences/bugLabels';
import { type PhraseOrString, phrase } from '../../../paxos/phrase';
import type { Session } from '../../../session/session';

type SessionActions = Pick<Session, 'store' | 'actions'>;

/** Takes effect from the cursor on. Other bugs are unchanged. */
export function setBugEnabled(session: SessionActions, id: string, enabled: boolean): void {
  const { world, protocol } = session.store.getState().snapshot;
  const others = (world.broken ?? []).filter((other) => other !== id);
  const title = formatQuotedBugTitles(protocol, [id]);
  if (enabled) setBugs(session, [...others, id], phrase`Bug enabled: ${title}.`);
  else setBugs(session, others, phrase`Bug disabled: ${title}.`);
}

/** Takes effect from the cursor on. */
export function disableAllBugs(session: SessionActions): void {
  setBugs(session, [], 'All bugs are disabled.');
}

function setBugs(
  session: SessionActions,
  broken: readonly string[],
  description: PhraseOrString,
): void {
  session.actions.perform({ type: 'rules', broken }, description);
}
