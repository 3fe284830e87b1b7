import { getMessageBallot } from '../../../cluster/messages';
import { compareBallots, formatBallot } from '../../../paxos/ballot';
import { formatValue } from '../../../paxos/ruleText';
import { getAdoptedBallot } from '../../explanation/valueRoute';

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

const wasPreempted = (run, loser, winner) =>
  run.messages.some(
    (one) =>
      one.category === 'reject' &&
      one.to === Number(loser) &&
      one.higherBallot.server === Number(winner) &&
      compareBallots(getMessageBallot(one.message), one.higherBallot) < 0,
  );

export const CONTEST_CLAIMS = [
  [
    /^(.+) won \w+ (\d+) at (\S+)$/,
    (run, value, slot, ballot) => isVote(run.slots[slot].chosen[0], value, ballot),
  ],
  [/^(.+) was chosen in \w+ (\d+)$/, (run, value, slot) => has(run.slots[slot].chosen, value)],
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
    /^S(\d)’s majority reported no vote, so it proposed (.+)$/,
    (run, server, value) => listOrigins(run, server, value).includes(null),
  ],
  [
    /^S(\d) had to adopt (.+) from (\S+)(?: instead of (.+))?$/,
    (run, server, value, origin, own) =>
      listOrigins(run, server, value).includes(origin) && (!own || hasOwnValue(run, server, own)),
  ],
  [
    /^(.+) at (\S+) beats (.+) at (\S+), so S(\d) (?:had to|must) propose \1$/,
    (run, value, origin, loser, lower, server) =>
      listOrigins(run, server, value).includes(origin) &&
      run.slots.some(({ ballots }) => {
        const high = ballots.find((vote) => isVote(vote, value, origin));
        const low = ballots.find((vote) => isVote(vote, loser, lower));
        return high && low && compareBallots(high.ballot, low.ballot) > 0;
      }),
  ],
  [
    /^S(\d) learned the decision before it could propose (.+)$/,
    (run, server, own) =>
      hasOwnValue(run, server, own) &&
      run.slots.some(
        ({ chosen, proposed }) =>
          chosen.length > 0 && !has(chosen, own) && proposed.map(formatValue).includes(own),
      ) &&
      run.trace.marks.some(
        (mark) =>
          mark.kind === 'decide' &&
          mark.server === Number(server) &&
          mark.eventIndex <= run.steps.length,
      ),
  ],
  [
    /^S(\d) and S(\d) preempted each other$/,
    (run, a, b) => wasPreempted(run, a, b) && wasPreempted(run, b, a),
  ],
  [
    /^S(\d) rejected S(\d)’s (?:prepare|late accept for (.+))$/,
    (run, acceptor, proposer, value) =>
      run.messages.some(
        (one) =>
          one.from === Number(proposer) &&
          one.to === Number(acceptor) &&
          (value ? has(one.values, value) : one.category === 'prepare') &&
          run.messages.some(
            ({ category, sentEventIndex }) =>
              category === 'reject' && sentEventIndex === one.endEventIndex,
          ),
      ),
  ],
];
