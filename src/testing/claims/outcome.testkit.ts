import { range, sort } from 'd3-array';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { getLogCell } from '#engine/snapshot/logCells';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getServerView } from '#engine/snapshot/serverView';
import { binarySearchFirst } from '#lib/binarySearch';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { encodeOperation } from '#protocols/shared/kv/index';
import { decodeReconfiguration } from '#protocols/shared/reconfiguration';
import { formatValue } from '#protocols/shared/ruleText';
import { beats, CONTEST_CLAIMS, wasNotReported } from './contest.testkit.ts';
import { COPY_CLAIMS } from './copies.testkit.ts';
import { LIBRARY_CLAIMS } from './library.testkit.ts';
import { getMembers, isMajority } from './members.testkit.ts';
import { LOST_SLOT_CLAIM, listSlots } from './slots.testkit.ts';
import { SPEED_CLAIMS } from './speed.testkit.ts';
import { TIMER_CLAIMS } from './timers.testkit.ts';
import { checkClaims } from './verdicts.testkit.ts';

// The sentences that a caption may show once the run has become idle, each with a check of what
// must then be true. The checks read the run's whole record, and nothing of the narration's own
// explanation or its index of lagging servers. Events that a sentence names in the past tense must
// have happened in the order in which it names them.

const toAddresses = (names) =>
  (names.match(/[SC]\d/g) ?? []).map((name) => Number(name[1]) + (name[0] === 'C' ? 100 : 0));
const toAddress = (name) => toAddresses(name)[0];

export function observeRun({ session: { record }, state }) {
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
    ({ event }) => !['deliver', 'fire', 'call', 'wait', 'weather', 'timeouts'].includes(event.type),
  );
  return {
    ...snapshot,
    snapshot,
    record,
    trace,
    steps,
    messages,
    slots,
    actions,
    last: actions.at(-1),
  };
}

const isUp = (run, server) => run.world.nodes[server - 1].status === 'up';
const fired = (run, server, pattern) =>
  run.steps
    .filter(({ node }) => node === server)
    .flatMap(({ explanations }) => explanations.filter(({ rule }) => pattern.test(rule)));
const getLastCall = (run, client) => run.facts.calls.findLast(({ clerk }) => clerk === client);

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

/** Counts how often a server becomes leader in the next 6000 events, if the user does nothing. */
function countFutureElections({ record, snapshot }, server) {
  const { run } = record.getCurrentRun();
  let count = 0;
  let now = snapshot;
  for (const _ of range(6000)) {
    const didLead = getLeaders(now.world).includes(server);
    now = run.step(now, run.nextUnscripted(now), []).state;
    if (!didLead && getLeaders(now.world).includes(server)) count++;
  }
  return count;
}

const isAbsent = (run, server) =>
  !isUp(run, server) ||
  run.world.nodes[server - 1].deaf ||
  run.world.cuts.some(({ from, to }) => [from, to].includes(server));
const areAbsent = (run, names) => toAddresses(names).every((one) => isAbsent(run, one));
const isIn = (message, slot) => slot === undefined || message.slots[0] === Number(slot);

/**
 * Whether the user's last action released a held message to this node, and the node's reaction to
 * that message passes `check`.
 */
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

const REPLIES = { 'still promised': 'promise', 'still voted in': 'accepted', rejected: 'reject' };

const getMin = (run, server) => getLogProgress(run.snapshot, server).firstKept;
const listServers = ({ world }) => world.nodes.map(({ address }) => address);
const leads = (run, name) => getLeaders(run.world).includes(toAddress(name));
const is = (entry, value) => entry !== undefined && formatValue(entry.value) === value;
const holds = (run, slot, value) => is(run.slots[slot].learned[0], value);
/**
 * Whether the slot's decided value was already accepted in the run's initial state, in which no
 * server had decided the slot.
 */
function keepsFirstVote(run, slot) {
  const first = run.record.snapshotAt(0);
  const cells = first.world.nodes.map(({ address }) => getLogCell(first, address, slot));
  return (
    cells.every(({ state }) => state !== 'decided') &&
    cells.some(
      ({ state, value }) => state === 'accepted' && value === run.slots[slot].learned[0]?.value,
    )
  );
}
const forAll = (names, check) => toAddresses(names).every(check);
const lacks = (run, server, slot) =>
  run.slots[slot].learned.length > 0 &&
  !['decided', 'forgotten'].includes(getLogCell(run.snapshot, server, slot).state);
const lacksAny = (run, server) => run.slots.some(({ slot }) => lacks(run, server, slot));

function reachesMajority(run, server) {
  const { cuts, nodes } = run.world;
  const isCut = (other) =>
    cuts.some(({ from, to }) => String(sort([from, to])) === String(sort([server, other])));
  const isReached = (other) =>
    other === server || (isUp(run, other) && !isCut(other) && !nodes[other - 1].deaf);
  return isUp(run, server) && isMajority(run, listServers(run).filter(isReached));
}
const hasMajority = (run) => listServers(run).some((server) => reachesMajority(run, server));

// The following helpers return the indexes of the events at which something happened.

/**
 * Whether things happened in the given order. Each list holds the indexes of the events at which
 * one thing happened, and it must be possible to pick one from each list without going back in
 * time.
 */
function inOrder(...lists) {
  let latest = 0;
  for (const list of lists) latest = Math.min(...list.filter((at) => at >= latest));
  return Number.isFinite(latest);
}

/**
 * Returns a list with the index of the first event after which a slot's history variables satisfy
 * `isReached`, or an empty list if they never do.
 * @param isReached a condition that stays true once it has become true
 */
