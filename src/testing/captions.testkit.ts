// The words of every caption that more than one test needs. Tests recognize a caption with `says`
// instead of quoting it, so a caption that is reworded changes here and in no test.
// `captions.test.ts` finds each wording in a real run, and checks that no other test quotes it.
// This file imports nothing, because the browser tests load it too.

const NOW_CHOSEN = 'is now chosen';

/**
 * The wording of each kind of caption, with `{name}` as the placeholder for a value. Text in square
 * brackets is optional: it becomes part of a pattern only if the test gives the values in it.
 */
export const WORDINGS = {
  // A request and its round.
  requestInvited: 'Press Put, Append or Get',
  requestSent: '[{client} ]sends the request[ {value}]',
  requestResent: '[{client} ]has no reply, so it resends[ {value} to {server}]',
  proposes: '[{server} ]proposes {value}[ in {place}]',
  withoutPhase1: 'without another phase 1',
  majorityPromised: 'A majority promised',
  acceptSent: '[{server} ]sends accept for {value}',
  majorityAccepted: `A majority accepted, so {value} ${NOW_CHOSEN}`,
  nowChosen: `[{value} ]${NOW_CHOSEN}[ in {place}]`,
  learnsChosen: '[{server} ]learns that {value} is chosen',
  wasChosen: '[{value} ]was chosen in {place}[, in ballot {ballot}]',
  replyReceived: '[{client} ]gets a reply[ from {server}]',
  answered: '[{value} ]succeeded',
  getReturned: '{client}’s Get returned[ {result}]',
  getFoundNothing: '{client}’s Get found nothing',
  stillWaiting: '[{client} ]is still waiting',
  retried: '{client} retried',
  appliedOnce: '[{value} was ]applied only once',
  inThatOrder: '{slots} hold {values}, in that order',

  // Faults, and what comes of them.
  crashed: '{server} crashes, but keeps its disk',
  stillMajority: '[{servers} ]were still a majority',
  majorityReachable: 'can still reach a majority',
  majorityUnreachable: 'but cannot reach a majority',
  noMajority: 'No majority[: only {up} of {total} servers {verb} up, and {needed} are needed]',
  allServersDown: 'all servers are down',
  noServerReachesMajority: 'No server can reach a majority',
  cutOff: 'cut off from a majority',
  majorityBack: 'Once a majority was back',
  staysChosen: '[A majority had already accepted {value} in one ballot, ]so it stays chosen',
  lateAcceptRejected: 'rejected the late accept of {value} at {ballot}',
  catchingUp: '[{server} is ]catching up[ on the {slots} that it missed]',
  caughtUp: '[{server} has ]caught up[ on {slots}]',
  allServersUp: 'All servers are up',

  // Holes and competing proposals.
  hole: '{place} is a hole',
  decidedFirst: 'because {place} was decided first',
  noOpFillsHole: 'A no-op fills a hole[ in {place}]',
  noOpFilledHole: 'no-op filled the hole[ in {place}]',
  holesFilled: 'filled the holes in {slots}',
  couldBeApplied: 'so {value} could be applied',
  voteReported: 'In {place}, the highest-ballot vote reported[ is {value}]',
  hadToAdopt: '[{server} wanted {wanted}, but ]had to adopt[ {value}]',
  fromOwnVote: 'from its own vote',
  duelEnded: '{cause} ended the duel',

  // Leaders and timeouts.
  elected: '[{server} is ]elected',
  firstLeader: '{server} has been elected leader',
  tookOver: '[{server} ]took over as leader',
  stillBelieves: '[{server} ]still believes that it leads',
  eachBelieves: '[{servers} ]each believe that they lead',
  electionsRepeat: 'One election follows another',
  electionPrevented:
    '{server} cannot hear from a majority, but its heartbeats still arrive, so nobody starts an election',
  heartbeatLost: 'The lost heartbeat does no harm as long as the next one arrives',
  lastTimeout: 'its last timeout was {wait}',

  // Garbage collection.
  minMoves: 'Min moves[ to {min}]',
  garbageCollects: 'clears up to[ {place}]',
  severalCollect: '[{servers} ]clear up to[ {place}]',
  holdsUpCollection: '[{server} is ]holding up garbage collection',
  cannotBeForgotten: 'cannot be forgotten without {server}',
  forgottenByAll: 'all servers have forgotten {slots}',

  // The Paxos library alone, and a log that the user has set up.
  libraryIntroduced: 'You are the application on each server',
  startCalled: '{server} calls Start({seq}, {value})',
  startIgnored: 'The call is ignored[, because instance {seq} is below {server}’s Min, {min}]',
  doneCalled: '{server} calls Done({seq})',
  statusReturns: '{server}.Status({seq}) returns {fate}',
  decidedByAll: 'Every server has decided {value}',
  stillHoles: '[{slots} ]are still holes',
  everyDoneHeard: '{server} has now heard every server’s Done',
  doneNotCalled: '{server} has not called Done',
  logIntroduced: 'Suppose the servers hold this',

  // Be the network.
  networkIntroduced: 'You are the network',
  retriesOnPress: '[{server} ]will retry when you press its button',
  allHaveDecided: 'All servers have decided',

  // The experiments' scripts.
  holeBlocks: '{place} is a hole: {server} cannot apply',
  noOpInExperiment: 'so a no-op filled the hole',
  minMovesInExperiment: 'So Min moves to {min}',
  differentBallots: 'but from different ballots',

  // Single events, as in Events and after a step.
  roundStarted: '{server} starts a round[ for {value}]',
  prepareSent: 'it sends prepare with ballot {ballot}',
  firstPromise: 'it had promised nothing before',
  higherPromise: 'higher than its previous promise, {ballot}',
  voteReplaced: 'This replaces its vote for {value} at {ballot}',
  mustPropose:
    'The highest-ballot vote reported is {value} at {ballot}, so {server} must propose {value}',
  decidesAndTells: '{server} decides that value and tells the others',
  decisionTold: '{from} tells {to} that {value} is chosen at {ballot}: now {to} has decided too',
  decisionKnown: 'it already knows the decision, {value}',
  tooFewRejections: '{server} has too few rejections to give up yet',
  tooManyRejections: 'rejected that ballot, which leaves too few for a majority',
  newValueIgnored: '{server} already has a proposal in progress, so it ignores the new value',
  stateOnDisk: '{server} crashes; what it promised and accepted stays on its disk',
  proposalLost: 'its proposal in progress is lost',
  lostAtDownServer: 'is lost, because {server} is down',
  lostOnCutLink: 'is lost: the link from {from} to {to} is cut',
  duplicated: 'is duplicated: the network adds a copy',
  networkHealed: 'The network is healed: no link is cut',
};

