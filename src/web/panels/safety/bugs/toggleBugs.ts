import { formatQuotedBugTitles } from '#engine/narration/sentences/bugLabels';
import type { Session } from '#engine/session/session';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';

type SessionActions = Pick<Session, 'store' | 'actions'>;

/** Enables or disables one bug from the current event onwards. Other bugs are unchanged. */
export function setBugEnabled(session: SessionActions, id: string, enabled: boolean): void {
  const { world, protocol } = session.store.getState().snapshot;
  const others = (world.broken ?? []).filter((other) => other !== id);
  const title = formatQuotedBugTitles(protocol, [id]);
  if (enabled) setBugs(session, [...others, id], phrase`Bug enabled: ${title}.`);
  else setBugs(session, others, phrase`Bug disabled: ${title}.`);
}

/** Disables all bugs from the current event onwards. */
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