function reached(run, slot, isReached) {
  if (!isReached(run.slots[slot])) return [];
  const getFacts = (at) => getSlotFacts(run.record.snapshotAt(at).facts, Number(slot));
  return [binarySearchFirst(run.steps.length, (at) => isReached(getFacts(at)))];
}
const listCandidates = (run, slot) => (slot === undefined ? run.slots : [run.slots[slot]]);
const chosen = (run, value, slot, isMeant = () => true) =>
  listCandidates(run, slot).flatMap((one) =>
    reached(run, one.slot, (facts) =>
      facts.chosen.some((choice) => is(choice, value) && isMeant(choice)),
    ),
  );
const isInBallot =
  (name) =>
  ({ ballot }) =>
    formatBallot(ballot) === name;
const decided = (run, value, slot) =>
  listCandidates(run, slot).flatMap((one) =>
    reached(run, one.slot, ({ learned }) => is(learned[0], value)),
  );
const noted = (run, kind, name) =>
  run.trace.notables
    .filter(
      (one) =>
        one.kind === kind && one.server === toAddress(name) && one.eventIndex <= run.steps.length,
    )
    .map(({ eventIndex }) => eventIndex);
const listSent = (run, name, category) =>
  run.messages.filter((one) => one.from === toAddress(name) && one.category === category);
const sent = (run, name, category, isMeant = () => true) =>
  listSent(run, name, category)
    .filter(isMeant)
    .map(({ sentEventIndex }) => sentEventIndex);
const arrived = (messages) =>
  messages.filter(({ fate }) => fate === 'received').map(({ endEventIndex }) => endEventIndex);
const isRetry = ({ routine }) => routine === 'retry';
const listReleased = (run, category, ballot, slot) =>
  run.messages.filter(
    (one) =>
      one.category === category &&
      formatBallot(one.ballot) === ballot &&
      isIn(one, slot) &&
      run.actions.some(({ event }) => event.type === 'release' && event.wire === one.id),
  );

function answered(run, server, client) {
  const { id, answeredBy } = getLastCall(run, toAddress(client));
  const isAnswer = ({ to, message }) => to === toAddress(client) && message.id === id;
  return answeredBy === toAddress(server) ? sent(run, server, 'reply', isAnswer) : [];
}

const retried = (run, client) =>
  sent(
    run,
    client,
    'request',
    (one) => isRetry(one) && one.message.operation.id === getLastCall(run, one.from).id,
  );

/**
 * Returns the indexes of the events in which a proposer sent an accept for an adopted value. The
 * promise of `source` must have reported that value or, without a `source`, the proposer must have
 * voted for it earlier.
 */
function adopted(run, name, value, slot, source) {
  const wasReported = (accept) =>
    source
      ? listSent(run, source, 'promise').some(
          (one) =>
            inOrder(arrived([one]), [accept.sentEventIndex]) &&
            compareBallots(one.ballot, accept.ballot) === 0 &&
            one.reports.some((vote) => vote.slot === accept.slots[0] && is(vote, value)),
        )
      : run.slots[accept.slots[0]].ballots.some(
          (vote) =>
            compareBallots(vote.ballot, accept.ballot) < 0 &&
            vote.acceptors.includes(accept.from) &&
            is(vote, value),
        );
  return sent(
    run,
    name,
    'accept',
    (one) => is(one.values[0], value) && isIn(one, slot) && wasReported(one),
  );
}

const hasFreedSlots = (run, value, name, names, slots) =>
  inOrder(chosen(run, value)) &&
  !listSlots(slots).some((slot) => toAddresses(name).some((one) => lacks(run, one, slot))) &&
  (names ? toAddresses(names) : listServers(run)).every(
    (one) => getMin(run, one) > listSlots(slots).at(-1),
  );

/**
 * Returns a list with the index of the first event that decided a no-op in one of these slots. The
 * list is empty unless every slot holds a no-op and has a later decided slot.
 */
function filled(run, names) {
  const isFilled = (slot) =>
    holds(run, slot, 'no-op') &&
    run.slots.slice(slot + 1).some(({ learned }) => learned.length > 0);
  const slots = listSlots(names);
  return slots.every(isFilled)
    ? [Math.min(...slots.flatMap((slot) => decided(run, 'no-op', slot)))]
    : [];
}

/** The message on whose arrival the server decided the slot, if there was one. */
function findDecidingMessage(run, server, slot) {
  const [at] = reached(run, slot, ({ learned }) => learned.some((one) => one.server === server));
  return run.messages.find(({ id }) => id === run.steps[at - 1]?.ended?.wire.id);
}

/** Whether the server decided the slot by counting votes, and not by receiving the decision. */
const ranOwnRound = (run, name, slot) =>
  findDecidingMessage(run, toAddress(name), slot)?.category === 'accepted';

const wasToldBy = (run, name, slot, teller) =>
  findDecidingMessage(run, toAddress(name), slot)?.from === toAddress(teller) &&
  !ranOwnRound(run, name, slot);

const wasReportedBy = (run, name, slot, reporter) =>
  ranOwnRound(run, name, slot) &&
  listSent(run, reporter, 'promise').some(
    ({ to, reports }) => to === toAddress(name) && reports.some((vote) => vote.slot === slot),
  );

/**
 * Returns a list with the index of the event by which the server had learned all these slots. The
 * index is Infinity if it lacks one of them, or if it was the first to know one and no disk was
 * lost.
 * @param isFromPromise true if `source` must have reported a vote in each slot, and false if it
 *   must have sent the decision
 */
