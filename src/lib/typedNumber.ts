const DIGIT = /\p{Nd}/u;
const OTHER_DIGITS = /(?![0-9])\p{Nd}/gu;
/** The Arabic decimal separator and the full-width full stop. */
const OTHER_POINTS = /[٫．]/g;
/** The Arabic and the full-width comma. */
const OTHER_COMMAS = /[،，]/g;

/** The value of a digit of any script. Unicode keeps each script's ten digits in a row, from 0. */
function getDigitValue(digit: string): number {
  const codePoint = digit.codePointAt(0) ?? 0;
  let first = codePoint;
  while (DIGIT.test(String.fromCodePoint(first - 1))) first--;
  // Some rows of ten follow one another without a gap.
  return (codePoint - first) % 10;
}

/** Writes the digits, decimal points and commas of any script in ASCII, such as ١٢ as 12. */
export function toAsciiDigits(text: string): string {
  return text
    .replace(OTHER_DIGITS, (digit) => String(getDigitValue(digit)))
    .replace(OTHER_POINTS, '.')
    .replace(OTHER_COMMAS, ',');
}

/** Reads a number that a user has typed, in any script and with a decimal point or comma. NaN if there is none. */
export function parseTypedNumber(text: string): number {
  return text.trim() === '' ? Number.NaN : Number(toAsciiDigits(text).replace(',', '.'));
}
