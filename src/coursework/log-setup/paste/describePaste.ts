/* Writes the line that tells the user how a paste was read. */

import { formatList } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import type { Row } from '../../tables/layout.ts';

/** What was assumed in reading a paste, and what it changed. */
export interface PasteFacts {
  readonly isWhole: boolean;
  readonly title: string | null;
  readonly hasHeading: boolean;
  /** Whether the servers were columns. */
  readonly isTurned: boolean;
  readonly names: Row | null;
  /** The server of each row. */
  readonly servers: readonly Address[];
  readonly slotName: string;
  /** The text's number for the grid's first slot, and the grid's own. */
  readonly firstSlot: { readonly pasted: number; readonly own: number };
  /** Whether nothing but spaces said where one slot ends and the next begins. */
  readonly isSplitAtSpaces: boolean;
  readonly hasShiftedOwners: boolean;
  /** The number of servers, if the user may not expect it. */
  readonly newSize: number | null;
}

/** A part of the pasted text, and what it was read as. */
interface Reading {
  readonly part: string;
  readonly isPlural?: boolean;
  readonly as: string;
}

/** Lists names briefly, as "N1 to N3" if they stand for consecutive servers. */
function listNames(names: Row, servers: readonly Address[]): string {
  const isRange = servers.length > 2 && servers.every((one, i) => one === (servers[0] ?? 0) + i);
  return isRange ? `${names[0]} to ${names.at(-1)}` : formatList(names);
}

/** Returns a sentence such as "The first row was read as a heading, and N1 as S1." */
function describeReadings([first, ...others]: readonly Reading[]): string {
  if (!first) return '';
  const subject = first.part.replace(/^(?:the|each|spaces)\b/, (word) =>
    word.replace(/./, (it) => it.toUpperCase()),
  );
  const rest = others.map(
    ({ part, as }, i) => `, ${i === others.length - 1 ? 'and ' : ''}${part} as ${as}`,
  );
  return `${subject} ${first.isPlural ? 'were' : 'was'} read as ${first.as}${rest.join('')}.`;
}

export function describePaste(facts: PasteFacts): string {
  const { title, names, servers, slotName, firstSlot } = facts;
  const isPlural = servers.length > 1;
  const ours = listNames(servers.map(formatAddress), servers);
  const theirs = names ? listNames(names, servers) : `the row${isPlural ? 's' : ''}`;
  const readings = [
    title !== null && { part: `“${title}”`, as: 'a title' },
    facts.hasHeading && { part: 'the first row', as: 'a heading' },
    facts.isTurned && { part: 'each column', as: 'a server' },
    theirs !== ours && (names !== null || facts.isWhole) && { part: theirs, isPlural, as: ours },
    firstSlot.pasted !== firstSlot.own && {
      part: `the number ${firstSlot.pasted}`,
      as: `${slotName} ${firstSlot.own}`,
    },
    facts.isSplitAtSpaces && { part: 'spaces', isPlural: true, as: `separating ${slotName}s` },
  ];
  return [
    facts.isWhole ? 'The table replaced the grid.' : `The paste changed ${ours}.`,
    describeReadings(readings.filter((reading) => reading !== false)),
    facts.hasShiftedOwners && 'The ballots’ owners were renumbered too.',
    facts.newSize && `There are ${facts.newSize} servers.`,
  ]
    .filter(Boolean)
    .join(' ');
}
