/*
 * Reads one cell of the *Set up a log* grid. This file knows how values are spelled, such as `a=1`,
 * `put(a,1)` and `inc x`. The notations that pair a value with a ballot are those of `readVote`.
 */

import { cross, sort } from 'd3-array';
import { LOG_GRID } from '#engine/scenario/format/limits';
import type { TypedCell } from '#engine/scenario/format/types';
import type { KvRequest } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';
import { readBallot, type WrittenBallot } from '../tables/ballots.ts';
import { cleanText, simplify, unwrap } from '../tables/text.ts';
import { isNoVote, readVote } from '../tables/vote.ts';
import type { Cell } from './log.ts';

/** A cell with its ballot as the user wrote it, which the servers may be unable to use. */
export type WrittenCell = Cell<WrittenBallot>;

const NAME = String.raw`[\p{L}\p{N}][\p{L}\p{M}\p{N}_'′]*`;
const WORD = String.raw`(?=\p{L})${NAME}(?:-(?=\p{L})${NAME})*`;
const QUOTE = '["“”]?';
const KEY = `${QUOTE}(?<key>${NAME})${QUOTE}`;
const VALUE = String.raw`${QUOTE}(?<value>[^\s=@,()"“”]+)${QUOTE}`;
const PUT = 'put|set|write';
/** A pattern for the words with which a request can begin. */
export const VERB = `${PUT}|append|get`;

