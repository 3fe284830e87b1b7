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

/** Digits in groups of three, with the same separator between all groups, as in 10,000 or 10.000. */
const THOUSANDS = /^[1-9]\d{0,2}([,.'’٬])\d{3}(\1\d{3})*$/;
const DECIMAL = /^(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
/**
 * Matches a space between groups of thousands, as in 10 000. The app itself formats numbers that
 * way.
 */
const THOUSANDS_SPACE = /(?<=\d)\s(?=\d{3}(?!\d))/g;
/**
 * Matches a separator that could mark either thousands or decimals. For example, 1,500 and 1.500
 * each mean one and a half in some countries, whereas 0,125 and 1234.567 can be read in only one
 * way.
 */
const AMBIGUOUS_SEPARATOR = /(?<!^0),\d{3}(?!\d)|^[1-9]\d{0,2}(\.\d{3})+(?!\d)/;

/** The unit that a field's label shows, and that may be typed after its number. */
export type Unit = 'ms' | '%';

function normalize(text: string, unit?: Unit): string {
  const typed = toAsciiDigits(text).trim().replace(THOUSANDS_SPACE, '');
  return unit && typed.toLowerCase().endsWith(unit) ? typed.slice(0, -unit.length).trim() : typed;
}

/**
 * Parses the text of an input field for whole numbers, in which 10,000 and 10.000 both mean 10000.
 * Returns NaN if the text is not a whole number.
 */
export function parseWholeNumber(text: string, unit?: Unit): number {
  const typed = normalize(text, unit);
  if (THOUSANDS.test(typed)) return Number(typed.replace(/\D/g, ''));
  const number = parseDecimalNumber(typed);
  // 10.00 is more likely a mistyped 10.000 than 10.
  const mayBeMistyped = /[.,]\d{2,}$/.test(typed);
  return Number.isInteger(number) && !mayBeMistyped ? number : Number.NaN;
}

/**
 * Parses the text of an input field that allows fractions, with either a decimal point or a decimal
 * comma. Returns NaN if the text is not a non-negative number, or is ambiguous.
 */
export function parseDecimalNumber(text: string, unit?: Unit): number {
  const typed = normalize(text, unit).replace(',', '.');
  return DECIMAL.test(typed) && describeAmbiguity(text, unit) === null ? Number(typed) : Number.NaN;
}

/**
 * Returns an error message that says why `parseDecimalNumber` rejects a text such as 1,500 or
 * 1.500, and what to type instead. Returns null if the text has no ambiguous separator.
 */
export function describeAmbiguity(text: string, unit?: Unit): string | null {
  const typed = normalize(text, unit);
  if (!/^[\d,.]+$/.test(typed) || !AMBIGUOUS_SEPARATOR.test(typed)) return null;
  const [thousands, fraction] = [typed.replace(/[,.]/g, ''), typed.replace(',', '.')];
  if (!DECIMAL.test(fraction)) return `Type “${typed}” without separators between thousands.`;
  // A fraction such as 1.125 would be ambiguous again.
  const plain = String(Number(fraction)).replace(/\.\d{3}$/, '$&0');
  return `“${typed}” is ambiguous. Type ${Number(thousands)} or ${plain}.`;
}

/**
 * Returns an error message if a typed number is followed by a unit other than `unit`, such as "2 s"
 * in a field for milliseconds. Otherwise returns null.
 */
export function describeWrongUnit(text: string, unit: Unit): string | null {
  const other = /^[\d,.]+\s*([\p{L}%]+)$/u.exec(normalize(text, unit))?.[1];
  return other ? `Type the number in ${unit}, not in “${other}”.` : null;
}
