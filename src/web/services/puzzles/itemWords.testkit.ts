/*
 * Defines what the text of each checklist item in the bundled puzzles means. The conditions in the
 * puzzle files read the history variables. These predicates read only the messages and the servers'
 * own states, so they are an independent check.
 */

import { getServerState } from '#protocols/api/world';
import { describeMessage } from '#protocols/registry/presenters';
import { getFirstRetainedSlot, getKvState, getSlotState } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { lookUpKey, NO_OP } from '#protocols/shared/kv/index';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';

const SERVERS = [1, 2, 3];
/** The slots to inspect. No puzzle's run uses a later one. */
const SLOTS = [0, 1, 2, 3, 4, 5, 6, 7];

const getLabel = (value) => (value === NO_OP ? 'no-op' : getLogEntryLabel(value).text);

function observe(branch) {
  const votes = new Map();
  const decisions = new Set();
  for (let eventIndex = 1; eventIndex <= branch.length; eventIndex++) {
    const { world } = branch.snapshotAt(eventIndex);
    for (const server of SERVERS)
      for (const slot of SLOTS) {
        const { vote, decided } = getSlotState(getServerState(world, server), slot) ?? {};
        if (decided) decisions.add(`S${server} ${getLabel(decided)}`);
        if (!vote) continue;
        const cast = { slot, ballot: formatBallot(vote.ballot), value: getLabel(vote.value) };
        const key = JSON.stringify(cast);
        if (!votes.has(key)) votes.set(key, { ...cast, voters: new Set() });
        votes.get(key).voters.add(server);
      }
  }
  const { world } = branch.snapshot;
  return {
    choices: [...votes.values()].filter(({ voters }) => voters.size >= 2),
    decisions,
    messages: branch.trace.messages.map((one) => ({ ...one, ...describeMessage(one.message) })),
    getState: (server) => getServerState(world, server),
  };
}

const listChoices = ({ choices }, wanted) =>
  choices.filter((choice) => Object.entries(wanted).every(([key, one]) => choice[key] === one));

const isChosen = (wanted) => (run) => listChoices(run, wanted).length > 0;

const not = (predicate) => (run) => !predicate(run);

const proposes = (server, value, slot) => (run) =>
  run.messages.some(
    ({ category, from, values, slots }) =>
      category === 'accept' &&
      from === server &&
      values.some((one) => getLabel(one.value) === value) &&
      (slot === undefined || slots[0] === slot),
  );

const listRequests = ({ messages }) => messages.filter(({ category }) => category === 'request');

/**
 * Returns the reply that completed the client's call of this operation, or undefined if it has
 * none.
 */
function findAnswer(run, op, value) {
  const { id } =
    listRequests(run)
      .map(({ message }) => message.operation)
      .find((operation) => operation.op === op && (op === 'get' || operation.value === value)) ??
    {};
  return run.messages
    .filter(
      ({ message, fate }) => message.kind === 'reply' && message.id === id && fate === 'received',
    )
    .toSorted((a, b) => a.endEventIndex - b.endEventIndex)[0]?.message;
}

const MEANINGS = {
  'C1 sends its request twice': (run) => listRequests(run).length >= 2,
  'S1 starts over with ballot 2.S1': ({ messages }) =>
    messages.some(
      ({ category, ballot }) => category === 'prepare' && formatBallot(ballot) === '2.S1',
    ),
  'a=x is chosen in ballot 1.S1': isChosen({ value: 'a=x', ballot: '1.S1' }),
  'apple is not chosen in ballot 1.S1': not(isChosen({ value: 'apple', ballot: '1.S1' })),
  'S3 proposes apple': proposes(3, 'apple'),
  'apple is not chosen': not(isChosen({ value: 'apple' })),
  // These words belong to a puzzle's goal.
  'S3 sends accept for pear': proposes(3, 'pear'),
  'apple is chosen': isChosen({ value: 'apple' }),
  'pear is chosen': isChosen({ value: 'pear' }),
  'A no-op is chosen': isChosen({ value: 'no-op' }),
  'a+=x is chosen in two instances': (run) =>
    new Set(listChoices(run, { value: 'a+=x' }).map(({ slot }) => slot)).size >= 2,
  'S3’s store reads xxx': ({ getState }) =>
    lookUpKey(getKvState(getState(3)).database, 'a') === 'xxx',
  'a=x is answered': (run) => findAnswer(run, 'put', 'x') !== undefined,
  'The Get then finds nothing': (run) => {
    const answer = findAnswer(run, 'get');
    return answer !== undefined && !answer.result;
  },
  'S1 runs on with Min 0': ({ getState }) =>
    getState(1) !== null && getFirstRetainedSlot(getState(1)) === 0,
  'a=y is answered': (run) => findAnswer(run, 'put', 'y') !== undefined,
  'S2 proposes pear in slot 1': proposes(2, 'pear', 1),
  'S1 proposes apple there too': proposes(1, 'apple', 1),
  'S1 decides apple': ({ decisions }) => decisions.has('S1 apple'),
  'S3 proposes apple too': (run) => proposes(1, 'apple')(run) && proposes(3, 'apple')(run),
  'A no-op is chosen in slot 1': isChosen({ value: 'no-op', slot: 1 }),
  'pear is chosen in slot 2': isChosen({ value: 'pear', slot: 2 }),
};

/**
 * Returns, for each item in a puzzle's checklist, whether its text is true of the branch. The
 * branch must be positioned at its last event.
 */
export function judgeWords(branch) {
  const run = observe(branch);
  return branch.run.scenario.challenge.checklist.map(({ text }) => {
    if (!MEANINGS[text]) throw new Error(`Add the meaning of "${text}" to itemWords.testkit.ts.`);
    return MEANINGS[text](run);
  });
}
