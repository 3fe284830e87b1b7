import { BALLOT_RULE, readBallot, type WrittenBallot } from './ballots.ts';
import { split, unwrap } from './text.ts';

// This file reads one acceptor's vote, from text that `simplify` has normalized.

export interface WrittenVote {
  readonly ballot: WrittenBallot;
  readonly value: string;
}

export interface VoteReading {
  /** The vote that was read. It is null if the entry means "no vote", or if it has a problem. */
  readonly vote: WrittenVote | null;
  /** Why the vote cannot be read, as a clause without a capital letter or a full stop. */
  readonly problem?: string;
  /** Whether the entry was left empty. */
  readonly isEmpty?: boolean;
  /** The ballot of an entry that has no value, such as the 3 of `(3, null)`. */
  readonly ballotWithoutValue?: string;
  /**
   * How the ballot was identified in an unusual pair. It is 'value first' for `(x, 1)`, and
   * 'assumed' for `(1, 2)`, where the first number is assumed to be the ballot.
   */
  readonly order?: 'value first' | 'assumed';
  /**
   * The entry's form, if it is one whose end may be unclear without a separator: 'bare pair' for `1
   * x`, or 'fields' for `n_a=1 v_a=x`.
   */
  readonly form?: 'bare pair' | 'fields';
  readonly hasPromise?: boolean;
}

export type Field = 'promise' | 'ballot' | 'value' | 'vote';

