import type { ClusterMessage } from '#protocols/api/world';
import { formatMessageSlots } from '#protocols/registry/messages';
import { describeMessage, withMessageAsRead } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { type PhraseOrString, renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { formatAddress } from '#simulator/address';
import type { Envelope } from '#simulator/world';
import { describeHeadline, type Headline } from '../../narration/sentences/narrator.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getMessageTag } from '../../snapshot/messageTitles.ts';

/**
 * Whether the run has no leader and at most one instance. That is plain single-decree Paxos, so the
 * instance needs no label.
 */
export const hasSingleInstance = ({ protocol, facts }: Snapshot): boolean =>
  !getProtocol(protocol).hasLeader && facts.instances.size < 2;

/**
 * Returns the accessible name of a message on a slide, such as "accept 1.S1, S1 to S3, slot 2". It
 * matches the visible label.
 */
export function getPresentationMessageName(
  snapshot: Snapshot,
  envelope: Pick<Envelope<ClusterMessage>, 'from' | 'to' | 'message'>,
): string {
  const { from, to, message } = withMessageAsRead(envelope, snapshot.world);
  const name = [describeMessage(message).name, getMessageTag(message)].filter(Boolean).join(' ');
  const place = hasSingleInstance(snapshot) ? null : formatMessageSlots(message);
  return `${name}, ${formatAddress(from)} to ${formatAddress(to)}${place ? `, ${place}` : ''}`;
}

/**
 * Describes an event for a slide. It replaces the labs' message names, such as P1A, with plain
 * words, and omits the instance number if the run has only one instance.
 */
export function narrateForPresentation(
  headline: Headline,
  snapshot: Snapshot,
  vocabulary: VocabularyName,
): string {
  const sentence = describeHeadline(headline);
  const shown = hasSingleInstance(snapshot) ? omitSlotLabels(sentence) : sentence;
  return translateNotation(renderPhrase(shown, vocabulary));
}

function omitSlotLabels(part: PhraseOrString | number): PhraseOrString | number {
  if (typeof part !== 'object') return part;
  return part.isSlotLabel ? '' : { ...part, values: part.values.map(omitSlotLabels) };
}

const REQUEST_NAMES: Readonly<Record<string, string>> = { '1A': 'prepare', '2A': 'accept' };

/**
 * Replaces the labs' message names with plain words: P1A becomes "prepare", P2A "accept", and P1B
 * and P2B "answer". A bug's title may contain such names.
 */
const translateNotation = (text: string): string =>
  text.replace(/\bP([12][AB])\b/gi, (_, kind) => REQUEST_NAMES[kind.toUpperCase()] ?? 'answer');