function caughtUp(run, name, slots, source, isFromPromise) {
  const server = toAddress(name);
  const hasLostDisk = run.actions.some(({ event }) => event.storage === 'lost');
  const cameFrom = isFromPromise ? wasReportedBy : wasToldBy;
  const learnings = slots.map((slot) => {
    const [at] = reached(run, slot, ({ learned }) => learned.some((one) => one.server === server));
    const isLate = () =>
      run.slots[slot].learned[0].server !== server &&
      (!source || cameFrom(run, name, slot, source));
    return at !== undefined && !lacks(run, server, slot) && (hasLostDisk || isLate())
      ? at
      : Infinity;
  });
  return [Math.max(...learnings)];
}

/**
 * Whether an operation with this text was applied, and none was applied in two slots. Slots are
 * counted rather than applications, because a server that restarts applies the same slots again.
 */
function wasAppliedOnce(run, value, servers = listServers(run)) {
  const applied = servers
    .flatMap((server) => fired(run, server, /\.apply$/))
    .map(({ because }) => because)
    .filter(({ operation }) => formatValue(operation) === value);
  const count = (getKey) => new Set(applied.map(getKey)).size;
  return (
    applied.length > 0 &&
    count(({ operation }) => operation) === count(({ seq, slot }) => seq ?? slot)
  );
}

const wasProposed = (run, slot, value) =>
  run.slots[slot].proposed.map(formatValue).includes(value) ||
  run.messages.some(
    ({ message }) =>
      message.kind === 'propose' && message.slot === Number(slot) && is(message, value),
  );

const hasWanted = (run, name, value) =>
  fired(run, toAddress(name), /^proposer\.start/).some(
    ({ because }) => formatValue(because.own) === value,
  );

const hasBeaten = (run, winner, slot, loser) =>
  winner !== loser &&
  listCandidates(run, slot).some(
    (one) => is(one.chosen[0], winner) && wasProposed(run, one.slot, loser),
  );

const isVotedBy =
  (names) =>
  ({ acceptors }) =>
    String(sort(acceptors)) === String(toAddresses(names));
const isPromisedBy =
  (run, names) =>
  ({ ballot }) =>
    isMajority(
      run,
      toAddresses(names),
      run.slots.find(({ chosen }) => chosen.some((one) => one.ballot === ballot))?.slot,
    ) &&
    forAll(
      names,
      (one) =>
        one === ballot.server ||
        inOrder(
          arrived(listSent(run, `S${one}`, 'promise').filter(isInBallot(formatBallot(ballot)))),
        ),
    );

/**
 * The regular expression for each upper-case placeholder, such as NODE, in the caption wordings
 * below.
 */
const PLACEHOLDERS = {
  NODES: '((?:[SC]\\d(?:, | and )?)+)',
  NODE: '([SC]\\d)',
  VALUE: '(?:(?:a|the) (?=no-op)|“(?=get )|(?!no-op))(“use [^”]+”|(?<=“)get [^”]+|[^\\s,:’“]+)”?',
  SLOTS: '(?:instance|slot)s? (\\d+(?:(?:, | and | to )\\d+)*)',
  ' WHERE': '(?: in (?:instance|slot) (\\d+))?',
  BALLOT: '(\\d+(?:\\.S\\d)?)',
  SOURCE: '(?:(S\\d)’s promise|its own vote)',
  ELECTED: '(?:took over as leader|won a new election|was elected leader)',
  FILLED: '(?:a no-op filled the hole|no-ops filled the holes) in',
  WAITING:
    '(?:: (?:it waits|they wait) (?:to hear from a leader|for a decision or a new (?:request|proposal)))?',
  HAS: '(?:has|have)',
  IS: '(?:is|are)',
};

