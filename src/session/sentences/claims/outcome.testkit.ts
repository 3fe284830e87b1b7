import { range } from 'd3-array';
import { getSlotFacts } from '../../../check/recordFacts';
import { describeMessage } from '../../../cluster/presenters';
import { compareBallots, formatBallot } from '../../../paxos/ballot';
import { capitalize } from '../../../paxos/protocolLabels';
import { formatValue } from '../../../paxos/ruleText';
import { getLogProgress } from '../../snapshot/logMarkers';
import { getLeaders } from '../../snapshot/requestOutlook';
import { CONTEST_CLAIMS } from './contest.testkit';
import { LOST_SLOT_CLAIM, listSlots, SLOT_CLAIMS } from './slots.testkit';

// Each sentence of a resting caption, and what must be true of the run when it appears. The claims
// read the whole record of the run, and nothing of the explanation.

const toAddresses = (names) =>
  (names.match(/[SC]\d/g) ?? []).map((name) => Number(name[1]) + (name[0] === 'C' ? 100 : 0));
const toAddress = (name) => toAddresses(name)[0];

/** @param getUndisturbedAt when the last answer would have come without the clicks */
export function observeRun({ session: { record }, state }, getUndisturbedAt) {
  const { snapshot, eventIndex, trace } = state();
  const steps = range(1, eventIndex + 1).map((index) => ({
    index,
    event: record.eventAt(index),
    ...record.recordAt(index),
  }));
  const messages = trace.messages
    .filter(({ sentEventIndex }) => sentEventIndex <= eventIndex)
    .map((one) => ({ ...one, ...describeMessage(one.message) }));
  const slots = range(90).map((slot) => ({ slot, ...getSlotFacts(snapshot.facts, slot) }));
  const actions = steps.filter(
    ({ event }) => !['deliver', 'fire', 'call', 'wait', 'weather'].includes(event.type),
  );
  const lastCrash = actions.findLast(({ event }) => event.type === 'crash');
  return {
    ...snapshot,
    snapshot,
    record,
    trace,
    steps,
    messages,
    slots,
    actions,
    lastCrash,
    last: actions.at(-1),
    getUndisturbedAt,
  };
}

const isChosen = ({ facts }, value, slots) =>
  slots.some(({ slot }) =>
    getSlotFacts(facts, slot).chosen.some((one) => formatValue(one.value) === value),
  );
const hasDone = (run, type, server) =>
  run.actions.some(({ event }) => event.type === type && event.node === server);
const getDropped = (run) => run.messages.filter(({ fate }) => fate === 'dropped');
const isUp = (run, server) => run.world.nodes[server - 1].status === 'up';
const areSeparated = ({ world }, servers) =>
  world.cuts.some(({ from, to }) => servers.includes(from) && servers.includes(to));
const isMajority = (run, servers) => 2 * new Set(servers).size > run.world.nodes.length;
const fired = (run, server, pattern) =>
  run.steps
    .filter(({ node }) => node === server)
    .flatMap(({ explanations }) => explanations.filter(({ rule }) => pattern.test(rule)));
const sentBeforeCrash = (run, category) =>
  run.messages.some(
    (one) =>
      one.category === category &&
      one.from === run.lastCrash.event.node &&
      one.sentEventIndex < run.lastCrash.index &&
      one.endEventIndex > run.lastCrash.index,
  );
const wasServedOnce = (run, client, server) =>
  run.facts.calls.some(
    ({ clerk, tries, answeredBy }) => clerk === client && tries.length > 1 && answeredBy === server,
  ) && isEachAppliedOnce(run, server);
function isEachAppliedOnce(run, server) {
  const since =
    run.actions.findLast(({ event }) => event.type === 'restart' && event.node === server)?.index ??
    0;
  const applied = fired(
    { steps: run.steps.slice(since) },
    server,
    /^(replica|service)\.apply$/,
  ).map(({ because }) => because.operation);
  const operations = applied.filter((one) => one !== 'no-op');
  return new Set(operations).size === operations.length;
}
/** The proposer sent accepts for the value in the slot and ballot that a report was about. */
const hasProposed = (run, proposer, value, wasReported) =>
  run.messages.some(
    (accept) =>
      accept.category === 'accept' &&
      accept.from === proposer &&
      formatValue(accept.values[0].value) === value &&
      wasReported(accept, accept.values[0].slot),
  );
