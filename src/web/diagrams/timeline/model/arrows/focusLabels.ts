import type { TracedMessage } from '#engine/history/runTrace';
import type { Snapshot } from '#engine/scenario/run';
import {
  getMessageBallot,
  getMessageCategory,
  getMessageSlots,
} from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { isSameBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { NO_OP } from '#protocols/shared/value';
import type { Label, TimelineArrow } from '../../types/marks.ts';
import { omitParts } from '../../types/marks.ts';

type Messages = readonly TracedMessage[];

export const getAccepts = (messages: Messages): Messages =>
  messages.filter(({ message }) => getMessageCategory(message) === 'accept');

/**
 * Returns the label of a message in the current round, without what other labels already say. For
 * example, a round without a rival proposer names its ballot and its value only once.
 * @param focus the messages that are drawn prominently
 */
export function getFocusLabel(
  { id, category, lines, from }: TimelineArrow,
  focus: Messages,
  { violations }: Snapshot,
): readonly Label[] {
  const own = focus.find((one) => one.id === id);
  if (!own) return lines;
  const accepts = getAccepts(focus);
  if (category === 'decided') {
    const slots = String(getMessageSlots(own.message));
    const isEvident = accepts.every(
      (one) => one.from === from && String(getMessageSlots(one.message)) === slots,
    );
    return accepts.length > 0 && isEvident ? lines.slice(0, 1) : lines;
  }
  // If one accept needs its ballot, its rivals need theirs for comparison.
  const compared = category === 'accept' ? accepts : [own];
  const isEvident = !hasRivals(focus) && compared.every((one) => isBallotNamed(one, focus));
  const short = isEvident ? omitParts(lines, 'tag') : lines;
  // That a promise reported nothing is the reason for a no-op, and for many violations.
  const isTelling =
    category === 'promise' &&
    describeMessage(own.message).reports.length === 0 &&
    (violations.length > 0 ||
      accepts.some(({ message }) => describeMessage(message).values[0]?.value === NO_OP));
  if (!isTelling) return short;
  const last = short.at(-1)?.at(-1);
  const withColon = short.map((line) =>
    line.map((part) =>
      part === last && part.kind === 'name' ? { ...part, text: `${part.text}:` } : part,
    ),
  );
  return [...withColon, [{ text: 'no vote', kind: 'data' }]];
}

/**
 * Whether several servers send prepares or accepts among these messages. Labels then need their
 * ballots to show which proposer a message belongs to.
 */
export function hasRivals(focus: Messages): boolean {
  const requests = focus.filter(({ message }) =>
    hasCategoryTrait(getMessageCategory(message), 'phaseRequest'),
  );
  return new Set(requests.map(({ from }) => from)).size > 1;
}

const isBallotNamed = ({ message, sentEventIndex }: TracedMessage, focus: Messages): boolean =>
  focus.some(
    (one) =>
      one.sentEventIndex < sentEventIndex &&
      isSameBallot(getMessageBallot(one.message), getMessageBallot(message)),
  );