const SLOT_CLAIMS = {
  'NODE (?:wanted VALUE, but )?had to adopt VALUE WHERE from SOURCE(?:: (?:the |“)?\\3”? at BALLOT beats VALUE at BALLOT)?':
    (run, name, wanted, value, slot, source, origin, loser, lower) =>
      inOrder(adopted(run, name, value, slot, source)) &&
      (!wanted || hasWanted(run, name, wanted)) &&
      (!loser || beats(run, value, origin, loser, lower)),
  'NODE ELECTED, and had to adopt VALUE WHERE from SOURCE': (run, name, ...vote) =>
    inOrder(noted(run, 'lead', name), adopted(run, name, ...vote)),
  '(the new leader )?NODE adopted VALUE in SLOTS from SOURCE, and FILLED SLOTS': (
    run,
    role,
    name,
    value,
    slot,
    source,
    holes,
  ) =>
    inOrder(
      role ? noted(run, 'lead', name) : [0],
      adopted(run, name, value, slot, source),
      filled(run, holes),
    ),
  'NODE ELECTED, and FILLED SLOTS': (run, name, holes) =>
    inOrder(noted(run, 'lead', name), filled(run, holes)),
  'FILLED SLOTS': (run, holes) => inOrder(filled(run, holes)),
  'FILLED SLOTS, so VALUE could be applied'(run, holes, value) {
    const last = listSlots(holes).at(-1);
    const isApplied = listServers(run).some(
      (one) => getLogProgress(run.snapshot, one).applied > last,
    );
    return (
      isApplied &&
      inOrder(filled(run, holes)) &&
      inOrder(chosen(run, value, last + 1), chosen(run, 'no-op', last))
    );
  },
  'VALUE lost SLOTS to VALUE, and was decided in SLOTS instead': (run, value, lost, winner, slot) =>
    wasProposed(run, lost, value) && inOrder(decided(run, winner, lost), decided(run, value, slot)),
  'VALUE is in SLOTS, but was applied only once': (run, value, slots) =>
    listSlots(slots).length > 1 &&
    listSlots(slots).every((slot) => is(run.slots[slot].chosen[0], value)) &&
    wasAppliedOnce(run, value),
  'VALUE is decided in SLOTS, but SLOTS IS still (?:a hole|holes)': (run, value, slot, holes) =>
    holds(run, slot, value) &&
    listSlots(holes).every(
      (hole) =>
        run.slots[hole].learned.length === 0 &&
        run.slots.slice(hole).some(({ learned }) => learned.length > 0),
    ),
  'SLOTS IS still (?:a hole|holes)': (run, holes) =>
    listSlots(holes).every(
      (hole) =>
        run.slots[hole].learned.length === 0 &&
        run.slots.slice(hole).some(({ learned }) => learned.length > 0),
    ),
  'VALUE was chosen first, in SLOTS, but could not be applied before VALUE in SLOTS': (
    run,
    early,
    above,
    late,
    below,
  ) =>
    Number(below) < Number(above) && inOrder(chosen(run, early, above), chosen(run, late, below)),
  'VALUE was decided first, in SLOTS, but could not be applied before VALUE in SLOTS': (
    run,
    early,
    above,
    late,
    below,
  ) =>
    Number(below) < Number(above) && inOrder(decided(run, early, above), decided(run, late, below)),
  'VALUE is chosen WHERE, but no server knows it': (run, value, slot) =>
    inOrder(chosen(run, value, slot)) && !inOrder(decided(run, value, slot)),
  'the reconfiguration is decided in SLOTS, so from SLOTS on, NODES (?:is the acceptor|are the acceptors)(?:, and NODES may lead)?':
    (run, slot, since, acceptors, leaders) => {
      const members = decodeReconfiguration(run.slots[slot].learned[0].value);
      const { window } = run.record.getCurrentRun().run.scenario.cluster;
      return (
        Number(since) === Number(slot) + window &&
        String(members.acceptors) === String(toAddresses(acceptors)) &&
        (!leaders || String(members.leaders) === String(toAddresses(leaders)))
      );
    },
  'VALUE was accepted at the start, and is now decided in SLOTS': (run, value, slot) =>
    holds(run, Number(slot), value) && keepsFirstVote(run, Number(slot)),
  'SLOTS are now decided, each with a value that was accepted at the start': (run, slots) =>
    listSlots(slots).every((slot) => keepsFirstVote(run, slot)),
  'NODE was elected leader, and found no slot to finish': (run, name) =>
    inOrder(noted(run, 'lead', name)) &&
    run.messages.every(({ category }) => category !== 'accept'),
  'SLOTS hold (.+), in that order': (run, slots, values) =>
    listSlots(slots).every((slot, i) =>
      holds(run, slot, values.split(/, | and /)[i].replace(/^a (?=no-op)|^“(get .+)”$/, '$1')),
    ),
  'a majority accepted VALUE, but never in the same ballot, and VALUE was chosen instead': (
    run,
    loser,
    winner,
  ) =>
    run.slots.some(({ slot, ballots }) => {
      const voters = ballots.filter((one) => is(one, loser)).map(({ acceptors }) => acceptors);
      return (
        hasBeaten(run, winner, slot, loser) &&
        isMajority(run, voters.flat()) &&
        !voters.some((one) => isMajority(run, one))
      );
    }),
  'VALUE was chosen WHERE instead of VALUE': hasBeaten,
  'NODE wanted VALUE, but learned from NODE that VALUE was chosen WHERE': (
    run,
    name,
    loser,
    teller,
    winner,
    slot,
  ) =>
    hasWanted(run, name, loser) &&
    listCandidates(run, slot).some(
      (one) => hasBeaten(run, winner, one.slot, loser) && wasToldBy(run, name, one.slot, teller),
    ),
  'VALUE was chosen WHERE instead of (\\d+) other values': (run, value, slot, count) =>
    listCandidates(run, slot).some(
      ({ chosen: [choice], proposed }) =>
        is(choice, value) &&
        new Set(proposed.filter((one) => ![choice.value, 'no-op'].includes(one))).size ===
          Number(count),
    ),
  'VALUE was chosen WHERE, because (?:the |“)?\\1”? at BALLOT beats VALUE at BALLOT': (
    run,
    value,
    slot,
    origin,
    loser,
    lower,
  ) => hasBeaten(run, value, slot, loser) && beats(run, value, origin, loser, lower),
  'VALUE was chosen WHERE, because NODE’s majority reported no vote for VALUE': (
    run,
    value,
    slot,
    name,
    loser,
  ) => hasBeaten(run, value, slot, loser) && wasNotReported(run, loser, toAddress(name)),
  'VALUE was chosen WHERE, because ballot BALLOT preempted BALLOT before any server accepted VALUE':
    (run, value, slot, higher, lower, loser) =>
      listCandidates(run, slot).some(
        (one) =>
          hasBeaten(run, value, one.slot, loser) &&
          !one.ballots.some((votes) => is(votes, loser) && votes.acceptors.length > 0),
      ) &&
      inOrder(
        chosen(
          run,
          value,
          slot,
          (one) =>
            isInBallot(higher)(one) &&
            compareBallots(one.ballot, run.messages.find(isInBallot(lower)).ballot) > 0,
        ),
      ),
  'VALUE was chosen WHERE, because NODE could not reach a majority with VALUE': (
    run,
    value,
    slot,
    name,
    loser,
  ) =>
    hasBeaten(run, value, slot, loser) &&
    decided(run, value, slot).some(
      (at) => !reachesMajority({ ...run, ...run.record.snapshotAt(at) }, toAddress(name)),
    ),
};

