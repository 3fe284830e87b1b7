import { getAdoptedBallot } from '#engine/narration/facts/valueRoute';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { formatValue } from '#protocols/shared/ruleText';

// Checks sentences about competing ballots against a run, as `observeRun` returns it. The checks
// read the history variables and the servers' own explanations, and never `findContest`.

const isVote = (vote, value, ballot) =>
  formatValue(vote.value) === value && formatBallot(vote.ballot) === ballot;
const has = (votes, value) => votes.some((vote) => formatValue(vote.value) === value);

/**
 * For each accept that the server sent for this value, returns the ballot of the vote from which it
 * said it had adopted the value, or null if it named none.
 */
function listOrigins(run, server, value) {
  return run.messages
    .filter(
      (one) => one.category === 'accept' && one.from === Number(server) && has(one.values, value),
    )
    .map(({ sentEventIndex, slots }) => getStatedOrigin(run.record, sentEventIndex, slots[0]));
}

/**
 * Returns the ballot of the earlier vote from which a server said, in this event, that it adopted
 * the slot's value. Returns null if the server gave no earlier vote as its reason.
 */
export function getStatedOrigin(record, eventIndex, slot) {
  const [origin] = record
    .recordAt(eventIndex)
    .explanations.filter(({ because }) => Number(because.seq ?? because.slot) === slot)
    .flatMap(({ because }) => getAdoptedBallot(because) ?? []);
  return origin ? formatBallot(origin) : null;
}

export function beats(run, value, origin, loser, lower) {
  return run.slots.some(({ ballots }) => {
    const high = ballots.find((vote) => isVote(vote, value, origin));
    const low = ballots.find((vote) => isVote(vote, loser, lower));
    return high && low && compareBallots(high.ballot, low.ballot) > 0;
  });
}

const listRequests = (run, server, category) =>
  run.messages.filter((one) => one.from === Number(server) && one.category === category);

/**
 * Whether `value` was proposed in a slot that `server` won, but none of the promises that the
 * server counted reported a vote for it. The counted promises are the first ones to arrive for the
 * winning ballot.
 */
export function wasNotReported(run, value, server) {
  return run.slots.some(({ slot, chosen: [choice], asked }) => {
    if (choice?.ballot.server !== Number(server) || !has(asked, value)) return false;
    const isOfBallot = (one) => one.ballot && compareBallots(one.ballot, choice.ballot) === 0;
    const accept = listRequests(run, server, 'accept').find(
      (one) => isOfBallot(one) && one.slots[0] === slot,
    );
    const counted = run.messages
      .filter(
        (one) =>
          one.category === 'promise' && isOfBallot(one) && (!one.slots || one.slots[0] === slot),
      )
      .filter(
        ({ fate, endEventIndex }) => fate === 'received' && endEventIndex <= accept.sentEventIndex,
      )
      .sort((a, b) => a.endEventIndex - b.endEventIndex)
      .slice(0, Math.floor(run.world.nodes.length / 2));
    return !counted.some(({ reports }) =>
      has(
        reports.filter((vote) => vote.slot === slot),
        value,
      ),
    );
  });
}

export const CONTEST_CLAIMS = [
  [
    /^(?:the |“(?=get))?(.+?)”? at (\S+) beats (?:the |“(?=get))?(.+?)”? at (\S+), so S(\d) must propose (?:the |“)?\1”?$/i,
    (run, value, origin, loser, lower, server) =>
      listOrigins(run, server, value).includes(origin) && beats(run, value, origin, loser, lower),
  ],
];