const MAX_VALUE_LENGTH = 12;
const VALUE = /^[\p{L}\p{M}\p{N}_-]+['’′]*$/u;
const NO_VOTE =
  /^(?:[-_⊥⟂┴∅ø]+|\( ?\)|none|nil+|nul+(?:ptr)?|nothing|empty|blank|void|unset|undef(?:ined)?|bot(?:tom)?|nan|#?n[/.]?a|no[ _-]?(?:votes?|value)(?: yet)?|(?:has )?(?:not|never)[ _-]?(?:voted|accepted)(?: anything)?(?: yet)?)$/i;
const NO_VOTE_TRANSLATED =
  /^(?:kein(?:e|er)?|leer|nichts|aucune?|vide|rien|nulo|nada|ningun[oa]|vac[ií]o|nenhum|nessuno|пусто|无|空|なし|없음)$/iu;
/**
 * Matches values that, at ballot 0, are as likely to be a variable's initial value as a real vote.
 */
const INITIAL_VALUE = /^(?:0|-1|false|no|init(?:ial)?|[εϵλφϕ])$/iu;
const FIELD_NAMES: Readonly<Record<Field, RegExp>> = {
  promise: /^(?:n[ph]|minproposal|maxbal|(?:highest|last)?(?:promised?|prepare)(?:ballot|n|id)?)$/,
  ballot:
    /^(?:[nb]|na|vrnd|maxvbal|(?:accepted|accept|voted?)?(?:ballot|round|proposal)(?:number)?|accepted(?:n|id)|acceptnum)$/,
  value: /^(?:v|va|vval|maxv?val|(?:accepted|accept|voted?)?val(?:ue)?|acceptedv)$/,
  vote: /^(?:latest|last|highest)?(?:votes?|accepted|state)$/,
};

export const EXPECTED_VOTE = 'expected a ballot and a value, such as 20:x or (20, x), or none';

export const refuse = (problem: string): VoteReading => ({ vote: null, problem });

export const isNoVote = (text: string): boolean =>
  NO_VOTE.test(text) || NO_VOTE_TRANSLATED.test(text);

/** Returns the field that a key or a column heading names, such as 'ballot' for `n_a`. */
export function findField(name: string): Field | undefined {
  const key = name.normalize('NFKC').toLowerCase().replace(/[ _-]/g, '');
  return (Object.keys(FIELD_NAMES) as Field[]).find((field) => FIELD_NAMES[field].test(key));
}

export function readBallotAndValue(ballotText: string, value: string): VoteReading {
  const ballot = readBallot(ballotText);
  if (value === '' || isNoVote(value)) {
    if (ballot && ballot.round > 0) return { vote: null, ballotWithoutValue: ballotText };
    if (ballot || ballotText === '-1' || isNoVote(ballotText)) return { vote: null };
    if (ballotText === '') return { vote: null, isEmpty: value === '' };
  }
  if (!ballot) return refuse(BALLOT_RULE);
  if (/^(?:\?+|unknown)$/i.test(value))
    return refuse('the value must be known; write none if there is no vote');
  if (!VALUE.test(value) || value.length > MAX_VALUE_LENGTH)
    return refuse(`the value must be one word of at most ${MAX_VALUE_LENGTH} letters or digits`);
  if (ballot.round === 0 && INITIAL_VALUE.test(value))
    return refuse('this may be a vote or an initial state; write none, or rename the value');
  return { vote: { ballot, value } };
}

/**
 * Reads a pair as a ballot followed by a value. The order is reversed if only the second item can
 * be a ballot.
 */
function readPair(first: string, second: string): VoteReading {
  const read = readBallotAndValue(first, second);
  if (!readBallot(second) || /^-\d/.test(first)) return read;
  if (read.vote) return { ...read, order: 'assumed' };
  return /^[\d(]/.test(first)
    ? read
    : { ...readBallotAndValue(second, first), order: 'value first' };
}

export function readFields(fields: readonly (readonly [Field, string])[]): VoteReading {
  const { promise, ballot, value, vote } = Object.fromEntries(fields);
  const hasParts = ballot !== undefined || value !== undefined;
  if (new Map(fields).size < fields.length || (hasParts && vote !== undefined))
    return refuse('expected one vote; put each acceptor on a line of its own');
  if (value === undefined && ballot && !/^(?:0|-1)$/.test(ballot) && !isNoVote(ballot))
    return refuse('the ballot has no value beside it');
  const isPromise = !promise || promise === '-1' || isNoVote(promise) || readBallot(promise);
  if (!isPromise) return refuse('the promise must be a ballot');
  const read =
    vote !== undefined
      ? readVote(vote)
      : hasParts
        ? readBallotAndValue(ballot ?? '', value ?? '')
        : { vote: null };
  return { ...read, form: 'fields', hasPromise: promise !== undefined };
}

/**
 * Reads a vote with named fields, such as `n_p=3 n_a=1 v_a=x` or `ballot 1, value x`. Returns null
 * for any other text.
 */
function readNamedFields(text: string): VoteReading | null {
  const words = split(text, /[\s,;:=|]+/).filter(Boolean);
  const fields: [Field, string][] = [];
  while (words.length > 0) {
    const twoWords = words.length > 2 ? `${words[0]} ${words[1]}` : '';
    const length = /^\w+ \w+$/.test(twoWords) && findField(twoWords) ? 2 : 1;
    const field = findField(words.splice(0, length).join(''));
    const content = words.shift();
    if (!field || content === undefined) return null;
    fields.push([field, content]);
  }
  // `B: none` and `V = (1, x)` name acceptors.
  return fields.length < (/^.\b/.test(text) ? 2 : 1) ? null : readFields(fields);
}

function splitTuple(text: string): string[] {
  const parts = [/;/, /,/, /[:|]/, /\s+/].map((separator) => split(text.trim(), separator));
  return (parts.find(({ length }) => length > 1) ?? [text]).map((part) => part.trim());
}

export function readVote(written: string): VoteReading {
  if (written === '') return { vote: null, isEmpty: true };
  const text = written.replace(/^(?:has )?(?:accepted|voted(?: for)?) (?!ballot|value)/i, '');
  const inside = unwrap(text)?.trim();
  if (isNoVote(text) || isNoVote(inside ?? '')) return { vote: null };
  const named = readNamedFields(inside ?? text);
  if (named && !named.problem) return named;

  const [, value, ballot] = /^(.+?)(?: ?@ ?| at | in )(.+)$/i.exec(inside ?? text) ?? [];
  if (value && ballot && !/[:,]/.test(value))
    return readBallotAndValue(ballot, value.replace(/^value /i, ''));

  const parts = inside === undefined ? split(text, / ?[:=] ?/) : splitTuple(inside);
  const [first = '', second = ''] = parts;
  if (inside !== undefined && parts.length === 2 && (second || text.endsWith(')')))
    return readPair(first, second);
  if (inside !== undefined && parts.length > 2)
    return named ?? refuse('expected two parts; name any others, as in n_p=3 n_a=1 v_a=x');
  if (parts.length === 2 && second) return named ?? readBallotAndValue(first, second);

  const words = split(text, /\s*[,;|]\s*|\s+/);
  const isPair = words.length === 2 && words.every((word) => word && !/[:=]|^\(/.test(word));
  if (!isPair) return named ?? refuse(EXPECTED_VOTE);
  const read = readBallotAndValue(words[0] as string, words[1] as string);
  const order = read.vote && readBallot(read.vote.value) ? { order: 'assumed' as const } : {};
  return read.problem ? refuse(EXPECTED_VOTE) : { ...read, ...order, form: 'bare pair' };
}
