import { getMessageBallot } from '../../../cluster/messages';
import { getServerDataAt } from '../../../cluster/serverQueries';
import { compareBallots, formatBallot } from '../../../paxos/ballot';
import { formatValue } from '../../../paxos/ruleText';
import { getSlotFacts } from '../../../protocol-api/historyVariables';
import { getProtocolOf } from '../../../protocols/registry';
import { isLinkCut } from '../../../sim/links';
import { getAdoptedBallot } from '../../facts/valueRoute';

// What must be true of a run, as `observeRun` sees it, for a sentence about competing ballots.
// These read the history variables and the servers' own explanations, never `findContest`.

const isVote = (vote, value, ballot) =>
  formatValue(vote.value) === value && formatBallot(vote.ballot) === ballot;
const has = (votes, value) => votes.some((vote) => formatValue(vote.value) === value);

/** The ballots from which a server said that it adopted a value, as it sent each accept for it. */
function listOrigins(run, server, value) {
  return run.messages
    .filter(
      (one) => one.category === 'accept' && one.from === Number(server) && has(one.values, value),
    )
    .map(({ sentEventIndex, slots }) => getStatedOrigin(run.record, sentEventIndex, slots[0]));
}

/** Null if the server gave no earlier vote as its reason. */
export function getStatedOrigin(record, eventIndex, slot) {
  const [origin] = record
    .recordAt(eventIndex)
    .explanations.filter(({ because }) => Number(because.seq ?? because.slot) === slot)
    .flatMap(({ because }) => getAdoptedBallot(because) ?? []);
  return origin ? formatBallot(origin) : null;
}

const hasOwnValue = (run, server, own) =>
  run.steps.some(
    ({ node, explanations }) =>
      node === Number(server) &&
      explanations.some(({ because }) => because.own && formatValue(because.own) === own),
  );

const isLoser = (run, value) =>
  run.slots.some(
    ({ chosen, proposed }) =>
      chosen.length > 0 && !has(chosen, value) && proposed.map(formatValue).includes(value),
  );

const listRequests = (run, server, category) =>
  run.messages.filter((one) => one.from === Number(server) && one.category === category);

const wasNeverProposed = (run, value) =>
  run.slots.some(
    ({ asked, chosen, proposed }) =>
      chosen.length > 0 && proposed.map(formatValue).includes(value) && !has(asked, value),
  );

function beats(run, value, origin, loser, lower) {
  return run.slots.some(({ ballots }) => {
    const high = ballots.find((vote) => isVote(vote, value, origin));
    const low = ballots.find((vote) => isVote(vote, loser, lower));
    return high && low && compareBallots(high.ballot, low.ballot) > 0;
  });
}

/** A message of a ballot for the value was refused because of this higher ballot, by another server or by its sender. */
function wasRejected(run, value, phase, higher) {
  const isForValue = (one) =>
    phase === 'accept' ? has(one.values, value) : hasOwnValue(run, one.from, value);
  return run.messages
    .filter((one) => one.category === phase && isForValue(one))
    .some((request) => {
      const refusal = run.messages.find(
        (one) => one.category === 'reject' && one.sentEventIndex === request.endEventIndex,
      );
      const sender = getServerDataAt(
        run.record.snapshotAt(request.sentEventIndex).world,
        request.from,
      );
      const ownPromises = getProtocolOf(sender)
        .getPromises(sender)
        .map(([, ballot]) => ballot);
      return [refusal?.higherBallot, ...ownPromises].some(
        (ballot) =>
          ballot &&
          formatBallot(ballot) === higher &&
          compareBallots(ballot, getMessageBallot(request.message)) > 0,
      );
    });
}

