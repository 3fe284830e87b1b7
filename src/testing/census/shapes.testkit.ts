const listOf = (item) => new RegExp(`${item}(?:(?:, | and | or | to (?=#)|–)${item})+`, 'g');

/**
 * Matches a value in a caption that is an operation, a reconfiguration or a no-op, including the
 * quotes or the article that a sentence must give it.
 */
const VALUE = /“(?:get|use) [^”]+”|\b[a-z]+\+?=\w+|\b(?:[Tt]he|[Aa]) no-op\b(?! fill| is an)/g;

/**
 * Matches a value in a caption that is a plain word or letter, such as "apple" or "x". "A" counts
 * as a value only where no noun follows it.
 */
const WORD_VALUE =
  /\b(?:apple|banana|cherry|date|pear|plum|fig|lime|kiwi|grape|lemon|mango|commit|abort)\b|(?<![<\w])(?:[B-Zb-z](?![\w’>-])(?<!’s)|[Aa](?=[.,:]| (?:is|was|at|in|and|from|chosen|to|instead|fills|lost|could|so)\b))/g;

/**
 * Returns a caption's shape: the caption with placeholders for its names, values and numbers. <S>
 * is a server, <SS> several servers, <C> a client, <V> a value, <B> a ballot, <R> a Get's result
 * and # a number. Singular and plural have different placeholders, since verbs depend on them.
 */
export function toShape(caption) {
  return caption
    .replace(/^Bug enabled: .*/, 'Bug enabled: <title>.')
    .replace(VALUE, '<V>')
    .replace(WORD_VALUE, '<V>')
    .replace(/\b\d+\.S\d\b/g, '<B>')
    .replace(/(return(?:s|ed)) (?:\w+|<V>)(?=[.,])/g, '$1 <R>')
    .replace(/\bS\d\b/g, '<S>')
    .replace(/\bC\d\b/g, '<C>')
    .replace(/(?<!phase )(?<![\w-])-?\d+(?:\u00a0\d{3})*\b/g, '#')
    .replace(/<S>(?:, <S>)* (?:and|or) <S>/g, '<SS>')
    .replace(listOf('<C>'), '<CC>')
    .replace(listOf('<V>'), '<VV>')
    .replace(listOf('#'), '##')
    .replace(/\binstance/g, 'slot')
    .replace(/\bInstance/g, 'Slot')
    .replace(/^Slot #: /, '');
}
