import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { getMessageLabel, listUndecidedVotes } from '#engine/narration/sentences/messageLabel';
import type { ClusterMessage } from '#protocols/api/world';
import { describeMessage } from '#protocols/registry/presenters';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { MessageLabelPart } from '#protocols/shared/viewModels';
import { SLOT_LINES } from '../sizes.ts';
import type { Line, Part } from '../types.ts';
import { nameSlot, optional, strong, term } from './parts.ts';
import type { CardsSource } from './source.ts';

/**
 * Returns a message's label on one line, such as "accept 1.S3 slot 2 B". A reply that carries
 * another ballot than the one it answers names both, whatever a bug makes its receiver read.
 */
export function getMessageLine({ scenario, terms }: CardsSource, message: ClusterMessage): Line {
  const view = describeMessage(message);
  if ('promised' in message && view.ballot && !isSameBallot(message.promised, view.ballot)) {
    const isRejection = view.category === 'reject';
    const kind = message.kind.toUpperCase();
    return [
      isRejection && terms.name === 'numbered'
        ? strong(`${kind} reject`, `${kind}✕`)
        : strong(view.name),
      term(isRejection ? 'of' : 'to', ''),
      term(`${formatBallot(view.ballot)}${view.slots ? '' : ','}`),
      ...(view.slots ? [nameSlot(view.slots[0], ',')] : []),
      optional(term(terms.promised, 'has')),
      optional(term(message.promised ? formatBallot(message.promised) : 'nothing')),
    ];
  }
  const toChip = (value: Value): Part =>
    optional({ ...getValueBadge(scenario, value), kind: 'value' });
  const [heading = [], ...content] = getMessageLabel(message, {
    terms,
    formatValue: (value) => getValueBadge(scenario, value),
    formatSlots: (first, last) => (first === last ? `slot ${first}` : `slots ${first}–${last}`),
    isVerbose: true,
    showsPiggyback: false,
    showsRequestIds: false,
  });
  const title = heading.map(({ text, kind }) => (kind === 'name' ? strong(text) : term(text)));
  if (view.slots && (view.category === 'accept' || view.category === 'accepted'))
    return [...title, nameSlot(view.slots[0]), ...view.values.map(({ value }) => toChip(value))];
  const votes = listUndecidedVotes(view);
  if (votes.length === 0 || votes.length > SLOT_LINES)
    return [...title, ...content.flat().map(toPart)];
  const reported = votes.flatMap(({ slot, value, ballot }) => [
    nameSlot(slot),
    toChip(value),
    term(`at ${formatBallot(ballot)}`, ''),
  ]);
  const decided = view.reportedDecisions ? (content[0] ?? []).map(toPart) : [];
  return [...title, term('reports', ''), ...reported.map(optional), ...decided];
}

const toPart = ({ text, kind, styleIndex = null }: MessageLabelPart): Part =>
  optional(kind === 'value' ? { text, kind, styleIndex } : term(text));