const getApplied = (run, server) => getLogProgress(run.snapshot, server).applied ?? -1;
const isLevel = (run, server) =>
  run.world.nodes.every(({ address }) => getApplied(run, address) <= getApplied(run, server));
const hasLearnedSince = (run, server, index) =>
  run.trace.notables.some(
    (notable) =>
      notable.kind === 'decide' && notable.server === server && notable.eventIndex > index,
  );

const getLastCall = (run, client) => run.facts.calls.findLast(({ clerk }) => clerk === client);

const SERVERS = '((?:S\\d(?:, | and )?)+)';
const VERB_TYPES = {
  held: 'hold',
  delayed: 'hold',
  released: 'release',
  crashed: 'crash',
  restarted: 'restart',
  paused: 'pause',
  resumed: 'resume',
  dropped: 'drop',
  cut: 'cut',
  partitioned: 'partition',
  healed: 'heal',
};

/** The type of event that heals a link is not that which heals the network. */
const getType = (verb, clause) =>
  verb === 'healed' && /link/.test(clause) ? 'mend' : VERB_TYPES[verb];

/** The releases of the messages that were held before. */
const listEndsOfDelays = ({ actions }) =>
  actions.filter(
    ({ event }) =>
      event.type === 'release' &&
      actions.some((one) => one.event.type === 'hold' && one.event.wire === event.wire),
  );

/** Whether the sentence's actions are the run's last ones, in their order and with their servers. */
function keepsOrder(sentence, run) {
  const told = sentence.split(/, and |, (?=[SC]\d[’ ]\S+ (?!and)|\d|the )/).flatMap((clause) => {
    const verbs =
      clause.match(new RegExp(`\\b(${Object.keys(VERB_TYPES).join('|')})\\b`, 'g')) ?? [];
    return verbs.map((verb) => ({ type: getType(verb, clause), names: toAddresses(clause) }));
  });
  // A delay is told once, where it began.
  const isReleaseImplied = /delayed/.test(sentence) && !/released/.test(sentence);
  const implied = isReleaseImplied ? listEndsOfDelays(run) : [];
  const actions = run.actions.filter((one) => !implied.includes(one));
  let end = actions.length;
  return told.toReversed().every(({ type, names }) => {
    const before = end;
    const matches = (event) =>
      event?.type === type && (!('node' in event) || names.includes(event.node));
    while (matches(actions[end - 1]?.event)) end--;
    return end < before;
  });
}

/** Whether a request that the first client sent now would be answered within 30 seconds. */
function wouldAnswer({ record, snapshot, world, facts }) {
  const { run } = record.getCurrentRun();
  const call = {
    op: 'get',
    key: 'a',
    value: '',
    servers: world.nodes.map(({ address }) => address),
  };
  let event = { type: 'call', node: 101, request: { type: 'call', call }, at: world.now };
  let now = snapshot;
  for (let count = 0; event && count < 6000 && event.at < world.now + 30e6; count++) {
    now = run.step(now, event, []).state;
    if (now.facts.calls[facts.calls.length].returnedAt !== null) return true;
    event = run.next(now);
  }
  return false;
}

const hasCutAt = (run, server) =>
  run.actions.some(
    ({ event }) =>
      event.type === 'partition' || [event.link?.from, event.link?.to].includes(server),
  );
const isAbsent = (run, server) =>
  !isUp(run, server) ||
  run.world.nodes[server - 1].deaf ||
  run.world.cuts.some(({ from, to }) => [from, to].includes(server));
const areAbsent = (run, names) => toAddresses(names).every((one) => isAbsent(run, one));
const hasHighestMin = (run, name, min) =>
  [getMin(run), getLogProgress(run.snapshot, toAddress(name)).firstKept].every(
    (one) => one === Number(min),
  );

const getMin = ({ snapshot }) =>
  Math.max(
    ...snapshot.world.nodes.map(({ address }) => getLogProgress(snapshot, address).firstKept),
  );
const isRepaired = (run, names) =>
  ['restart', 'resume', 'heal', 'mend'].includes(run.last.event.type) &&
  toAddresses(names).every(
    (one) => isUp(run, one) && isAbsent(run.record.snapshotAt(run.last.index - 1), one),
  );

