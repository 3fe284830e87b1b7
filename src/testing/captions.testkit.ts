// The narration's wording, for unit and browser tests that only need to recognize a sentence.
// `captions.test.ts` finds each of these in a real run, so a check that a sentence is absent cannot
// outlive its wording. This file imports nothing, because the browser tests load it too.

/**
 * The wording of each kind of caption, with `{name}` as the placeholder for a value. Text in square
 * brackets is optional: it becomes part of a pattern only if the test gives the values in it.
 */
const WORDINGS = {
  requestSent: '[{client} ]sends the request[ {value}]',
  requestResent: '[{client} ]has no reply, so it resends[ {value} to {server}]',
  majorityPromised: 'A majority promised',
  majorityAccepted: 'A majority accepted, so {value} is now chosen',
  nowChosen: '[{value} ]is now chosen[ in {place}]',
  wasChosen: '[{value} ]was chosen in {place}',
  replyReceived: '[{client} ]gets a reply[ from {server}]',
  answered: '[{value} ]succeeded',
  crashed: '{server} crashes, but keeps its disk',
  stillMajority: '[{servers} ]were still a majority',
  majorityReachable: 'can still reach a majority',
  majorityUnreachable: 'but cannot reach a majority',
  noMajority: 'No majority',
  retried: '{client} retried',
  appliedOnce: '[{value} was ]applied only once',
  hole: '{place} is a hole',
  noOpFillsHole: 'A no-op fills a hole',
  noOpFilledHole: 'no-op filled the hole[ in {place}]',
  hadToAdopt: '[{server} wanted {wanted}, but ]had to adopt[ {value}]',
  elected: '[{server} is ]elected',
  tookOver: '[{server} ]took over',
  catchingUp: '[{server} is ]catching up[ on the {slots} that it missed]',
  caughtUp: '[{server} has ]caught up',
  libraryIntroduced: 'You are the application on each server',
  startCalled: '{server} calls Start({seq}, {value})',
  startIgnored: 'The call is ignored',
  doneCalled: '{server} calls Done({seq})',
  statusReturns: '{server}.Status({seq}) returns {fate}',
  decidedByAll: 'Every server has decided {value}',
  stillHoles: '[{slots} ]are still holes',
  everyDoneHeard: '{server} has now heard every server’s Done',
  doneNotCalled: '{server} has not called Done',
  minMoves: 'Min moves[ to {min}]',
  garbageCollects: 'garbage-collects',
  allServersUp: 'All servers are up',
};

type Values = Readonly<Record<string, string | number | RegExp>>;

const PLACEHOLDER = /\{(\w+)\}/g;
const OPTIONAL_PART = /\[(.*?)\]/g;

const escapeText = (text: string): string => text.replace(/[.*+?^$()[\]|\\]/g, '\\$&');
const listPlaceholders = (wording: string): string[] =>
  [...wording.matchAll(PLACEHOLDER)].map(([, name]) => name);
const toSource = (value: Values[string]): string =>
  value instanceof RegExp ? `(?:${value.source})` : escapeText(String(value));

function toPattern(wording: string, values: Values): RegExp {
  const required = wording.replace(OPTIONAL_PART, (_, part) =>
    listPlaceholders(part).some((name) => name in values) ? part : '',
  );
  const names = listPlaceholders(required).sort();
  // A misspelled name would otherwise weaken the check unnoticed.
  if (String(names) !== String(Object.keys(values).sort()))
    throw new Error(`“${wording}” cannot be filled with: ${Object.keys(values).join(', ')}`);
  return new RegExp(escapeText(required).replace(PLACEHOLDER, (_, name) => toSource(values[name])));
}

/**
 * Functions that return a regular expression for each kind of caption, such as
 * `says.stillMajority({ servers: 'S1 and S3' })`. A value may itself be a regular expression.
 */
export const says = Object.fromEntries(
  Object.entries(WORDINGS).map(([name, wording]) => [
    name,
    (values: Values = {}) => toPattern(wording, values),
  ]),
) as Record<keyof typeof WORDINGS, (values?: Values) => RegExp>;

/**
 * Returns a regular expression for each caption wording, with its optional parts included and any
 * text allowed for its values.
 */
export const listFullPatterns = (): RegExp[] =>
  Object.values(WORDINGS).map((wording) =>
    toPattern(wording, Object.fromEntries(listPlaceholders(wording).map((name) => [name, /.+/]))),
  );

type Parts = readonly (string | RegExp)[];

export const anyOf = (...parts: Parts): RegExp => new RegExp(parts.map(toSource).join('|'));

/** Returns a regular expression that matches these parts in order, with any text between them. */
export const inOrder = (...parts: Parts): RegExp => new RegExp(parts.map(toSource).join('.*'));

/**
 * Returns a regular expression for a caption that begins with these parts, one directly after the
 * other.
 */
export const startsWith = (...parts: Parts): RegExp =>
  new RegExp(`^${parts.map(toSource).join('')}`);

/** Returns a regular expression for a caption that consists only of these parts and a full stop. */
export const wholeCaption = (...parts: Parts): RegExp =>
  new RegExp(`${startsWith(...parts).source}\\.$`);
