import { findLineKind } from '../lineKinds.ts';
import {
  BALLOT,
  describePart,
  type Field,
  type FieldPart,
  listUnknownFields,
  VALUE,
} from './fieldNames.ts';
import { isNodeName, rateFit } from './fieldShapes.ts';
import type { MessageContent } from './messageFields.ts';
import { isPrintedNull } from './printedEntries.ts';

/**
 * Records how the checker understood one message in a student's log. The student can tell the checker
 * what their own class and field names mean, and this records which of those mappings were used. The
 * checker reads it later to detect a mapping that does not fit the log.
 */
export interface MessageReading {
  readonly className: string;
  readonly isDslabs: boolean;
  /** Whether the user's rules map the message's class to a kind of event. */
  readonly isKindMapped: boolean;
  /** The message parts, such as the ballot, that come from fields that the user has mapped. */
  readonly mappedParts: readonly FieldPart[];
  /**
   * Set if the message's content contradicts one of the user's field mappings, as when a command is
   * mapped to the ballot.
   */
  readonly misfit: { readonly part: FieldPart; readonly reason: string } | undefined;
  /**
   * The fields that may show which phase the message belongs to. They are used to detect a message
   * class that serves both phases, although the user has mapped it to one.
   */
  readonly markers: readonly Field[];
  readonly hasUnreadVotes: boolean;
  /**
   * Whether the message is a DSLabs accept request that has no recognized field for its command.
   */
  readonly lacksCommand: boolean;
}

/**
 * Describes how a printed message was interpreted. Returns undefined in the usual case, in which
 * the message was read completely and without any of the user's mappings.
 */
export function describeReading(
  content: MessageContent,
  kind: string,
  source: Pick<MessageReading, 'className' | 'isDslabs' | 'isKindMapped'>,
): MessageReading | undefined {
  const { fields, entries, parts, hasUnreadVotes } = content;
  const { isDslabs, isKindMapped } = source;
  const act = findLineKind(kind)?.act ?? '';
  const own = fields.filter(([, , part]) => part && isPartUsed(part, act));
  const inEntries = entries.flatMap(({ mappedFields }) => mappedFields);
  const lacksCommand = isDslabs && act === 'accept' && !parts.has('value');
  const isMapped = isKindMapped || own.length + inEntries.length > 0;
  if (!isMapped && !hasUnreadVotes && !lacksCommand) return undefined;
  return {
    ...source,
    mappedParts: [...new Set([...own, ...inEntries].flatMap(([, , part]) => part ?? []))],
    misfit: isDslabs ? (findMisfit(own, fields) ?? findMisfit(inEntries, [])) : undefined,
    markers: isDslabs && isKindMapped ? listMarkers(fields) : [],
    hasUnreadVotes,
    lacksCommand,
  };
}

/**
 * Whether the checker uses this message part, such as the value, for this kind of event. Unused
 * parts must be ignored, because the user's mapping of a field name applies to every message class,
 * including those in which the name means something else.
 */
function isPartUsed(part: FieldPart, act: string): boolean {
  if (act.startsWith('heartbeat')) return part === 'votes';
  if (part === 'value') return act !== 'prepare' && act !== 'promise';
  return part.startsWith('vote-') ? act === 'promise' : true;
}

const MAX_QUOTED_LENGTH = 60;

const quote = (text: string): string =>
  text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text;

function findMisfit(mapped: readonly Field[], all: readonly Field[]): MessageReading['misfit'] {
  for (const [, text, part] of mapped) {
    // Votes that do not fit are reported as unread, whether or not their field is mapped.
    if (!part || part === 'votes') continue;
    const claim = `your patterns read ${quote(text)} as the ${describePart(part)}`;
    if (rateFit(part, text) === 'impossible')
      return { part, reason: `${claim}, which it cannot be in DSLabs` };
    const rival = findBetterField(part, text, all);
    if (rival)
      return { part, reason: `${claim}, although the message has ${quote(rival.join('='))}` };
  }
  return undefined;
}

/**
 * Finds an unmapped field that clearly holds the given message part, and that the user's mapping
 * would override.
 * @param mapped the text of the field that the user has mapped to the part
 */
function findBetterField(
  part: FieldPart,
  mapped: string,
  all: readonly Field[],
): Field | undefined {
  const others = all.filter(([, text, mappedTo]) => !mappedTo && text !== mapped);
  if (part === 'slot') return others.find(([name]) => /^slot(num(ber)?)?$/.test(name));
  const isBallotOrValue = part === 'ballot' || part === 'value';
  if (!isBallotOrValue || rateFit(part, mapped) === 'likely') return undefined;
  const usualNames = part === 'ballot' ? BALLOT : VALUE;
  const rivals = [
    ...others.filter(([name]) => usualNames.test(name)),
    ...listUnknownFields(others),
  ];
  return rivals.find(([, text]) => rateFit(part, text) === 'likely');
}

/**
 * Lists the fields that could show which phase a message belongs to. A class that serves both
 * phases either names the phase in a field, or leaves the other phase's fields null.
 */
function listMarkers(fields: readonly Field[]): Field[] {
  const words = listUnknownFields(fields).filter(
    ([, text]) => /^\w+$/.test(text) && !isNodeName(text),
  );
  const others = fields.filter((field) => !words.includes(field));
  return [
    ...words,
    ...others.map(([name, text]): Field => [name, isPrintedNull(text) ? text : '']),
  ];
}