/** The clauses of the first sentence. */
const ACTIONS = [
  [
    /^(The leader )?(S\d) crashed(?: (after|before) (.+) was chosen)?$/,
    (run, role, name, when, value) => {
      const before = run.record.snapshotAt(run.lastCrash.index - 1);
      return (
        run.lastCrash.event.node === toAddress(name) &&
        Boolean(role) === getLeaders(before.world).includes(toAddress(name)) &&
        (!when ||
          (isChosen(run, value, run.slots) &&
            isChosen(before, value, run.slots) === (when === 'after')))
      );
    },
  ],
  [
    new RegExp(`${SERVERS} (?:is|are) (down|paused)`),
    (run, names, word) =>
      toAddresses(names).every(
        (one) => run.world.nodes[one - 1].status === (word === 'down' ? 'crashed' : word),
      ),
  ],
  [
    new RegExp(`${SERVERS} (crashed|restarted)(?:(?:, | and )(crashed|restarted))?`),
    (run, names, ...verbs) =>
      toAddresses(names).every((one) =>
        verbs.every((verb) => !verb || hasDone(run, VERB_TYPES[verb], one)),
      ),
  ],
  [
    /([SC]\d)’s “?([a-z -]+?)(?:” message)?(?: to (S\d))? was dropped/,
    (run, from, name, to) =>
      getDropped(run).some(
        (one) =>
          one.from === toAddress(from) && one.name === name && (!to || one.to === toAddress(to)),
      ),
  ],
  [/\b(\d+) [^,]*?s were dropped/, (run, count) => getDropped(run).length >= Number(count)],
  [
    /[Tt]he network is partitioned|links? (?:from .*|between .*)?(?:is|are) cut/,
    (run) => run.world.cuts.length > 0,
  ],
  [
    /[Tt]he network was (partition|heal)ed(?:(?:, | and )was (partition|heal)ed)?/,
    (run, ...types) =>
      types.every((type) => !type || run.actions.some(({ event }) => event.type === type)),
  ],
  [
    /[Tt]he link from (S\d) to (S\d) was (cut|healed)/,
    (run, from, to, verb) =>
      run.actions.some(
        ({ event }) =>
          event.type === getType(verb, 'link') &&
          event.link.from === toAddress(from) &&
          event.link.to === toAddress(to),
      ),
  ],
  [
    /(\d+) links were (cut|healed)/,
    (run, count, verb) =>
      run.actions.filter(({ event }) => event.type === getType(verb, 'link')).length >=
      Number(count),
  ],
  [
    new RegExp(`${SERVERS} (?:(?:was|were) (paused)|(resumed))`),
    (run, names, ...verbs) =>
      toAddresses(names).every((one) => hasDone(run, VERB_TYPES[verbs.find(Boolean)], one)),
  ],
  [
    /(?:was|were) (held|released)/,
    (run, verb) => run.actions.some(({ event }) => event.type === VERB_TYPES[verb]),
  ],
  [
    /(?:(\d+) [^,]*?s were|was) delayed/,
    (run, count = 1) => listEndsOfDelays(run).length >= Number(count),
  ],
  [
    /There were several faults( and repairs)?/,
    (run, repairs) =>
      run.actions.length > 3 &&
      (!repairs ||
        run.actions.some(({ event }) => /restart|resume|heal|mend|hear|release/.test(event.type))),
  ],
];

const isIn = (message, slot) => slot === undefined || message.slots[0] === Number(slot);

/** Checks what this node did when it received the message that was released last. */
function checkRelease(run, name, slot, check) {
  const message = run.messages.find(({ id }) => id === run.last.event.wire);
  if (run.last.event.type !== 'release' || message.to !== toAddress(name) || !isIn(message, slot))
    return false;
  const at = message.endEventIndex;
  const sent = run.messages
    .filter(({ sentEventIndex }) => sentEventIndex === at)
    .map(({ category }) => category);
  const hasDecided = run.trace.notables.some(
    ({ kind, eventIndex }) => kind === 'decide' && eventIndex === at,
  );
  return check({ ...message, sent, hasDecided });
}

const REPLIES = { 'still promised': 'promise', 'still accepted': 'accepted', rejected: 'reject' };

