import type { FieldPart } from './fieldNames.ts';
import { isPrintedNull, type PrintedEntry, parseEntries } from './printedEntries.ts';

// DSLabs fixes how nodes and commands print, so a field's text says much about what it holds.

export const isNodeName = (text: string): boolean => /^(server|client)\d+$/.test(text);

export const isPrintedCommand = (text: string): boolean =>
  /^[\w.$]*(Command|Request|\bPut|\bGet|\bAppend)[({]/.test(text);

/**
 * How well a field's printed text fits a message part. It is only `possible` if the text could
 * equally be something else, as a number could be a ballot or a counter.
 */
export type Fit = 'likely' | 'possible' | 'impossible';

/**
 * Rates how likely it is that a field with this text holds the given part of a DSLabs message, such
 * as its ballot.
 */
export function rateFit(part: FieldPart, text: string): Fit {
  if (isPrintedNull(text)) return 'possible';
  switch (part) {
    case 'value':
    case 'vote-value':
      return rateAsValue(text);
    case 'ballot':
    case 'vote-ballot':
      return rateAsBallot(text);
    case 'votes':
      return rateAsVotes(text);
    case 'slot':
      return isNumber(text) ? 'likely' : 'impossible';
    default:
      return 'possible';
  }
}

const isNumber = (text: string): boolean => /^-?\d[\d.]*$/.test(text);
const isBoolean = (text: string): boolean => text === 'true' || text === 'false';
const isMapBySlot = (text: string): boolean => /^\{\d+=/.test(text);

function rateAsValue(text: string): Fit {
  if (isPrintedCommand(text)) return 'likely';
  const isScalar = isNumber(text) || isBoolean(text) || isNodeName(text);
  const isProtocolState = isMapBySlot(text) || /(ballot|slot)(num(ber)?)?[=({]/i.test(text);
  return isScalar || isProtocolState ? 'impossible' : 'possible';
}

function rateAsBallot(text: string): Fit {
  const isFromClient = isPrintedCommand(text) || /\bclient\d/.test(text);
  if (isFromClient || isBoolean(text) || isNodeName(text) || isMapBySlot(text)) return 'impossible';
  return /^[\w.$]*Ballot\w*[({]/.test(text) ? 'likely' : 'possible';
}

function rateAsVotes(text: string): Fit {
  const mayBeVote = ({ ballot, status, unknownFields }: PrintedEntry): boolean =>
    ballot !== undefined || status !== undefined || unknownFields.length > 0;
  const entries = parseEntries(text, new Map());
  if (entries.length > 0) return entries.some(mayBeVote) ? 'likely' : 'impossible';
  const hasOtherItems = /^[[{][^\]}]/.test(text) && !text.includes('null');
  return hasOtherItems ? 'impossible' : 'likely';
}