const LATE_MESSAGE_CLAIMS = {
  'NODES rejected the late accept of VALUE at BALLOT WHERE(?:, having promised BALLOT( before its crash)?|(, which was already (?:forgotten|cleared)))?':
    (run, names, value, ballot, slot, higher, hasCrashed, isForgotten) =>
      forAll(names, (server) =>
        listReleased(run, 'accept', ballot, slot).some(
          ({ to, values, slots: [seq], endEventIndex }) => {
            if (
              to !== server ||
              !is(values[0], value) ||
              !sent(run, `S${to}`, 'reject').includes(endEventIndex)
            )
              return false;
            const hadPromised = (at) =>
              at <= endEventIndex &&
              formatBallot(getServerView(run.record.snapshotAt(at - 1), to, seq).promised) ===
                higher;
            if (higher)
              return (hasCrashed ? noted(run, 'crash', `S${to}`) : [endEventIndex]).some(
                hadPromised,
              );
            return !isForgotten || getMin(run, to) > seq;
          },
        ),
      ),
  'NODE had begun a higher ballot, so it ignored the late promises? for BALLOT WHERE': (
    run,
    name,
    ballot,
    slot,
  ) =>
    listReleased(run, 'promise', ballot, slot).some(
      (late) =>
        inOrder(
          sent(run, name, 'prepare', (one) => compareBallots(one.ballot, late.ballot) > 0),
          arrived([late]),
        ) && run.steps[late.endEventIndex - 1].posted.length === 0,
    ),
  'NODE answered with the decision WHERE': (run, name, slot) =>
    checkRelease(run, name, slot, (one) => one.sent.includes('decided')),
  'NODE (still promised|still voted in|rejected) ballot BALLOT WHERE': (
    run,
    name,
    verb,
    ballot,
    slot,
  ) =>
    checkRelease(
      run,
      name,
      slot,
      (one) => isInBallot(ballot)(one) && one.sent.includes(REPLIES[verb]),
    ),
  'NODE learned the decision WHERE': (run, name, slot) =>
    checkRelease(run, name, slot, ({ hasDecided }) => hasDecided),
  'NODE no longer needed the late message WHERE': (run, name, slot) =>
    checkRelease(
      run,
      name,
      slot,
      (one) => !one.hasDecided && one.sent.every((kind) => kind === 'ack'),
    ),
  'NODE recognized the late request as a duplicate, and did not apply VALUE again': (
    run,
    name,
    value,
  ) =>
    checkRelease(run, name, undefined, ({ category }) => category === 'request') &&
    wasAppliedOnce(run, value, toAddresses(name)),
};

const isSecondLeader = (run, name, isCutOff) =>
  reachesMajority(run, toAddress(name)) === !isCutOff &&
  leads(run, name) &&
  getLeaders(run.world).length > 1;

/**
 * Whether the server was already leading at the latest request, fault or repair. Otherwise a
 * caption must not say that it "still" leads.
 */
function wasElectedBeforeLatestAction(run, name) {
  const action = run.steps.findLast(
    ({ event }) => !['deliver', 'fire', 'wait'].includes(event.type),
  );
  return (
    noted(run, 'lead', name).some((at) => at < action.index) &&
    leads(run.record.snapshotAt(action.index), name)
  );
}