const CONSEQUENCES = [
  [
    /^(S\d) answered with the decision(?: in \w+ (\d+))?$/,
    (run, name, slot) => checkRelease(run, name, slot, ({ sent }) => sent.includes('decided')),
  ],
  [
    /^(S\d) (still promised|still accepted|rejected) (\S+)(?: in \w+ (\d+))?$/,
    (run, name, verb, ballot, slot) =>
      checkRelease(
        run,
        name,
        slot,
        (one) => formatBallot(one.ballot) === ballot && one.sent.includes(REPLIES[verb]),
      ),
  ],
  [
    /^(S\d) learned the decision(?: in \w+ (\d+))?$/,
    (run, name, slot) => checkRelease(run, name, slot, ({ hasDecided }) => hasDecided),
  ],
  [
    /^([SC]\d) no longer needed the late message(?: in \w+ (\d+))?$/,
    (run, name, slot) =>
      checkRelease(
        run,
        name,
        slot,
        ({ sent, hasDecided }) => !hasDecided && sent.every((one) => one === 'ack'),
      ),
  ],
  [
    /^(S\d) did not apply (.+) again$/,
    (run, name, value) =>
      isEachAppliedOnce(run, toAddress(name)) &&
      fired(run, toAddress(name), /\.apply$/).some(
        ({ because }) => formatValue(because.operation) === value,
      ),
  ],
  [/^(C\d) retried$/, (run, name) => getLastCall(run, toAddress(name)).tries.length > 1],
  [
    /^(S\d)’s promise reported (.+), so (S\d) had to propose it(?: again)?$/,
    (run, from, value, to) =>
      hasProposed(run, toAddress(to), value, (accept, slot) =>
        run.messages.some(
          (one) =>
            one.from === toAddress(from) &&
            one.fate === 'received' &&
            one.endEventIndex <= accept.sentEventIndex &&
            formatBallot(one.ballot) === formatBallot(accept.ballot) &&
            one.reports.some((vote) => vote.slot === slot && formatValue(vote.value) === value),
        ),
      ),
  ],
  [
    /^(S\d) had itself accepted (.+), so it had to propose it(?: again)?$/,
    (run, name, value) =>
      hasProposed(run, toAddress(name), value, (accept, slot) =>
        run.slots[slot].ballots.some(
          (vote) =>
            compareBallots(vote.ballot, accept.ballot) < 0 &&
            vote.acceptors.includes(accept.from) &&
            formatValue(vote.value) === value,
        ),
      ),
  ],
  [
    /^(S\d) (?:took over|won a new election)$/,
    (run, name) =>
      getLeaders(run.world).includes(toAddress(name)) &&
      run.trace.notables.some(
        ({ kind, server, eventIndex }) =>
          kind === 'lead' && server === toAddress(name) && eventIndex > run.actions[0].index,
      ),
  ],
  [
    /^(C\d) retried and was served once, by (S\d)$/,
    (run, client, server) => wasServedOnce(run, toAddress(client), toAddress(server)),
  ],
  [
    /^(C\d) retried, and (S\d) answered without applying (.+) again$/,
    (run, client, server, value) =>
      wasServedOnce(run, toAddress(client), toAddress(server)) &&
      fired(run, toAddress(server), /duplicate/).some(
        ({ because }) => formatValue(because.operation) === value,
      ),
  ],
  [
    /^(S\d) sent its accept again$/,
    (run, name) =>
      run.messages.some(
        ({ from, category, routine }) =>
          from === toAddress(name) && category === 'accept' && routine === 'retry',
      ),
  ],
  [
    /^(S\d) tried again with ballot (\S+)$/,
    (run, name, ballot) =>
      fired(run, toAddress(name), /^proposer\.(retry|start)$/)
        .slice(1)
        .some(({ because }) => formatBallot(because.ballot) === ballot),
  ],
  [
    /^(S\d) saw a higher ballot and stepped down$/,
    (run, name) =>
      !getLeaders(run.world).includes(toAddress(name)) &&
      run.trace.notables.some(
        ({ kind, server }) => kind === 'stepDown' && server === toAddress(name),
      ),
  ],
  [
    new RegExp(`^${SERVERS} learned the decision later(?:, from (S\\d))?$`),
    (run, names, from) =>
      toAddresses(names).every((server) =>
        getDropped(run).some(
          ({ to, endEventIndex }) =>
            to === server &&
            run.trace.notables.some(
              (notable) =>
                notable.kind === 'decide' &&
                notable.server === server &&
                notable.eventIndex > endEventIndex &&
                (!from || run.steps[notable.eventIndex - 1].ended?.wire.from === toAddress(from)),
            ),
        ),
      ),
  ],
  [
    new RegExp(`^${SERVERS} (caught|began to catch) up on the missed decisions$`),
    (run, names, verb) =>
      toAddresses(names).every(
        (one) =>
          hasLearnedSince(run, one, run.actions[0].index) &&
          (verb !== 'caught' || isLevel(run, one)),
      ),
  ],
  [/^Its reply was already on its way$/, (run) => sentBeforeCrash(run, 'reply')],
  [/^Its decision was already on its way$/, (run) => sentBeforeCrash(run, 'decided')],
  [
    /^Its vote still counted$/,
    (run) =>
      run.slots.some(({ chosen }) => chosen[0]?.acceptors.includes(run.lastCrash.event.node)),
  ],
  [
    new RegExp(`^(?:(S\\d)’s vote|The votes of ${SERVERS}) still counted$`),
    (run, name, names) =>
      run.slots.some(({ chosen }) =>
        toAddresses(name ?? names).every(
          (one) => chosen[0]?.acceptors.includes(one) && !isUp(run, one),
        ),
      ),
  ],
  [
    /^Another copy of (.+) reached the leader (S\d)$/,
    (run, value, name) =>
      run.messages.some(
        ({ category, to, fate }) =>
          category === 'request' && to === toAddress(name) && fate === 'received',
      ) &&
      run.slots.some(
        ({ chosen: [one] }) =>
          one?.ballot.server === toAddress(name) && formatValue(one.value) === value,
      ),
  ],
  [
    /^(S\d) replied too$/,
    (run, name) => run.facts.calls.some(({ answeredBy }) => answeredBy === toAddress(name)),
  ],
  [
    /^A majority had already accepted (.+)$/,
    (run, value) => isChosen(run.record.snapshotAt(run.last.index), value, run.slots),
  ],
  [
    new RegExp(`^${SERVERS} were (?:still )?a majority(?: in \\w+ (\\d+))?$`),
    (run, names, slot) =>
      !(run.last.event.type === 'partition' && areSeparated(run, toAddresses(names))) &&
      ['promise', 'accepted'].some((kind) => hasMajorityReplied(run, names, kind, slot)),
  ],
  [
    new RegExp(`^One majority \\(${SERVERS}\\) promised and another \\(${SERVERS}\\) accepted$`),
    (run, promisers, voters) =>
      promisers !== voters &&
      hasMajorityReplied(run, promisers, 'promise') &&
      hasMajorityReplied(run, voters, 'accepted'),
  ],
  [
    new RegExp(`^${SERVERS} can still reach a majority(, which is enough to go on)?$`),
    (run, names, promise) =>
      (!promise || wouldAnswer(run)) &&
      isMajority(run, toAddresses(names)) &&
      toAddresses(names).every((one) => isUp(run, one)),
  ],
  [
    /^Every server can reach a majority$/,
    (run) => run.world.nodes.every(({ address }) => isUp(run, address)),
  ],
  [
    /^There is no majority because [^,]+$/,
    (run) =>
      !isMajority(
        run,
        range(1, run.world.nodes.length + 1).filter((one) => isUp(run, one)),
      ),
  ],
  [
    /^No request would be answered(?:: (S\d) can send its prepares, but cannot hear a majority)?$/,
    (run, name) =>
      !wouldAnswer(run) && (!name || run.world.cuts.some(({ to }) => to === toAddress(name))),
  ],
  [
    new RegExp(`^(S\\d)’s Min stays at (\\d+) without a new Done from ${SERVERS}$`),
    (run, holder, min, names) => hasHighestMin(run, holder, min) && areAbsent(run, names),
  ],
  [new RegExp(`^${SERVERS} (?:is|are) holding up garbage collection$`), areAbsent],
  [
    new RegExp(
      `^(?:(S\\d)’s Min has moved to (\\d+)|Garbage collection goes on), now that ${SERVERS} (?:is|are) back$`,
    ),
    (run, holder, to, names) => {
      const before = getMin({ snapshot: run.record.snapshotAt(run.last.index - 1) });
      return (
        isRepaired(run, names) && before < getMin(run) && (!to || hasHighestMin(run, holder, to))
      );
    },
  ],
  [
    new RegExp(`^${SERVERS} (?:is|are) still trying$`),
    (run, names) =>
      toAddresses(names).every(
        (server) =>
          isUp(run, server) &&
          !getLeaders(run.world).includes(server) &&
          run.messages.some(({ from, category }) => from === server && category === 'prepare'),
      ),
  ],
  [
    /^No server can reach a majority: [^:]+ (?:down|partitioned|cut|blocked)$/,
    (run) => run.world.cuts.length > 0,
  ],
  [/^(S\d) has no decision to catch up on$/, (run, name) => isLevel(run, toAddress(name))],
  [
    /^(S\d) is still behind the others$/,
    (run, name) =>
      !isLevel(run, toAddress(name)) ||
      run.slots.some(
        ({ learned }) =>
          learned.length > 0 && learned.every(({ server }) => server !== toAddress(name)),
      ),
  ],
  [
    /^((?:C\d(?:, | and )?)+) (got (?:its answer|their answers)|(?:is|are) still waiting)$/,
    (run, names, state) =>
      toAddresses(names).every(
        (client) => (getLastCall(run, client).returnedAt !== null) === state.startsWith('got'),
      ),
  ],
  [
    /^(C\d)’s Get (?:returned (.+)|found nothing)$/,
    (run, name, value = null) => {
      const { op, returnedAt, result } = getLastCall(run, toAddress(name));
      return (
        op === 'get' &&
        returnedAt !== null &&
        (result === null ? null : formatValue(result)) === value
      );
    },
  ],
  [
    /^(S\d) ignored the late promises? for (\S+)(?: in \w+ (\d+))?$/,
    (run, name, ballot, slot) => {
      const ofBallot = run.messages.filter(
        (one) => formatBallot(one.ballot) === ballot && isIn(one, slot),
      );
      return ofBallot.some(
        ({ category, to, fate, endEventIndex }) =>
          category === 'promise' &&
          to === toAddress(name) &&
          fate === 'received' &&
          run.actions.some(
            ({ event, index }) => event.type === 'release' && index < endEventIndex,
          ) &&
          run.steps[endEventIndex - 1].posted.length === 0,
      );
    },
  ],
  [
    new RegExp(
      `^${SERVERS} rejected the late accepts? for (\\S+)(?: in \\w+ (\\d+))?(, which was already garbage-collected)?$`,
    ),
    (run, names, ballot, slot, isForgotten) =>
      toAddresses(names).every((server) =>
        run.messages.some(
          (one) =>
            one.category === 'accept' &&
            one.to === server &&
            (!isForgotten || getLogProgress(run.snapshot, server).firstKept > Number(slot)) &&
            isIn(one, slot) &&
            formatBallot(one.ballot) === ballot &&
            run.actions.some(({ event }) => event.type === 'release' && event.wire === one.id) &&
            run.messages.some(
              ({ category, sentEventIndex }) =>
                category === 'reject' && sentEventIndex === one.endEventIndex,
            ),
        ),
      ),
  ],
  [
    /^(S\d) was behind, so it first tried (.+) in instances? (.+) and learned (?:its value|their values)$/,
    (run, name, value, slots) =>
      listSlots(slots).every(
        (slot) =>
          run.slots[slot].learned.findIndex(({ server }) => server === toAddress(name)) > 0 &&
          formatValue(run.slots[slot].learned[0].value) !== value &&
          fired(run, toAddress(name), /^proposer\.start$/).some(
            ({ because }) => because.seq === slot && formatValue(because.own) === value,
          ),
      ),
  ],
];

