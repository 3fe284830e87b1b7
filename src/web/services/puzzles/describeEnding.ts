import type { Branch } from '#engine/history/branch';
import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import { type ChosenValue, getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatServers } from '#protocols/shared/ruleText';
import type { Vote } from '#protocols/shared/vote';
import { type Address, formatAddress } from '#simulator/address';

/**
 * The size of the exhaustive search that found no solution to the puzzle *Break Paxos*: the maximum
 * number of dropped messages, and the number of runs tried. Tests check these numbers.
 */
export const SEARCH = { maxDrops: 4, runCount: 2442 };

/**
 * The explanation of why a run of the puzzle *Break Paxos* chose only one value, despite the
 * player's faults.
 */
export interface Ending {
  readonly text: PhraseOrString;
  /**
   * A server that belongs both to the majority that chose the value and to the majority that
   * promised a later ballot. It is null unless that later ballot adopted a value that was already
   * chosen.
   */
  readonly sharedServer: Address | null;
}

type FinishedRun = Pick<Branch, 'snapshot' | 'trace' | 'eventAt'>;

/** The proposer whose own value was not chosen, and that value. */
interface Loser {
  readonly server: Address;
  readonly value: string;
}

/**
 * Explains why a run of the puzzle *Break Paxos* chose only one of its two proposed values. Returns
 * null if the run has not got far enough to tell.
 */
export function describeEnding(run: FinishedRun): Ending | null {
  const { snapshot, trace } = run;
  const { chosen, asked, learned } = getSlotFacts(snapshot.facts, 0);
  const [choice] = chosen;
  const loser = choice && findLoser(run, choice);
  if (!choice || !loser) return null;
  const name = formatAddress(loser.server);
  const won = phrase`${formatServers(choice.acceptors.toSorted())} accepted ${choice.value}, so it was chosen.`;
  const ownBallots = asked.filter(({ ballot }) => ballot.server === loser.server);
  const adoptions = ownBallots.filter(({ value }) => value === choice.value);
  const laterAdoption = adoptions.find(({ ballot }) => compareBallots(ballot, choice.ballot) > 0);
  const overlap = laterAdoption && findOverlap(trace, choice, laterAdoption);
  if (overlap) {
    const { promisers, sharedServer } = overlap;
    const shared = formatAddress(sharedServer);
    const text = phrase`${won} ${name} then got promises from ${formatServers(promisers)}. Two majorities always overlap: **${shared} is in both**, and its vote made ${name} adopt ${choice.value}.`;
    return { text, sharedServer };
  }
  const endWith = (reason: PhraseOrString): Ending => ({
    text: phrase`${won} ${reason}`,
    sharedServer: null,
  });
  if (ownBallots.length > adoptions.length)
    return endWith(`${name} asked for votes for ${loser.value}, but never got a majority.`);
  if (adoptions.length > 0)
    return endWith(
      `${name} had heard of a vote for ${choice.value}, and so gave up ${loser.value}.`,
    );
  const hasLearned = learned.some(({ server }) => server === loser.server);
  return hasLearned
    ? endWith(`${name} learned that before it could ask for votes for ${loser.value}.`)
    : null;
}

function findLoser({ trace, eventAt }: FinishedRun, choice: ChosenValue): Loser | undefined {
  const request = trace.requests.find(({ value }) => value !== choice.value);
  const event = request && eventAt(request.eventIndex);
  return request && event?.type === 'call'
    ? { server: event.node, value: request.value }
    : undefined;
}

/**
 * Returns the servers that promised a later ballot, and one of them that had also voted for the
 * chosen value. Returns null unless that ballot's accepts were sent after the value was chosen.
 */
function findOverlap({ messages }: RunTrace, choice: ChosenValue, { ballot }: Vote) {
  const isOfBallot = (kind: string) => (one: TracedMessage) =>
    one.message.kind === kind && isSameBallot(describeMessage(one.message).ballot, ballot);
  const accept = messages.find(isOfBallot('accept'));
  if (!accept || accept.sentAt <= choice.at) return null;
  const promises = messages
    .filter(isOfBallot('promise'))
    .filter(
      ({ fate, endEventIndex }) =>
        fate === 'received' && (endEventIndex ?? Infinity) <= accept.sentEventIndex,
    );
  const others = promises.map(({ from }) => from);
  // A proposer's promise to itself is no message.
  const promisers = [...others, ballot.server];
  const sharedServer = promisers.find((server) => choice.acceptors.includes(server));
  return sharedServer === undefined ? null : { promisers: promisers.toSorted(), sharedServer };
}
