/*
 * Keys and values of one to twenty characters, for tests of how the log and the store shorten them.
 * Each group differs only at the start, in the middle, at the end, or in length.
 */

export const ALIKE_WORDS = [
  ['rotterdam', 'amsterdam'],
  ['alice@example.org', 'alina@example.org', 'elice@example.org'],
  ['customer_1_address', 'customer_2_address', 'customer_3_address'],
  ['the order number 100', 'the order number 101'],
  ['xxxxxxxxxxxxxxxxxxx', 'xxxxxxxxxxxxxxxxxxxx'],
  ['a', 'b', 'WWW'],
];
