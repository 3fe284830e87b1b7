import { formatList, pluralize } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { Action } from '../../history/externalEvents.ts';
import type { LeftBehind } from '../../history/whatIf.ts';
import { nameMessage } from './faultWords.ts';

/**
 * Returns sentences that say which of the user's later actions were not carried over to the new
 * branch when they changed a past event.
 */
export function describeLeftBehind({ impossible, later }: LeftBehind): readonly string[] {
  const sentences = impossible.map(({ event, message }) =>
    message
      ? `${nameMessage(message)} no longer occurs.`
      : `Your later change${'node' in event ? ` to ${formatAddress(event.node)}` : ''} no longer applies.`,
  );
  if (later.length > 0) sentences.push(describeLater(later));
  return sentences;
}

function describeLater(actions: readonly Action[]): string {
  const requests = actions.filter(({ event }) => event.type === 'call').length;
  const others = actions.length - requests;
  if (actions.length === 1)
    return `The later ${requests > 0 ? 'request' : 'action'} stays on the old branch.`;
  const counts: string[] = [];
  if (requests > 0) counts.push(pluralize(requests, 'later request'));
  if (others > 0) counts.push(pluralize(others, requests > 0 ? 'other action' : 'later action'));
  return `${formatList(counts)} stay on the old branch.`;
}
