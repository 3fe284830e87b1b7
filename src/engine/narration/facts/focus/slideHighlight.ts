import { groups } from 'd3-array';
import { type Address, parseAddress } from '#simulator/address';
import type { TracedMessage } from '../../../history/runTrace.ts';
import type { MessagePattern, ScriptHighlightTarget } from '../../../scenario/format/index.ts';
import type { Snapshot } from '../../../scenario/run.ts';
import { findMatchingMessages, matchesMessage } from '../../../scenario/stepEvents.ts';

/**
 * The servers, messages, slot and quorums that a lesson's slide highlights, looked up in the
 * slide's snapshot.
 */
export interface SlideHighlight {
  readonly servers: ReadonlySet<Address>;
  readonly messages: ReadonlySet<number>;
  /** The highlighted instance or slot, if any. */
  readonly seq: number | null;
  readonly quorums: readonly (readonly Address[])[];
  /**
   * The highlight targets as the script wrote them. The log reads these to find which of its cells
   * and parts to highlight.
   */
  readonly targets: readonly ScriptHighlightTarget[];
}

/**
 * Returns the servers, messages and slot that a lesson's slide highlights. Returns null if `point`
 * is null, in which case nothing is dimmed.
 * @param traced the branch's messages, in which `sent` targets are looked up
 */
export function resolveSlideHighlight(
  snapshot: Snapshot,
  point: readonly ScriptHighlightTarget[] | null,
  traced: readonly TracedMessage[] = [],
): SlideHighlight | null {
  if (!point) return null;
  const exists = (server: Address) => server <= snapshot.world.nodes.length;
  const servers = new Set<Address>();
  const messages = new Set<number>();
  const quorums: (readonly Address[])[] = [];
  let seq: number | null = null;
  for (const target of point) {
    if ('server' in target) {
      if (exists(address(target.server))) servers.add(address(target.server));
      seq = target.seq ?? seq;
    } else if ('chosen' in target) {
      seq = target.chosen;
    } else if ('message' in target) {
      const found = findMatchingMessages(snapshot.world, 'drop', target.message)[
        target.message.nth - 1
      ];
      if (found) messages.add(found.id);
    } else if ('sent' in target) {
      for (const { id } of groupSent(snapshot, traced, target.sent).at(-target.sent.nth) ?? [])
        messages.add(id);
    } else {
      const quorum = target.quorum.map(address).filter(exists);
      if (quorum.length > 0) quorums.push(quorum);
      for (const server of quorum) servers.add(server);
    }
  }
  return { servers, messages, seq, quorums, targets: point };
}

/**
 * Returns the messages sent so far that match the pattern, grouped by the event that sent them,
 * oldest first.
 */
export function groupSent(
  { world }: Snapshot,
  traced: readonly TracedMessage[],
  match: MessagePattern,
): readonly (readonly TracedMessage[])[] {
  const sent = traced.slice(0, world.sent).filter((one) => matchesMessage(one, match));
  return groups(sent, ({ sentEventIndex }) => sentEventIndex).map(([, group]) => group);
}

/**
 * Narrows a highlight of several quorums to their intersection. Servers that the slide highlights
 * by name are kept too.
 */
export function emphasizeOverlap(highlight: SlideHighlight): SlideHighlight {
  const { servers, quorums, targets } = highlight;
  const isKept = (id: Address) =>
    quorums.every((one) => one.includes(id)) ||
    targets.some((target) => 'server' in target && address(target.server) === id);
  return { ...highlight, servers: new Set([...servers].filter(isKept)) };
}

const address = (name: string): Address => parseAddress(name) ?? 0;