const CAUSE = new RegExp(`^${SERVERS} could not (?:reach a majority|be reached), so `);
const NO_DELAY = ', so the answer was not delayed';

const CLAIMS = [...CONSEQUENCES, ...CONTEST_CLAIMS, ...SLOT_CLAIMS, LOST_SLOT_CLAIM];

/** The words with which a clause begins, unless it begins with a name or a value. */
const OPENING =
  /^(one majority|its|the|there|a|another|no|no-ops|every|garbage|instances?|slots?) /;
const restoreCapital = (clause) => (OPENING.test(clause) ? capitalize(clause) : clause);

/** What lies between two commas in a clause about actions: a server of a list, or something with a fault's verb. */
const ACTION_PIECE = new RegExp(
  `^S\\d$|\\b(${Object.keys(VERB_TYPES).join('|')}|down|several faults)\\b`,
);

const holds =
  (sentence, run) =>
  ([pattern, check]) =>
    check(run, ...pattern.exec(sentence).slice(1));

const listClaims = (clause) =>
  CLAIMS.filter(([pattern]) => pattern.test(clause.replace(CAUSE, '').replace(NO_DELAY, '')));

function isTrueConsequence(whole, run) {
  const [cause, names = ''] = CAUSE.exec(whole) ?? [''];
  // A server also fails to reach a majority if the others are down.
  const hasOutage = run.actions.some(({ event }) => ['crash', 'pause'].includes(event.type));
  if (!toAddresses(names).every((one) => hasOutage || hasCutAt(run, one))) return false;
  const sentence = whole.slice(cause.length).replace(NO_DELAY, '');
  if (!listClaims(whole).some(holds(sentence, run))) return false;
  const answeredAt = Math.max(...run.facts.calls.map(({ returnedAt }) => returnedAt));
  return !whole.endsWith(NO_DELAY) || answeredAt === run.getUndisturbedAt();
}

