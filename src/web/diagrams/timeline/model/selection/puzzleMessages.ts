/*
 * Lists the messages that a puzzle's timeline must draw in addition to those that every timeline
 * draws.
 */

import type { TracedMessage } from '#engine/history/runTrace';
import { countSent } from '#engine/history/traceQueries';
import { getCause } from '#engine/narration/facts/recentEvents';
import {
  concernsSlot,
  listMessagesSentAt,
  type TimelineFilter,
} from '#engine/narration/facts/traceSelections';
import { isClerk } from '#protocols/api/clerkCalls';
import { getMessageCategory } from '#protocols/registry/messages';
import type { MessageCategory } from '#protocols/shared/viewModels';
import type { TimelineSource } from './timelineSource.ts';
import { type EventWindow, getVisibleEvents } from './visibleEvents.ts';

/**
 * The kinds of message whose resends a puzzle always draws, even if they change nothing, because a
 * resend undoes the player's drop.
 */
const ROUND_REQUESTS: readonly MessageCategory[] = ['prepare', 'accept'];

/**
 * Returns the ids of the messages to draw in a puzzle: the usual ones and every resent prepare or
 * accept. For each of these, it adds the other copies of its broadcast and the message that caused
 * it.
 */
export function listPuzzleMessages(
  source: TimelineSource,
  options: EventWindow & { readonly filter: TimelineFilter; readonly pinned?: Iterable<number> },
): readonly number[] {
  const { trace, records } = source;
  const { filter, lastStep, pinned = [] } = options;
  const usual = getVisibleEvents(trace, records.eventAt, filter, options);
  if (usual.isSampled) return [...pinned];
  const requests = trace.messages
    .slice(0, countSent(trace.messages, lastStep))
    .filter(({ message }) => ROUND_REQUESTS.includes(getMessageCategory(message)))
    .filter((one) => concernsSlot(one, filter.slot));
  const drawn = new Set([
    ...usual.messages,
    ...requests,
    ...[...pinned].flatMap((id) => trace.messages[id - 1] ?? []),
  ]);
  // A set's loop also visits what is added during it.
  for (const one of drawn) {
    const cause = getCause(source, one.sentEventIndex);
    if (cause) drawn.add(cause);
    for (const copy of listCopies(source, one)) drawn.add(copy);
  }
  return [...drawn].map(({ id }) => id);
}

/** The messages of the same kind that were sent in the same event, including this one. */
const listCopies = (
  { trace }: TimelineSource,
  { message, sentEventIndex }: TracedMessage,
): readonly TracedMessage[] =>
  listMessagesSentAt(trace, sentEventIndex).filter((one) => one.message.kind === message.kind);

/**
 * Returns the ids of the messages that reveal a bug: a server's message whose arrival broke a rule,
 * and a wrong answer to a client.
 */
export function listBugMessages(source: TimelineSource): readonly number[] {
  return source.snapshot.violations.flatMap(({ kind, step }) => {
    const cause = getCause(source, step);
    if (!cause || isClerk(cause.from)) return [];
    return kind === 'rule' || isClerk(cause.to) ? cause.id : [];
  });
}
