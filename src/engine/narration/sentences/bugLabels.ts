import { joinPhrases, type PhraseOrString, phrase, toPhrase } from '#protocols/shared/phrase';
import { findBug } from '../../scenario/bugCatalogue.ts';
import type { ClusterSettings } from '../../scenario/format/index.ts';

type Protocol = ClusterSettings['protocol'];

export function getBugTitles(protocol: Protocol, broken: readonly string[]): readonly string[] {
  return broken.map((id) => findBug(protocol, id)?.title ?? id);
}

/** Lists the titles of these bugs in quotes, such as “Leads with one promise”. */
export function formatQuotedBugTitles(
  protocol: Protocol,
  broken: readonly string[],
): PhraseOrString {
  return joinPhrases(getBugTitles(protocol, broken).map((title) => phrase`“${toPhrase(title)}”`));
}

export function describeBugChange(
  protocol: Protocol,
  before: readonly string[],
  now: readonly string[],
): PhraseOrString {
  if (now.length === 0)
    return 'All bugs are disabled: the servers now follow the correct protocol.';
  const enabled = now.filter((id) => !before.includes(id));
  const disabled = before.filter((id) => !now.includes(id));
  if (enabled.length > 0) return phrase`Bug enabled: ${formatQuotedBugTitles(protocol, enabled)}.`;
  if (disabled.length > 0)
    return phrase`Bug disabled: ${formatQuotedBugTitles(protocol, disabled)}.`;
  return phrase`Bug still enabled: ${formatQuotedBugTitles(protocol, now)}.`;
}
