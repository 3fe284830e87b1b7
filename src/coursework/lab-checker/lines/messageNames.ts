import { findLineKind } from '../lineKinds.ts';

/**
 * The suffixes that students give to the names of their request messages. `REPLY` has those for
 * replies.
 */

const REQUEST = '(a|arg|args|req|request)?';
const REPLY = '(b|ok|ack|reply|resp|response|res|result)';

/**
 * Patterns for the names that students give their messages, each with the kind of event that it
 * means. They are matched after a suffix such as "Message" has been removed.
 */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [
    new RegExp(`^(p|phase)?(1|one)b?${REPLY}$|^prepare(d|${REPLY})$|^promise(s|d|${REPLY})?$`),
    'promise',
  ],
  [new RegExp(`^(p|phase)?(1|one)(a${REQUEST}|req|request)$|^prepares?${REQUEST}$`), 'prepare'],
  [
    new RegExp(`^(p|phase)?(2|two)b?${REPLY}$|^accept${REPLY}$|^accept(s|ed${REPLY}?)$`),
    'accepted',
  ],
  [new RegExp(`^(p|phase)?(2|two)(a${REQUEST}|req|request)$|^accept${REQUEST}$`), 'accept'],
  [/^(reject|nack|refuse)(s|ed)?$/, 'reject'],
  [new RegExp(`^(decided?|decision|chosen|commit|learn)${REQUEST}$`), 'decided'],
  [/^(decides|learns|learned)$/, 'decide'],
  [new RegExp(`^(heartbeat|ping)${REPLY}$|^pong$`), 'heartbeat-reply'],
  [/^(leader)?heartbeat(req|request)?$|^ping$/, 'heartbeat'],
];

const IRRELEVANT = new RegExp(`^(decided?|decision|commit|learn)${REPLY}$|^paxos(request|reply)$`);

/**
 * Whether a message with this name can be ignored. That applies to acknowledgements of a decision,
 * and to client messages that servers forward to each other.
 */
export const isIrrelevantMessage = (name: string): boolean =>
  IRRELEVANT.test(normalizeTypeName(name));

/**
 * Maps "paxos.PrepareArgs" to "prepare". Returns undefined for a message that is not part of Paxos.
 */
export function guessKindFromName(name: string): string | undefined {
  const own = findLineKind(name);
  if (own) return own.name;
  const bare = normalizeTypeName(name).replace(/(msg|message)$/, '');
  return NAMES.find(([pattern]) => pattern.test(bare))?.[1];
}

/**
 * Normalizes a type name for comparison: it removes the package and all punctuation, and converts
 * the rest to lowercase.
 */
export function normalizeTypeName(name: string): string {
  const start = Math.max(name.lastIndexOf('.'), name.lastIndexOf('$'), name.lastIndexOf('/')) + 1;
  return name
    .slice(start)
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '');
}