const RECOVERY_CLAIMS = {
  'NODE ELECTED': (run, name) => inOrder([run.actions[0].index], noted(run, 'lead', name)),
  'NODE ELECTED, and got VALUE chosen': (run, name, value) =>
    inOrder(
      [run.actions[0].index],
      noted(run, 'lead', name),
      chosen(run, value, undefined, ({ ballot }) => ballot.server === toAddress(name)),
    ),
  'NODE timed out while cut off, and its higher ballot deposed NODE': (run, name, former) =>
    leads(run, name) &&
    !leads(run, former) &&
    inOrder(noted(run, 'elect', name), noted(run, 'stepDown', former)) &&
    run.trace.messages.some(
      ({ from, fate, message }) =>
        from === toAddress(name) && fate === 'cut' && message.kind === 'p1a',
    ),
  'NODE has started (?:an election|a round in SLOTS), but cannot (?:reach|hear from) a majority': (
    run,
    name,
    slot,
  ) =>
    isUp(run, toAddress(name)) &&
    !reachesMajority(run, toAddress(name)) &&
    inOrder(
      [run.actions[0].index],
      sent(run, name, 'prepare', (one) => (slot ? isIn(one, slot) : one.coversAllSlots)),
    ),
  'NODE leads now': (run, name) => leads(run, name) && reachesMajority(run, toAddress(name)),
  'since then, NODE has taken over': (run, name) =>
    leads(run, name) &&
    reachesMajority(run, toAddress(name)) &&
    listServers(run).some(
      (one) =>
        one !== toAddress(name) &&
        inOrder([run.actions[0].index], noted(run, 'lead', `S${one}`), noted(run, 'lead', name)),
    ),
  'NODES (?:is|are) trying to get elected, but too few promises have arrived': (run, names) =>
    forAll(names, (one) => /electing|scouting/.test(run.world.nodes[one - 1].state.leader.value)),
  'NODES( cannot hear each other, so they)? keep taking the lead in turn': (run, names, areApart) =>
    forAll(names, (one) => countFutureElections(run, one) > 2) &&
    (!areApart ||
      forAll(names, (a) =>
        forAll(
          names,
          (b) => a === b || run.world.cuts.some(({ from, to }) => from === a && to === b),
        ),
      )),
  'NODE is back, but with an empty disk': (run, name) =>
    run.last.event.type === 'restart' &&
    run.last.event.node === toAddress(name) &&
    (run.last.event.storage === 'lost' ||
      run.record.snapshotAt(run.last.index - 1).world.nodes[toAddress(name) - 1].disk === null),
  'NODE leads now, but NODE also considers itself the leader': (run, name, rival) =>
    leads(run, name) &&
    reachesMajority(run, toAddress(name)) &&
    leads(run, rival) &&
    name !== rival,
  'NODE still believes that it leads(, but cannot (?:reach|hear from) a majority)?': (
    run,
    name,
    limit,
  ) => isSecondLeader(run, name, limit) && wasElectedBeforeLatestAction(run, name),
  'NODE won the latest election(?:, but NODE still believes that it leads)?': (run, name, rival) =>
    leads(run, name) &&
    listServers(run).every((one) =>
      noted(run, 'lead', `S${one}`).every((at) => at <= noted(run, 'lead', name).at(-1)),
    ) &&
    (!rival || leads(run, rival)),
  'NODE (?:also )?won an election, and believes that it leads(, but cannot (?:reach|hear from) a majority)?':
    (run, name, limit) =>
      isSecondLeader(run, name, limit) &&
      inOrder([run.actions[0]?.index ?? 0], noted(run, 'lead', name)),
  'NODE saw a higher ballot, and stepped down': (run, name) =>
    !leads(run, name) && inOrder(noted(run, 'lead', name), noted(run, 'stepDown', name)),
  'NODE saw a higher ballot, stepped down, and caught up on SLOTS': (run, name, slots) =>
    !leads(run, name) &&
    inOrder(
      noted(run, 'lead', name),
      noted(run, 'stepDown', name),
      caughtUp(run, name, listSlots(slots)),
    ),
  'NODE caught up on SLOTS(?: from NODE|( in (?:a round|rounds) of its own)(?:, from NODE’s promises?,)?)? before it answered NODE':
    (run, name, slots, teller, rounds, reporter, client) =>
      inOrder(
        caughtUp(run, name, listSlots(slots), teller ?? reporter, rounds),
        answered(run, name, client),
      ) &&
      (!rounds || listSlots(slots).every((slot) => ranOwnRound(run, name, slot))),
  'NODE has decided SLOTS, but has not yet applied all that it missed': (run, name, slots) =>
    inOrder(caughtUp(run, name, listSlots(slots))) &&
    (getLogProgress(run.snapshot, toAddresses(name)[0]).applied ?? -1) < listSlots(slots).at(-1),
  'NODES HAS caught up on SLOTS': (run, names, slots) =>
    forAll(names, (one) => inOrder(caughtUp(run, `S${one}`, listSlots(slots)))),
  'NODE has caught up on SLOTS: it learned (?:the values|VALUE) from NODE': (
    run,
    name,
    slots,
    value,
    teller,
  ) =>
    inOrder(caughtUp(run, name, listSlots(slots), teller)) && (!value || holds(run, slots, value)),
  'NODE has caught up on SLOTS: it ran (?:a round|rounds) of its own(?:, and adopted VALUE from NODE’s promise)?':
    (run, name, slots, value, reporter) =>
      inOrder(caughtUp(run, name, listSlots(slots), reporter, true)) &&
      listSlots(slots).every((slot) => ranOwnRound(run, name, slot)) &&
      (!value || inOrder(adopted(run, name, value, slots, reporter))),
  'NODE caught up on SLOTS: it proposed no-ops, but (?:NODE’s|the) promises brought the chosen values':
    (run, name, slots, teller) =>
      inOrder(caughtUp(run, name, listSlots(slots), teller, true)) &&
      listSlots(slots).every(
        (slot) => wasProposed(run, slot, 'no-op') && !holds(run, slot, 'no-op'),
      ),
  'VALUE was chosen, and now that NODES HAS caught up, (?:all servers|NODES) HAS (?:forgotten|cleared) SLOTS':
    (run, value, name, names, slots) =>
      hasFreedSlots(run, value, name, names, slots) &&
      (names ? toAddresses(names) : listServers(run)).every(
        (one) => getLogCell(run.snapshot, one, listSlots(slots).at(-1)).state === 'forgotten',
      ),
  'VALUE was chosen, and now that NODES HAS caught up, (?:all servers|NODES) HAS cleared the votes in SLOTS':
    hasFreedSlots,
  'NODES have caught up on the \\w+ that they missed': (run, names) =>
    forAll(names, (one) =>
      run.slots.every(
        ({ slot, chosen: [choice] }) => !lacks(run, one, slot) || choice.at > run.last?.event.at,
      ),
    ),
  'VALUE was chosen without NODES, which caught up afterwards': (run, value, names) =>
    run.slots.some(
      ({ slot, chosen: [choice] }) =>
        is(choice, value) &&
        forAll(
          names,
          (one) =>
            !choice.acceptors.includes(one) &&
            inOrder(chosen(run, value, slot), caughtUp(run, `S${one}`, [slot])),
        ),
    ),
  'NODES HAS not yet learned the values? of SLOTSWAITING': (run, names, slots) =>
    forAll(names, (one) => listSlots(slots).every((slot) => lacks(run, one, slot))),
  'NODES are still behind the othersWAITING': (run, names) =>
    forAll(names, (one) => lacksAny(run, one)),
  'a majority still got VALUE chosen, but SLOTS cannot be (?:forgotten|cleared) without NODES': (
    run,
    value,
    slots,
    names,
  ) =>
    inOrder(chosen(run, value)) &&
    areAbsent(run, names) &&
    listServers(run).every((one) => getMin(run, one) <= listSlots(slots)[0]),
  'NODES HAS (?:forgotten|cleared) (?:everything|the votes) up to SLOTS': (run, names, slot) =>
    forAll(names, (one) => getMin(run, one) - 1 === Number(slot)),
};

const wasServedOnce = (run, client, server, value) =>
  inOrder(retried(run, client), answered(run, server, client)) &&
  wasAppliedOnce(run, value, toAddresses(server));

function hasReturned(run, client, value = 'nothing') {
  const { op, returnedAt, result } = getLastCall(run, toAddress(client));
  return op === 'get' && returnedAt !== null && formatValue(result) === value;
}