type Values = Readonly<Record<string, string | number | RegExp>>;

const PLACEHOLDER = /\{(\w+)\}/g;
const OPTIONAL_PART = /\[(.*?)\]/g;

const escapeText = (text: string): string => text.replace(/[.*+?^$()[\]|\\]/g, '\\$&');
const listPlaceholders = (wording: string): string[] =>
  [...wording.matchAll(PLACEHOLDER)].map(([, name]) => name);
const toSource = (value: Values[string]): string =>
  value instanceof RegExp ? `(?:${value.source})` : escapeText(String(value));

/** The text of each pattern from `says` whose values are not patterns themselves. */
const texts = new WeakMap<RegExp, string>();

function toPattern(wording: string, values: Values): RegExp {
  const required = wording.replace(OPTIONAL_PART, (_, part) =>
    listPlaceholders(part).some((name) => name in values) ? part : '',
  );
  const names = [...new Set(listPlaceholders(required))].sort();
  // A misspelled name would otherwise weaken the check unnoticed.
  if (String(names) !== String(Object.keys(values).sort()))
    throw new Error(`“${wording}” cannot be filled with: ${Object.keys(values).join(', ')}`);
  const pattern = new RegExp(
    escapeText(required).replace(PLACEHOLDER, (_, name) => toSource(values[name])),
  );
  const text = required.replace(PLACEHOLDER, (_, name) => String(values[name]));
  if (!Object.values(values).some((value) => value instanceof RegExp)) texts.set(pattern, text);
  return pattern;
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

/** These parts stand one directly after the other, anywhere in the caption. */
export const joined = (...parts: Parts): RegExp => new RegExp(parts.map(toSource).join(''));

/** The caption begins with these parts, one directly after the other. */
export const startsWith = (...parts: Parts): RegExp => new RegExp(`^${joined(...parts).source}`);

/** The caption ends with these parts and a full stop. */
export const endsWith = (...parts: Parts): RegExp => new RegExp(`${joined(...parts).source}\\.$`);

/** Returns a regular expression for a caption that consists only of these parts and a full stop. */
export const wholeCaption = (...parts: Parts): RegExp =>
  new RegExp(`${startsWith(...parts).source}\\.$`);

/** The parts as one string, for a test that compares exact text. Each pattern must come from `says`. */
export const asText = (...parts: Parts): string =>
  parts
    .map((part) => {
      const text = part instanceof RegExp ? texts.get(part) : part;
      if (text === undefined) throw new Error(`${part} does not stand for one text.`);
      return text;
    })
    .join('');
