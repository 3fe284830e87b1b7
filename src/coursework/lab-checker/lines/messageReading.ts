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

/** How a printed message was read, so that its run can tell whether to rely on that. */
export interface MessageReading {
  readonly className: string;
  readonly isDslabs: boolean;
  /** The user's patterns give its class a kind. */
  readonly isKindMapped: boolean;
  /** The parts that come from fields that the user has mapped. */
  readonly mappedParts: readonly FieldPart[];
  /** A mapping that this message contradicts. */
  readonly misfit: { readonly part: FieldPart; readonly reason: string } | undefined;
  /** The fields that could tell two uses of a mapped class apart. */
  readonly markers: readonly Field[];
  readonly hasUnreadVotes: boolean;
  /** It is a DSLabs accept request without a field for its command. */
  readonly lacksCommand: boolean;
}

/** Returns undefined for the usual message, which is read in full and without a mapping. */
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

/** A mapping applies to every class, also to those in which the same name means something else. */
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

/** Finds a field that is plainly the part, and that the mapped text would displace. */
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

/** A class for both phases names the phase in a field, or leaves the other phase's fields null. */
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