/**
 * Commas stand both between and within clauses, so this takes out the longest true consequences.
 * Returns the stretches that are left.
 */
function removeTrueConsequences(text, run) {
  const pieces = text.split(/(, (?:and |but )?)/);
  const join = (start, end) => restoreCapital(pieces.slice(start, end + 1).join(''));
  const left = [];
  for (let start = 0; start < pieces.length; start += 2) {
    const end = range(start, pieces.length, 2).findLast((last) =>
      isTrueConsequence(join(start, last), run),
    );
    if (end !== undefined) start = end;
    else if (left.at(-1)?.end === start - 2) left.at(-1).end = start;
    else left.push({ start, end: start });
  }
  return left.map(({ start, end }) => join(start, end));
}

const isAboutActions = (text) =>
  ACTIONS.some(([pattern]) => pattern.test(text)) &&
  text
    .split(/, (?:and |but )?/)
    .every((piece) => ACTION_PIECE.test(piece) && listClaims(restoreCapital(piece)).length === 0);

/** The clauses of a resting caption that are false, or that no claim covers. A third sentence is a fault too. */
export function findFalseSentences(caption, run) {
  const sentences = caption.split('. ');
  const lacksCapital = sentences.some((one) => OPENING.test(one));
  if (sentences.length > 2 || lacksCapital) return [caption];
  const left = caption
    .slice(0, -1)
    .split(/[.;] /)
    .flatMap((text) => removeTrueConsequences(text, run));
  // Consequences may stand between the actions, which must still be complete and in order.
  const actions = left.filter(isAboutActions).join(', and ');
  const clauses = ACTIONS.filter(([pattern]) => pattern.test(actions));
  const isInOrder = / (is|are) |several faults/.test(actions) || keepsOrder(actions, run);
  return [
    ...(clauses.every(holds(actions, run)) && isInOrder ? [] : [actions]),
    ...left.filter((text) => !isAboutActions(text)),
  ];
}

/** Whether these servers are a majority, and have all sent this reply in a ballot that was chosen. */
function hasMajorityReplied(run, names, kind, slot = undefined) {
  const servers = toAddresses(names);
  const hasAnswered = (server, ballot, category) =>
    server === ballot.server ||
    run.messages.some(
      (one) =>
        one.from === server &&
        one.category === category &&
        one.fate === 'received' &&
        (!slot || !one.slots || one.slots[0] === Number(slot)) &&
        formatBallot(one.ballot) === formatBallot(ballot),
    );
  const ballots = run.slots.flatMap(({ chosen }) => chosen.map(({ ballot }) => ballot));
  return (
    isMajority(run, servers) &&
    ballots.some((ballot) => servers.every((one) => hasAnswered(one, ballot, kind)))
  );
}
