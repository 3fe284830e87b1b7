import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { type Address, CLERK_ADDRESS_BASE } from '#simulator/address';
import type { ObservedEvent } from './observedEvent.testkit.ts';

/**
 * The grammar of a protocol rule's caption, used to test that the caption is true. It is a sequence
 * of parts, each a choice of phrases with conditions that must hold. A sentence that does not match
 * the grammar fails the test.
 */
export type SentenceClaim = readonly (readonly ClaimPhrase[])[];

/**
 * One phrase that a caption may contain, and a check that the phrase is true of an event. The
 * phrase is a template in the Paxos papers' vocabulary, with placeholders such as {ballot}. {me} is
 * the server or client that handled the event.
 */
export type ClaimPhrase = readonly [
  words: string,
  isSo: (seen: ObservedEvent, stated: PlaceholderValues) => boolean,
];

const BALLOT = { pattern: String.raw`\d+\.S\d+`, read: (text: string) => text };
const VALUE = { pattern: '.+?', read: (text: string) => text };
/**
 * The placeholder for a message's name. Names vary by vocabulary, so DSLabs' "chosen" is read as
 * "decided".
 */
const KIND = {
  pattern: String.raw`[\w-]+`,
  read: (text: string) => (text === 'chosen' ? 'decided' : text),
};
const NUMBER = { pattern: String.raw`-?\d+`, read: Number };
const NODE = { pattern: String.raw`[SC]\d+`, read: addressOf };
const NODES = {
  pattern: String.raw`[SC]\d+(?:(?:, | and | or )[SC]\d+)*`,
  read: (text: string) => text.split(/, | and | or /).map(addressOf),
};
const NUMBERS = {
  pattern: String.raw`\d+(?:(?:, | and )\d+)*`,
  read: (text: string) => text.split(/, | and /).map(Number),
};

const HOLES = {
  ballot: BALLOT,
  held: BALLOT,
  earlier: BALLOT,
  seen: BALLOT,
  kind: KIND,
  value: VALUE,
  own: VALUE,
  other: VALUE,
  from: NODE,
  to: NODE,
  servers: NODES,
  slots: NUMBERS,
  slot: NUMBER,
  first: NUMBER,
  last: NUMBER,
  n: NUMBER,
  all: NUMBER,
  open: NUMBER,
  needed: NUMBER,
  ms: NUMBER,
} as const;

/**
 * The values that a caption gives for the placeholders in its template. Servers and numbers are
 * parsed, while ballots and values are kept as written.
 */
export type PlaceholderValues = {
  readonly [H in keyof typeof HOLES]: ReturnType<(typeof HOLES)[H]['read']>;
};

function addressOf(name: string): Address {
  return Number(name.slice(1)) + (name.startsWith('C') ? CLERK_ADDRESS_BASE : 0);
}

/**
 * Matches a sentence against a claim's templates. Returns the phrases that matched and the values
 * of their placeholders, or null if the sentence does not match.
 */
export function matchPhrases(
  claim: SentenceClaim,
  sentence: string,
  me: string,
  vocabulary: VocabularyName,
): { readonly phrases: readonly ClaimPhrase[]; readonly said: PlaceholderValues } | null {
  const groups = patternOf(claim, me, vocabulary).exec(sentence)?.groups;
  if (!groups) return null;
  const phrases = claim.flatMap((part, p) =>
    part.filter((_, i) => groups[`p${p}_${i}`] !== undefined),
  );
  return { phrases, said: parsePlaceholders(groups) };
}

const patterns = new Map<SentenceClaim, Map<string, RegExp>>();

function patternOf(claim: SentenceClaim, me: string, vocabulary: VocabularyName): RegExp {
  const key = `${me} ${vocabulary}`;
  const known = patterns.get(claim) ?? new Map<string, RegExp>();
  patterns.set(claim, known);
  const parts = claim.map(partPattern(me, vocabulary));
  const pattern = known.get(key) ?? new RegExp(`^${parts.join('')}$`);
  known.set(key, pattern);
  return pattern;
}

const partPattern =
  (me: string, vocabulary: VocabularyName) => (part: readonly ClaimPhrase[], p: number) => {
    const patterns = part.map(
      ([template], i) => `(?<p${p}_${i}>${phrasePattern(template, me, vocabulary, `_${p}_${i}`)})`,
    );
    return `(?:${patterns.join('|')})`;
  };

function phrasePattern(
  template: string,
  me: string,
  vocabulary: VocabularyName,
  suffix: string,
): string {
  return template
    .split(/(\{\w+\})/)
    .map((piece) => {
      if (!/^\{\w+\}$/.test(piece))
        return translateVocabulary(piece, vocabulary).replace(/[.()[\]*+?^$|\\]/g, String.raw`\$&`);
      const name = piece.slice(1, -1);
      if (name === 'me') return me;
      if (!(name in HOLES)) throw new Error(`no hole is called ${piece}: ${template}`);
      return `(?<${name}${suffix}>${HOLES[name as keyof typeof HOLES].pattern})`;
    })
    .join('');
}

/**
 * Parses the placeholders' values from the groups of a regular expression match. It throws if a
 * placeholder appears twice with different values.
 */
function parsePlaceholders(
  groups: Readonly<Record<string, string | undefined>>,
): PlaceholderValues {
  const stated: Record<string, unknown> = {};
  for (const [group, text] of Object.entries(groups)) {
    const name = group.split('_')[0] as keyof typeof HOLES;
    if (text === undefined || !(name in HOLES)) continue;
    const read = HOLES[name].read(text);
    if (name in stated && stated[name] !== read)
      throw new Error(`{${name}} is ${stated[name]} and ${read}`);
    stated[name] = read;
  }
  return stated as PlaceholderValues;
}