/** The first promises to reach the proposer of the choosing ballot, which are those that it counted, report no vote for the value. */
function wasNotReported(run, value, server) {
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

/** The values that were proposed in a slot and lost it, each with whether a later slot has chosen it. */
function listLosses(run, { slot, chosen, proposed }) {
  const losers = [...new Set(proposed)].filter((one) => ![chosen[0]?.value, 'no-op'].includes(one));
  return losers.map((value) =>
    run.slots.slice(slot + 1).some((one) => one.chosen[0]?.value === value),
  );
}

export const CONTEST_CLAIMS = [
  [
    /^A majority accepted (.+), but never in the same ballot$/,
    (run, value) =>
      run.slots.some(({ ballots }) => {
        const voters = ballots.filter((one) => has([one], value)).map(({ acceptors }) => acceptors);
        const isMajority = (servers) => 2 * new Set(servers).size > run.world.nodes.length;
        return isMajority(voters.flat()) && !voters.some(isMajority);
      }),
  ],
  [
    /^(\d+) other values lost(,? and (?:(\d+) of them )?moved to (?:a later \w+|later \w+s))?$/,
    (run, count, move, some) =>
      run.slots.some((slot) => {
        const losses = listLosses(run, slot);
        const movedCount = losses.filter(Boolean).length;
        return losses.length === Number(count) && movedCount === Number(move ? (some ?? count) : 0);
      }),
  ],
  [
    /^(.+) lost and moved to \w+ (\d+) because (.+)$/,
    (run, value, slot, reason) =>
      has(run.slots[slot].chosen, value) &&
      CONTEST_CLAIMS.some(([pattern, check]) => {
        const match = pattern.exec(`${value} lost because ${reason}`);
        return match && check(run, ...match.slice(1));
      }),
  ],
  [
    /^(.+) lost because S(\d) was cut off from the majority$/,
    (run, own, server) =>
      hasOwnValue(run, server, own) &&
      wasNeverProposed(run, own) &&
      run.actions.some(({ index }) => {
        const { nodes, cuts } = run.record.snapshotAt(index).world;
        const isCut = ({ address }) => isLinkCut(cuts, Number(server), address);
        return 2 * nodes.filter(isCut).length >= nodes.length;
      }),
  ],
  [
    /^(.+) won \w+ (\d+), where (.+) was proposed too$/,
    (run, winner, slot, loser) =>
      has(run.slots[slot].chosen, winner) &&
      run.slots[slot].proposed.map(formatValue).includes(loser),
  ],
  [
    /^(.+) was chosen(?: in \w+ (\d+),)? in ballot (\S+)$/,
    (run, value, slot, ballot) => {
      const { chosen } = slot ? run.slots[slot] : run.slots.find((one) => one.chosen.length > 0);
      return isVote(chosen[0], value, ballot);
    },
  ],
  [
    /^(.+) was chosen only after that adoption,(?: in \w+ (\d+),)? in (?:ballot|both) (\S+)(?: and (\S+))?$/,
    (run, value, named, ballot, again) => {
      const { slot, chosen } = named
        ? run.slots[named]
        : run.slots.find((one) => one.chosen.length > 0);
      const wasAdoptedEarlier = run.messages.some(
        ({ category, sentEventIndex }) =>
          category === 'accept' &&
          getStatedOrigin(run.record, sentEventIndex, slot) === ballot &&
          getSlotFacts(run.record.snapshotAt(sentEventIndex).facts, slot).chosen.length === 0,
      );
      return (
        wasAdoptedEarlier &&
        isVote(chosen[0], value, ballot) &&
        (!again || chosen.some((one) => isVote(one, value, again)))
      );
    },
  ],
  [/^(.+) was then chosen in \w+ (\d+)$/, (run, value, slot) => has(run.slots[slot].chosen, value)],
  [
    /^(\S+) is (not )?chosen$/,
    (run, value, not) => run.slots.some(({ chosen }) => has(chosen, value)) === !not,
  ],
  [
    /^(\S+) is chosen instead of (\S+)$/,
    (run, value, loser) =>
      run.slots.some(
        ({ chosen, proposed }) => has(chosen, value) && proposed.map(formatValue).includes(loser),
      ),
  ],
  [
    /^(.+) at (\S+) beats (.+) at (\S+), so S(\d) must propose \1$/,
    (run, value, origin, loser, lower, server) =>
      listOrigins(run, server, value).includes(origin) && beats(run, value, origin, loser, lower),
  ],
  [
    /^(.+) lost because (.+) at (\S+) beats \1 at (\S+)$/,
    (run, loser, value, origin, lower) =>
      isLoser(run, loser) && beats(run, value, origin, loser, lower),
  ],
  [
    /^(.+) lost because S(\d) had to adopt (.+) from (\S+)$/,
    (run, own, server, value, origin) =>
      isLoser(run, own) &&
      hasOwnValue(run, server, own) &&
      listOrigins(run, server, value).includes(origin),
  ],
  [/^(.+) lost because S(\d)’s majority reported no vote for it$/, wasNotReported],
  [
    /^(.+) lost because the higher ballot (\S+) preempted its (prepare|accept)$/,
    (run, value, higher, phase) => isLoser(run, value) && wasRejected(run, value, phase, higher),
  ],
  [
    /^(.+) lost because S(\d) did not finish phase 1$/,
    (run, own, server) => hasOwnValue(run, server, own) && wasNeverProposed(run, own),
  ],
  [
    /^(.+) lost because S(\d) learned the decision before phase 2$/,
    (run, own, server) =>
      hasOwnValue(run, server, own) &&
      wasNeverProposed(run, own) &&
      run.slots.some(({ learned }) => learned.some((one) => one.server === Number(server))),
  ],
];