const matchWhole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`, 'iu');

const listCalls = (verb: string): string[] => [
  String.raw`(?:${verb})\s*\(\s*${KEY}\s*,\s*${VALUE}\s*\)`,
  String.raw`(?:${verb})\s+${KEY}\s+${VALUE}`,
];
const REQUESTS = Object.entries({
  put: [String.raw`(?:(?:${PUT})\s+)?${KEY}\s*(?::?=|←)\s*${VALUE}`, ...listCalls(PUT)],
  append: [String.raw`${KEY}\s*\+=\s*${VALUE}`, ...listCalls('append')],
  get: [String.raw`get\s+${KEY}`, String.raw`(?:get|read)\s*\(\s*${KEY}\s*\)`],
}).flatMap(([op, patterns]) =>
  patterns.map((pattern) => ({ op: op as KvRequest['op'], pattern: matchWhole(pattern) })),
);
const NO_OP_WORD = matchWhole(String.raw`no[\p{Pd}_ ]?op`);
const PLAIN_NAME = matchWhole(`(?!(?:get|put|append)$)(?:${NAME}|${WORD})`);
/** Matches a name of several words, unless they begin a request or describe a vote. */
const PHRASE = matchWhole(
  String.raw`(?!(?:${VERB}) |.*\b(?:ballot|round|accepted|decided|chosen|committed)\b)${WORD}(?: ${WORD})+`,
);
/** Matches the places at which a value can begin or end, which are all but those inside a word. */
const EDGE = /(?<![\p{L}\p{M}\p{N}_.])|(?![\p{L}\p{M}\p{N}_.])/gu;
/** The word that takes a value's place while `readVote` reads the notation around it. */
const PLACEHOLDER = 'placeholder';

/** The request that a text such as `a=1`, `append(a,2)` or `get a` stands for, or null. */
export function parseRequest(text: string): KvRequest | null {
  for (const { op, pattern } of REQUESTS) {
    const { key, value = '' } = pattern.exec(text)?.groups ?? {};
    if (key) return { op, key, value };
  }
  return null;
}

/** Whether a label is a name of several words, such as `inc x`. */
export const isPhrase = (label: string): boolean => PHRASE.test(label);

/** Returns the label with which the log shows a value, or null if the text is not a value. */
function parseLabel(text: string): string | null {
  if (NO_OP_WORD.test(text)) return NO_OP;
  const request = parseRequest(text);
  if (request) {
    const { op, key, value } = request;
    return op === 'get' ? `get ${key}` : `${key}${op === 'put' ? '=' : '+='}${value}`;
  }
  const name = text.replace(/\s+/g, ' ');
  return (PLAIN_NAME.test(name) || isPhrase(name)) && !isNoVote(name) ? name : null;
}

/** Removes the formatting of pasted text. It rewrites `x<-3`, whose arrow would open a bracket. */
export const cleanLogText = (text: string): string =>
  cleanText(text).replace(/(?<=[\p{L}\p{N}] ?)<-/gu, (arrow) => '←'.padEnd(arrow.length));

/** Returns the text inside the brackets that enclose all of `text`, or null if there are none. */
export function openBrackets(text: string): string | null {
  const inside = unwrap(text);
  return inside?.length === text.length - 2 ? text.slice(1, -1).trim() : null;
}

/** Whether the text is a whole row in the notation of the CS 505 slides, `{1->(A, 1.2), 2->B}`. */
export const isSlotMap = (text: string): boolean =>
  /^\{\s*\d+\s*(?:[-=]>|[→↦⇒:]).*\}$/.test(text.trim());

export const isHole = (text: string): boolean => readCellText(text) === null;

/** Lists the ways to read a text as a value and a ballot, starting with the shortest value. */
function listVotes(text: string): { label: string; ballot: WrittenBallot }[] {
  const edges = [...text.matchAll(EDGE)].map(({ index }) => index);
  const spans = cross(edges, edges).filter(([start, end]) => start < end);
  return sort(spans, ([start, end]) => end - start).flatMap(([start, end]) => {
    const label = parseLabel(text.slice(start, end));
    if (label === null) return [];
    const rest = simplify(`${text.slice(0, start)} ${PLACEHOLDER} ${text.slice(end)}`);
    if (rest.split('(').length !== rest.split(')').length) return [];
    // Between brackets, the ballot may also come second.
    const vote = readVote(rest).vote ?? readVote(`(${rest})`).vote;
    return vote?.value === PLACEHOLDER ? { label, ballot: vote.ballot } : [];
  });
}

/**
 * Returns the value and ballot in a cell's text, null for a hole, or a sentence that says why the
 * text cannot be read.
 */
export function readCellText(written: string): Omit<WrittenCell, 'isDecided'> | null | string {
  if (written.length > LOG_GRID.textLength)
    return `A cell holds at most ${LOG_GRID.textLength} characters.`;
  const clean = cleanLogText(written).trim();
  if (isSlotMap(clean)) return 'This is a whole row. Paste it instead of typing it.';
  const text = (openBrackets(clean) ?? clean).replace(/^["“'‘]([^"“”'‘’]*)["”'’]$/, '$1');
  const label = parseLabel(written.trim()) ?? parseLabel(text);
  if (label !== null) return { label, ballot: null };

  const [vote, ...others] = listVotes(text);
  if (others.length > 0 && /^\d+$/.test(vote?.label ?? ''))
    return 'Either number may be the ballot. Write the value first, as in 7@2.';
  if (vote && isBallotOfGrid(vote.ballot)) return vote;
  const simple = simplify(text);
  const { problem, ballotWithoutValue, vote: other } = readVote(simple);
  if (ballotWithoutValue || readBallot(simple.replace(/^@ ?/, '')))
    return 'A ballot needs a value beside it, as in A 1.S2.';
  return problem || other
    ? 'This cannot be read. Write a=1, a+=2, get a, no-op or a name such as A, with a ballot such as 1.S2 if you like.'
    : null;
}

/** Whether a ballot's owner, if it is a letter, can be a server. The S of `1.S` is a slip. */
const isBallotOfGrid = ({ server }: WrittenBallot): boolean =>
  server?.prefix !== null || server.number <= Math.max(...LOG_GRID.sizes);

/** Returns the cell, null for a hole, or a sentence that says why the text cannot be read. */
export function parseCell(
  { text, decided: isDecided = false }: TypedCell,
  serverCount: number,
): WrittenCell | null | string {
  const read = readCellText(text);
  if (read === null || typeof read === 'string') return read;
  const owner = read.ballot?.server;
  return owner?.prefix === 'S' && (owner.number < 1 || owner.number > serverCount)
    ? `The ballot names S${owner.number}, but the servers are S1 to S${serverCount}.`
    : { ...read, isDecided };
}