const ANSWER_CLAIMS = {
  'NODE retried, and NODE answered': (run, client, server) =>
    inOrder(retried(run, client), answered(run, server, client)),
  'NODE retried, and NODE applied VALUE once': wasServedOnce,
  'followers do not propose, so NODE retried, and the leader NODE applied VALUE once': (
    run,
    client,
    server,
    value,
  ) =>
    wasServedOnce(run, client, server, value) &&
    inOrder(
      run.trace.notables
        .filter(({ kind }) => kind === 'droppedRequest')
        .map(({ eventIndex }) => eventIndex),
      retried(run, client),
    ),
  'NODE retried, and NODE answered from its duplicate table, so VALUE was applied only once': (
    run,
    client,
    server,
    value,
  ) =>
    wasServedOnce(run, client, server, value) &&
    fired(run, toAddress(server), /duplicate/).some(
      ({ because }) => formatValue(because.operation) === value,
    ),
  'NODE’s Get (?:returned (.+)|found nothing)': hasReturned,
  'NODE’s Get, earlier in the log, (?:returned (.+)|found nothing)'(run, name, value) {
    const get = encodeOperation(getLastCall(run, toAddress(name)));
    const slot = run.slots.findIndex(({ chosen: [choice] }) => choice?.value === get);
    const hasLater = run.slots.slice(slot + 1).some((one) => one.chosen.length > 0);
    return hasReturned(run, name, value) && slot >= 0 && hasLater;
  },
  'NODE’s Get was chosen earlier, and (?:returned (.+)|found nothing)'(run, name, value) {
    const get = encodeOperation(getLastCall(run, toAddress(name)));
    const wasChosenInTime = (at) => hasMajority({ ...run, ...run.record.snapshotAt(at) });
    return hasReturned(run, name, value) && chosen(run, formatValue(get)).some(wasChosenInTime);
  },
  'NODE answered NODE’s Get, which (?:returned (.+)|found nothing)': (run, server, client, value) =>
    inOrder(answered(run, server, client)) && hasReturned(run, client, value),
  'NODES IS still waiting': (run, names) =>
    forAll(names, (client) => getLastCall(run, client).returnedAt === null),
  'NODE answered NODE’s request VALUE': (run, server, client, value) =>
    inOrder(answered(run, server, client)) &&
    formatValue(encodeOperation(getLastCall(run, toAddress(client)))) === value,
  'VALUE is not chosen WHERE so far(?:, and its proposer NODE is down)?': (
    run,
    value,
    slot,
    name,
  ) => !inOrder(chosen(run, value, slot)) && (!name || !isUp(run, toAddress(name))),
  'VALUE is chosen WHERE,? in (?:ballot|both ballots,) BALLOT(?: and BALLOT)?': (
    run,
    value,
    slot,
    first,
    second = first,
  ) => inOrder(...[first, second].map((ballot) => chosen(run, value, slot, isInBallot(ballot)))),
};

/**
 * Whether a message of phase 1 or 2 was lost, or is in flight to a server that is down. A message
 * that was only delayed does not count.
 */
const hasLostPhaseMessage = (run) =>
  run.messages.some(({ category, fate, to, endEventIndex }) => {
    const isInFlight = fate === 'underWay' || endEventIndex > run.steps.length;
    return (
      /prepare|promise|accept/.test(category) && (isInFlight ? !isUp(run, to) : fate !== 'received')
    );
  });

const isMajoritySize = (run, size) =>
  Number(size) === Math.floor(getMembers(run).acceptors.length / 2) + 1;

