import { parseLinkText } from '../sharing/link/linkText.ts';

/**
 * The links to runs that were found in a text. Each is given as the value of its `run=` parameter.
 */
export interface FoundLinks {
  /** The distinct links whose checksum is right. */
  readonly intact: readonly string[];
  /**
   * The first link whose checksum is wrong, ignoring any that is only the shortened label of an
   * intact link.
   */
  readonly damaged: string | undefined;
}

const LINK = /run=(\d{1,6}\.[\w-]+\.[\da-f]{6})/g;
/**
 * Matches the beginning of a link's `run=` value, even if the link is damaged. It accepts `*` and
 * `;` before `run=`, because a mail filter writes `*` for `#`, and HTML writes `&amp;` for `&`.
 */
const LINK_START = /[#&*;]run=([\w-]*(?:\.[\w-]+){0,2})/g;
/**
 * The number of leading characters that are compared to recognize a shortened label of a link. It
 * is enough to distinguish two links.
 */
const LABEL_LENGTH = 24;

/**
 * Matches the characters that line wrapping, quoting and Markdown escapes insert into a link. None
 * of them occurs in a valid `run=` value.
 */
const INSERTED = /[\s>|!\\\p{Cf}]+/gu;

/**
 * Functions that each undo one way in which mail software or an editor rewrites links. The link's
 * checksum shows which repair, if any, was right.
 */
const REPAIRS: readonly ((text: string) => string)[] = [
  // Quoted-printable mail.
  (text) => rejoin(decodeHex(text.replace(/=\r?\n/g, ''), /=([\dA-F]{2})/g)),
  // Proofpoint's URL Defense, version 2.
  (text) => decodeHex(rejoin(text), /-([\dA-F]{2})/g),
  // A word processor's dashes.
  (text) => rejoin(text.replace(/[–—]/g, '--')),
];

/** Finds up to `max` links to runs in a text, also after a mail client wrapped, quoted or rewrote them. */
export function findRunLinks(text: string, max: number): FoundLinks {
  const joined = rejoin(text);
  const versions = [joined, ...REPAIRS.map((repair) => repair(text))];
  const candidates = new Set(versions.flatMap((version) => findAll(version, LINK)));
  const intact = [...candidates].filter(hasRightChecksum).slice(0, max);
  const beginnings = intact.map((link) => link.slice(0, LABEL_LENGTH)).join(' ');
  const damaged = findAll(joined, LINK_START).find(
    (start) => intact.length === 0 || !beginnings.includes(start.slice(0, LABEL_LENGTH)),
  );
  return { intact, damaged };
}

const findAll = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([, value = '']) => value);

/**
 * Removes the characters that wrapping and quoting insert into links, and undoes percent-encoding.
 * It decodes several layers, because each redirect encodes a link once more.
 */
function rejoin(text: string): string {
  const decoded = decodeHex(text.replace(INSERTED, ''), /%(?:25){0,4}([\da-f]{2})/gi);
  return decoded.replace(INSERTED, '');
}

const decodeHex = (text: string, code: RegExp): string =>
  text.replace(code, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

function hasRightChecksum(link: string): boolean {
  try {
    parseLinkText(link, () => null);
    return true;
  } catch {
    return false;
  }
}
