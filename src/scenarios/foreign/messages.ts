import { kindOf } from './kinds';
import { ballotIn, type Struct, structsIn } from './struct';

/** What students call their messages, and what they call the fields of them. */

const REQUEST = '(a|arg|args|req|request|msg|message)?';
const REPLY = '(b|ok|ack|reply|resp|response|res|result)(msg|message)?';

const NAMES: readonly (readonly [RegExp, string])[] = [
  [new RegExp(`^(p|phase)?1${REPLY}$|^prepare(d|${REPLY})$|^promises?(msg|message)?$`), 'promise'],
  [new RegExp(`^(p|phase)?1a$|^prepares?${REQUEST}$`), 'prepare'],
  [new RegExp(`^(p|phase)?2${REPLY}$|^accept${REPLY}$|^accept(s|ed)(msg|message)?$`), 'accepted'],
  [new RegExp(`^(p|phase)?2a$|^accept${REQUEST}$`), 'accept'],
  [/^(reject|nack|refuse)(s|ed)?(msg|message)?$/, 'reject'],
  [new RegExp(`^(decided?|decision|chosen|commit|learn)${REQUEST}$`), 'decided'],
  [/^(decides|learns|learned)$/, 'decide'],
];

/** "paxos.PrepareArgs" is a prepare; undefined for what is none of ours. */
export function kindNamed(name: string): string | undefined {
  const own = kindOf(name);
  if (own) return own.name;
  const bare = bareName(name);
  return NAMES.find(([pattern]) => pattern.test(bare))?.[1];
}

/** Without its package, in small letters. */
export function bareName(name: string): string {
  return (name.split(/[.$/]/).at(-1) ?? '').toLowerCase().replace(/[^a-z0-9]/g, '');
}

const VALUE = /^(value|val|v|command|cmd|operation|op|amocommand)$/;

/** By their names without underscores; of two for one part, the later counts. */
const FIELDS: readonly (readonly [part: string, names: RegExp])[] = [
  ['ballot', /^(ballot|ballotnum(ber)?|proposal(num(ber)?|id)?|n|num|number|pnum|round)$/],
  ['seq', /^(seq|seqnum|index|idx)$/],
  // Beside a slot, a sequence number is a client's.
  ['seq', /^(slot|slotnum(ber)?|slotin|instance|inst)$/],
  ['value', VALUE],
];

/** The latest vote, in a promise: its ballot and its value. */
const VOTED_BALLOT =
  /^(na|an|vn|hna|(highest|prev(ious)?|last)?(accept(ed)?|voted)(n|num(ber)?|ballot(num(ber)?)?|proposal(num(ber)?|id)?|round|id))$/;
const VOTED_VALUE =
  /^(va|av|vv|hva|(highest|prev(ious)?|last)?(accept(ed)?|voted)(v|val(ue)?|command|cmd|op(eration)?))$/;
/** The votes in all slots. */
const VOTES =
  /^(accepted|votes?|log|slots|entries|proposals|p(roposal)?values|acceptedlog|acceptedvalues)$/;

export const holdsValue = (field: string): boolean =>
  [VALUE, VOTED_VALUE].some((names) => names.test(bareName(field)));

export type Told = ReadonlyMap<string, unknown>;

/** What a message says, by the parts that patterns know. */
export function toldIn(struct: Struct, kind: string): Told {
  const fields = [...struct.fields];
  const field = (names: RegExp) =>
    fields.find(([name]) => names.test(name.replaceAll('_', '')))?.[1];
  const told = new Map<string, unknown>();
  for (const [part, names] of FIELDS) {
    const text = field(names);
    if (text !== undefined) told.set(part, text);
  }
  if (kind !== 'promise' && kind !== 'p1b') return told;
  const [ballot, value, votes] = [field(VOTED_BALLOT), field(VOTED_VALUE), field(VOTES)];
  if (ballot !== undefined) told.set('vote', voteOf(ballot, value));
  else if (votes !== undefined && /[[{(]/.test(votes)) told.set('votes', votesIn(votes));
  return told;
}

/** Null for none, whose ballot is left empty, 0 or -1. */
function voteOf(given: string, value: string | undefined): object | null {
  const ballot = ballotIn(given);
  const isNone = !/[1-9]/.test(ballot) || ballot.startsWith('-');
  return isNone ? null : { ballot, value: valueIn(value) };
}

/** "{1=Vote(…), 2=…}" of Java, "map[1:{…} 2:{…}]" and "[{…} {…}]" of Go. */
function votesIn(text: string): object[] {
  return structsIn(text).flatMap(({ key, struct }) => {
    const told = toldIn(struct, '');
    const slot = told.get('seq') ?? key;
    const vote =
      typeof told.get('ballot') === 'string' &&
      voteOf(String(told.get('ballot')), told.get('value') as string | undefined);
    return vote && slot !== null ? [{ slot, ...vote }] : [];
  });
}

/** An address in memory, or nothing, says no value. */
export function valueIn(text: string | undefined): string | null {
  return text === undefined || /^(0x[\da-f]+|<nil>|null)?$/.test(text) ? null : text;
}