const FAULT_CLAIMS = {
  ...COPY_CLAIMS,
  'NODE got VALUE chosen (with|without waiting for) the delayed (prepare|promise|accept|vote)'(
    run,
    name,
    value,
    how,
    noun,
  ) {
    const delayed = run.messages.filter(
      ({ id, category }) =>
        category === noun.replace('vote', 'accepted') &&
        run.actions.some(({ event }) => event.wire === id && event.type !== 'drop'),
    );
    return (
      delayed.length > 0 &&
      inOrder(how === 'with' ? arrived(delayed) : sent(run, name, 'accept'), decided(run, value))
    );
  },
  'once a majority was back, ballot BALLOT got VALUE chosen': (run, ballot, value) =>
    inOrder(
      run.actions
        .map(({ index }) => index)
        .filter(
          (at) =>
            !hasMajority({ ...run, ...run.record.snapshotAt(at - 1) }) &&
            hasMajority({ ...run, ...run.record.snapshotAt(at) }),
        ),
      chosen(run, value, undefined, isInBallot(ballot)),
    ),
  'NODE sent its accept again, and got VALUE chosen': (run, name, value) =>
    inOrder(
      sent(run, name, 'accept', (one) => isRetry(one) && is(one.values[0], value)),
      decided(run, value),
    ),
  'NODE tried again with ballot BALLOT, and got VALUE chosen': (run, name, ballot, value) =>
    inOrder(
      sent(run, name, 'prepare', (one) => !isInBallot(ballot)(one)),
      sent(run, name, 'prepare', isInBallot(ballot)),
      decided(run, value),
    ),
  'the lost “?(.+?)(?:” message)? does no harm as long as the next one arrives'(run, name) {
    const lost = run.messages[run.last.event.wire - 1];
    const isHeartbeat = lost.name === name && /heartbeat/.test(lost.category);
    return isHeartbeat && lost.fate === 'dropped' && getLeaders(run.world).length < 2;
  },
  'NODE’s reply was already on its way, so NODE got its answer': (run, server, client) =>
    inOrder(
      answered(run, server, client),
      noted(run, 'crash', server),
      arrived(listSent(run, server, 'reply')),
    ),
  'NODE accepted VALUE before it crashed, so its vote still counts': (run, name, value) =>
    run.slots.some(({ slot, chosen: [choice] }) => {
      const isItsVote = (vote) => is(vote, value) && vote.acceptors.includes(toAddress(name));
      return (
        isItsVote(choice) &&
        inOrder(
          reached(run, slot, ({ ballots }) => ballots.some(isItsVote)),
          noted(run, 'crash', name),
        )
      );
    }),
  'another copy of VALUE reached the leader NODE, which got it chosen': (run, value, name) =>
    inOrder(
      noted(run, 'lead', name),
      arrived(
        run.messages.filter(({ category, to }) => category === 'request' && to === toAddress(name)),
      ),
      chosen(run, value, undefined, ({ ballot }) => ballot.server === toAddress(name)),
    ),
  'NODE replied too, so NODE got its answer': (run, server, client) =>
    inOrder(answered(run, server, client)) &&
    run.messages.some(({ to, fate }) => to === toAddress(client) && fate === 'dropped'),
  'a majority had already accepted VALUE in one ballot, so it stays chosen': (run, value) =>
    inOrder(chosen(run, value), [run.last.index]),
  'the votes of NODES were still a majority, so VALUE was chosen WHERE': (
    run,
    names,
    value,
    slot,
  ) => inOrder(chosen(run, value, slot, isVotedBy(names))) && hasLostPhaseMessage(run),
  'the promises of NODES were still a majority, so phase 2 went ahead, and VALUE was chosen WHERE':
    (run, names, value, slot) =>
      inOrder(chosen(run, value, slot, isPromisedBy(run, names))) && hasLostPhaseMessage(run),
  'one majority \\(NODES\\) promised and another \\(NODES\\) accepted, so VALUE was chosen WHERE': (
    run,
    promisers,
    voters,
    value,
    slot,
  ) =>
    promisers !== voters &&
    inOrder(
      chosen(
        run,
        value,
        slot,
        (one) => isPromisedBy(run, promisers)(one) && isVotedBy(voters)(one),
      ),
    ),
  'no server can reach a majority: .+': (run) => !hasMajority(run),
  '(each|the largest) side has (\\d) of \\d (?:servers|acceptors), and a majority is (\\d)'(
    run,
    which,
    count,
    size,
  ) {
    const isCut = (a, b) => run.world.cuts.some(({ from, to }) => from === a && to === b);
    const sides = listServers(run).map(
      (a) => getMembers(run).acceptors.filter((b) => !isCut(a, b)).length,
    );
    return (
      !hasMajority(run) &&
      isMajoritySize(run, size) &&
      Math.max(...sides) === Number(count) &&
      (which === 'Each') === (new Set(sides).size === 1)
    );
  },
  'every server that can lead is down': (run) =>
    !getMembers(run).leaders.some((one) => isUp(run, one)),
  'no majority: all (?:servers|acceptors) are .+': (run) =>
    !getMembers(run).acceptors.some((one) => isUp(run, one)),
  'no majority: only (\\d) of \\d (?:servers|acceptors) IS up, and (\\d) are needed': (
    run,
    count,
    size,
  ) =>
    !hasMajority(run) &&
    isMajoritySize(run, size) &&
    getMembers(run).acceptors.filter((one) => isUp(run, one)).length === Number(count),
  'no request would be answered(?:: NODE can send its prepares, but cannot hear a majority)?': (
    run,
    name,
  ) => !wouldAnswer(run) && (!name || !reachesMajority(run, toAddress(name))),
  'NODE cannot hear from a majority, but its heartbeats still arrive, so nobody starts an election':
    (run, name) =>
      leads(run, name) &&
      !reachesMajority(run, toAddress(name)) &&
      listServers(run).every((one) => countFutureElections(run, one) === 0),
  'NODE is back, and has no decision to catch up on': (run, name) =>
    isUp(run, toAddress(name)) && !lacksAny(run, toAddress(name)),
  'every server can reach a majority': (run) =>
    listServers(run).every((one) => reachesMajority(run, one)),
  'NODES can still reach a majority': (run, names) =>
    forAll(names, (one) => reachesMajority(run, one)),
};

const PLACEHOLDER = new RegExp(Object.keys(PLACEHOLDERS).join('|'), 'g');
const toPattern = (wording) =>
  new RegExp(`^${wording.replace(PLACEHOLDER, (name) => PLACEHOLDERS[name])}$`, 'i');

const CLAIMS = [
  ...[
    SLOT_CLAIMS,
    LATE_MESSAGE_CLAIMS,
    RECOVERY_CLAIMS,
    ANSWER_CLAIMS,
    FAULT_CLAIMS,
    TIMER_CLAIMS,
    SPEED_CLAIMS,
  ]
    .flatMap(Object.entries)
    .map(([wording, check]) => [toPattern(wording), check]),
  ...CONTEST_CLAIMS,
  ...LIBRARY_CLAIMS,
  LOST_SLOT_CLAIM,
];

/**
 * Matches a sentence that wrongly begins with a lower-case word. Only a value may begin a sentence
 * without a capital.
 */
const LACKS_CAPITAL =
  /^(one|once|the|a|another|no|now|no-ops|nothing|every|followers|instances?|slots?) /;

/**
 * Checks a caption that is shown once the run has become idle. Returns an error message for each
 * sentence that is false or that has no check.
 */
export function findFalseSentences(caption, run) {
  const sentences = caption.slice(0, -1).split('. ');
  if (sentences.length > 2) return [`“${caption}” has more than two sentences.`];
  if (sentences[0] === sentences[1]) return [`“${caption}” repeats itself.`];
  return sentences.flatMap((sentence) =>
    LACKS_CAPITAL.test(sentence)
      ? `“${sentence}” lacks its capital.`
      : checkClaims(sentence, CLAIMS, run, 'outcome.testkit.ts'),
  );
}
