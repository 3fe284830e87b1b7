import { isDeepStrictEqual } from 'node:util';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { isLeading } from '#protocols/registry/serverQueries';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { encodeOperation } from '#protocols/shared/kv/index';
import { formatValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { findFalseLastingClauses } from './busy.testkit.ts';
import { CONTEST_CLAIMS, getStatedOrigin } from './contest.testkit.ts';
import { isMajority } from './members.testkit.ts';
import { LOST_SLOT_CLAIM, listSlots } from './slots.testkit.ts';
import { checkClaims } from './verdicts.testkit.ts';

// Checks each clause of the caption for a milestone (an important event, such as a value being
// chosen) where playback pauses. `run` is what `observeRun` returns, plus `sent`: the messages that
// the milestone's own events sent.

const has = (entries, value) => entries.some((one) => formatValue(one.value) === value);
const findSent = (run, server, category) =>
  run.sent.find((one) => one.from === Number(server) && one.category === category);
const findAccept = (run, value, slot) =>
  run.sent.find(
    (one) =>
      one.category === 'accept' &&
      has(one.values, value) &&
      (slot === undefined || one.slots[0] === Number(slot)),
  );
function isAdopted(run, value, slot) {
  const accept = findAccept(run, value, slot);
  return accept && getStatedOrigin(run.record, accept.sentEventIndex, accept.slots[0]) !== null;
}
const hadHole = (run, slot, server) =>
  run.parts.some(
    ({ step }) => getLogCell(step.after, Number(server ?? step.outcome.node), Number(slot)).hole,
  );
const getMin = (run, server) => getLogProgress(run.snapshot, Number(server)).firstKept;

/**
 * A regular expression for a value in a caption. A no-op must have an article ("a" or "the"), and
 * no other value may have one.
 */
const VALUE =
  '(?:(?:[Tt]he|a) (?=no-op)|“(?=get )|(?!no-op))(“use [^”]+”|(?<=“)get [^”]+|[^\\s“]+)”?';
const IN_SLOT = '(?: in \\w+ (\\d+))?';
const MESSAGE = '([SC]\\d)’s “?([a-z -]+?)(?:” message)?(?: to (S\\d))?';
const REJECTION = 'S(\\d) rejects (prepare|accept) (\\d[^\\s,]*)';
const pattern = (source) => new RegExp(`^${source}$`);
const toNumbers = (names) => names.match(/\d+/g).map(Number);

/**
 * Returns the history variables of the slot that a caption names. If it names none, this is the
 * log's last slot, because only that one may be left out.
 */
const getSlot = (run, slot) => run.slots[slot ?? getHighestSlot(run.snapshot)];
const hasNotable = (run, kind, server) =>
  run.trace.notables.some(
    (notable) =>
      notable.kind === kind &&
      notable.server === Number(server) &&
      run.parts.some(({ step }) => step.eventIndex === notable.eventIndex),
  );
const hasLearned = (run, server, value, slot) =>
  has(
    getSlot(run, slot).learned.filter((one) => one.server === Number(server)),
    value,
  );
const wasProposed = (run, value, slot) => run.slots[slot].proposed.map(formatValue).includes(value);
const isElected = (run, server) =>
  run.parts.some(({ step }) => isLeading(step.after.world.nodes[server - 1].state));
const findRequests = (run, client) =>
  run.sent.filter(({ from, category }) => from === 100 + Number(client) && category === 'request');
const hasReplied = (run, server, client) =>
  run.sent.some(
    ({ from, to, category }) =>
      category === 'reply' && from === Number(server) && to === 100 + Number(client),
  );
const hasRun = (run, server, rule, value) =>
  run.steps.some(
    ({ node, explanations }) =>
      node === Number(server) &&
      explanations.some(
        (one) => one.rule.endsWith(rule) && formatValue(one.because.operation) === value,
      ),
  );
const isNamed = (message, from, name, to) =>
  message.name === name &&
  formatAddress(message.from) === from &&
  (!to || formatAddress(message.to) === to);

/**
 * Returns a server's replies, in order, to the prepares with this ballot. Only the slot of the
 * prepare that the server has just rejected is considered.
 */
function listRepliesToPrepare(run, server, ballot) {
  const rejection = findSent(run, server, 'reject');
  const arrivals = run.messages
    .filter((one) => one.category === 'prepare' && one.to === Number(server))
    .filter(
      (one) => formatBallot(one.ballot) === ballot && String(one.slots) === String(rejection.slots),
    )
    .map(({ endEventIndex }) => endEventIndex);
  return run.messages.filter(
    (one) => one.from === Number(server) && arrivals.includes(one.sentEventIndex),
  );
}
const hasPromisedBefore = (run, server, ballot) =>
  listRepliesToPrepare(run, server, ballot).some(({ category }) => category === 'promise');
const hasRejectedCopy = (run, server, ballot) =>
  hasPromisedBefore(run, server, ballot) &&
  run.messages.some(
    (one) => one.uncounted && one.to === Number(server) && formatBallot(one.ballot) === ballot,
  );
const hasRejectedAfterVote = (run, server, ballot) =>
  listRepliesToPrepare(run, server, ballot).some(
    (reply) =>
      reply.category === 'reject' &&
      run.messages.some(
        (vote) =>
          vote.category === 'accepted' &&
          vote.from === Number(server) &&
          formatBallot(vote.ballot) === ballot &&
          vote.sentEventIndex < reply.sentEventIndex,
      ),
  );

/**
 * Whether a duplicated promise or vote from this server counted only once. That requires that the
 * proposer counted the reply, has received the network's copy by now, and has a majority of
 * different servers.
 */
function hasCountedOnce(run, server, word) {
  const category = word === 'vote' ? 'accepted' : 'promise';
  return run.parts.some(({ step }) => {
    const last = run.messages.find(({ endEventIndex }) => endEventIndex === step.eventIndex);
    if (last?.category !== category) return false;
    const replies = run.messages.filter(
      (one) =>
        one.category === category &&
        one.to === last.to &&
        one.fate === 'received' &&
        one.endEventIndex <= run.steps.length &&
        isSameBallot(one.ballot, last.ballot) &&
        String(one.slots) === String(last.slots),
    );
    const counted = replies.filter(({ endEventIndex }) => endEventIndex <= step.eventIndex);
    const voters = new Set([last.to, ...counted.map(({ from }) => from)]);
    const hasCopy = counted.some(
      (reply) =>
        reply.from === Number(server) &&
        replies.some((one) => one !== reply && one.message === reply.message),
    );
    return hasCopy && isMajority(run, voters, last.slots?.[0]);
  });
}

/**
 * Returns the rejection that the server sent for a prepare or accept with this ballot, in the
 * events that the caption describes.
 */
function findRejection(run, server, category, ballot) {
  const isRequest = (one) => one.category === category && formatBallot(one.ballot) === ballot;
  const reply = run.sent.find(
    ({ from, category: kind, sentEventIndex }) =>
      from === Number(server) &&
      kind === 'reject' &&
      run.messages.some((one) => isRequest(one) && one.endEventIndex === sentEventIndex),
  );
  return reply && { ...reply, higher: formatBallot(reply.higherBallot) };
}

/**
 * Whether the server completed phase 1 in the events that the caption describes. In PMMC each new
 * configuration needs another phase 1, but the trace records only a ballot's first, so the rules
 * that fired are checked too.
 */
const hasWonPhase1 = (run, server) =>
  hasNotable(run, 'lead', server) ||
  run.parts.some(
    ({ step: { outcome } }) =>
      outcome.node === Number(server) &&
      outcome.explanations.some(({ rule }) => rule === 'leader.active'),
  );

const hasBug = (run) => (run.world.broken ?? []).length > 0;
const getEvent = (run) => run.parts[0].step.event;
const hasDisk = (run, server) => run.world.nodes[server - 1].disk != null;

/**
 * Whether a majority, counting the proposer itself, has promised the ballot of the proposer's
 * latest accept or prepare.
 */
function hasPromises(run, server) {
  const { ballot, message } = run.messages.findLast(
    (one) => one.from === Number(server) && ['prepare', 'accept'].includes(one.category),
  );
  const promisers = run.messages
    .filter((one) => one.category === 'promise' && isSameBallot(one.ballot, ballot))
    .map(({ from }) => from);
  return isMajority(run, [Number(server), ...promisers], message.since ?? message.slot);
}

function isInMinority(run, server) {
  const { nodes, cuts } = run.world;
  const isCut = (other) =>
    cuts.some(({ from, to }) => [server, other].every((one) => one === from || one === to));
  const reached = nodes.filter(
    ({ address, status, deaf }) =>
      address === server || (status === 'up' && !deaf && !isCut(address)),
  );
  return !isMajority(
    run,
    reached.map(({ address }) => address),
  );
}

const ATTEMPT =
  /^S(\d) (?:finds .* and )?(?:proposes|sends|resends|adopts|must propose|tries again|starts an election)/;

/**
 * Returns an error message for each clause that could make a cut-off server seem to win a majority.
 * A clause about its proposal must say that it cannot reach a majority, and a plain "A majority
 * accepted" must not appear while a cut-off server still leads.
 */
function findFalseHopes(run, clauses) {
  if (hasBug(run) || clauses.some((clause) => clause.includes('is elected'))) return [];
  const { after } = run.parts[0].step;
  const hasCutOffLeader = (winner) =>
    after.world.nodes.some(
      ({ address, state }) =>
        address !== winner &&
        state &&
        isLeading(state) &&
        isInMinority({ ...run, ...after }, address),
    );
  return clauses.flatMap((clause) => {
    const [, server] =
      ATTEMPT.exec(clause.replace(/^(A majority promised|In .* reported is .*), so /, '')) ?? [];
    const lacksWarning = server && !/but cannot (reach|hear from) a majority$/.test(clause);
    if (lacksWarning && isInMinority({ ...run, ...after }, Number(server)))
      return `“${clause}” hides that S${server} cannot reach a majority.`;
    if (!clause.startsWith('A majority accepted')) return [];
    const { slot } = run.parts.find(({ kind }) => kind === 'chosen');
    return hasCutOffLeader(run.slots[slot].chosen[0].ballot.server)
      ? `“${clause}” could be taken for the majority of a leader that is cut off.`
      : [];
  });
}

const checkClause = (run, clause) => checkClaims(clause, CLAUSES, run, 'milestones.testkit.ts');
const isTrueClause = (run, clause) => checkClause(run, clause).length === 0;

const CLAUSES = [
  [
    pattern('(S(\\d) .+), but cannot (?:reach|hear from) a majority'),
    (run, attempt, server) => isTrueClause(run, attempt) && isInMinority(run, Number(server)),
  ],
  [
    pattern('(C(\\d) .+), but (it|one copy|\\d copies) (?:is|are) lost'),
    (run, sending, client, amount) => {
      const copies = findRequests(run, client);
      const lostCount = copies.filter(({ fate }) => fate === 'lost').length;
      const isCounted =
        amount === 'it' ? lostCount === copies.length : lostCount === (Number(amount[0]) || 1);
      return isTrueClause(run, sending) && isCounted;
    },
  ],
  [
    pattern('The network copies it'),
    (run) => run.sent.some(({ category, uncounted }) => category === 'request' && uncounted),
  ],
  [
    pattern(`The network loses ${MESSAGE}`),
    (run, ...names) => run.sent.some((one) => one.fate === 'lost' && isNamed(one, ...names)),
  ],
  [pattern('S(\\d)’s copied (promise|vote) counts once'), hasCountedOnce],
  [
    pattern('S(\\d) rejects prepare (\\S+), because it has already voted in that ballot'),
    hasRejectedAfterVote,
  ],
  [pattern('S(\\d) rejects a copy of prepare (\\S+)'), hasRejectedCopy],
  [
    pattern('S(\\d) has already promised (\\S+), so it rejects a copy of that prepare'),
    hasRejectedCopy,
  ],
  [
    pattern(
      `C(\\d) (sends the request|has no reply, so it resends) ${VALUE} to (all servers|S.+?)`,
    ),
    (run, client, verb, value, names) => {
      const copies = findRequests(run, client);
      const receivers =
        names === 'all servers' ? run.world.nodes.map(({ address }) => address) : toNumbers(names);
      const { operation } = copies[0].message;
      const isRepeat = run.messages.some(
        ({ message, sentEventIndex }) =>
          isDeepStrictEqual(message.operation, operation) &&
          sentEventIndex < copies[0].sentEventIndex,
      );
      return (
        String([...new Set(copies.map(({ to }) => to))].sort()) === String(receivers.sort()) &&
        formatValue(encodeOperation(operation)) === value &&
        isRepeat === verb.endsWith('resends')
      );
    },
  ],
  [
    pattern(`C(\\d) gets a reply to ${VALUE}`),
    (run, client, value) =>
      run.facts.calls.some(
        (call) =>
          call.clerk === 100 + Number(client) &&
          call.returnedAt !== null &&
          formatValue(encodeOperation(call)) === value,
      ),
  ],
  [
    pattern(`(?:A majority accepted, so )?${VALUE} is now chosen${IN_SLOT}`),
    (run, value, slot) => has(getSlot(run, slot).chosen, value),
  ],
  [pattern(`S(\\d) learns that ${VALUE} is chosen${IN_SLOT}`), hasLearned],
  [pattern(`S(\\d) (?:decides|catches up on) ${VALUE}${IN_SLOT}`), hasLearned],
  [
    pattern('S(\\d) catches up(?: in \\w+ \\d+)?'),
    (run, server) => hasNotable(run, 'decide', server),
  ],
  [
    pattern('S(\\d) fills its hole in \\w+ (\\d+)'),
    (run, server, slot) =>
      run.parts.some(({ step }) => getLogCell(step.before, Number(server), Number(slot)).hole),
  ],
  [
    pattern(`S(\\d) (?:tries again${IN_SLOT}|starts an election)(?: with ballot (\\S+))?`),
    (run, server, _slot, ballot) => {
      const prepare = findSent(run, server, 'prepare');
      return prepare && (!ballot || formatBallot(prepare.ballot) === ballot);
    },
  ],
  [
    pattern('S(\\d) runs phase 1 again(?:, for the new acceptors)?'),
    (run, server) => isElected(run, server) && findSent(run, server, 'prepare'),
  ],
  [pattern('S(\\d) completes phase 1'), (run, server) => hasWonPhase1(run, server)],
  [pattern('S(\\d) sends prepare'), (run, server) => findSent(run, server, 'prepare')],
  [
    pattern(`S(\\d) resends its (prepare|accept)(?: for ${VALUE})?${IN_SLOT}`),
    (run, server, category, value, slot) =>
      findSent(run, server, category).routine === 'retry' &&
      (!value || findAccept(run, value, slot)),
  ],
  [pattern(`S\\d proposes ${VALUE} in \\w+ (\\d+)(?: without another phase 1)?`), wasProposed],
  [
    pattern('S(\\d) proposes a no-op for the hole in \\w+ (\\d+)'),
    (run, server, slot) => wasProposed(run, 'no-op', slot) && hadHole(run, slot, server),
  ],
  [
    pattern('S(\\d) proposes no-ops for the holes in \\w+ (.+)'),
    (run, server, slots) =>
      listSlots(slots).every(
        (slot) => wasProposed(run, 'no-op', slot) && hadHole(run, slot, server),
      ),
  ],
  [
    pattern(`(A majority promised, so )?S(\\d) sends accept for ${VALUE}${IN_SLOT}`),
    (run, reason, server, value, slot) =>
      isAdopted(run, value, getSlot(run, slot).slot) === false &&
      (!reason || hasPromises(run, server)),
  ],
  [
    pattern(`S(\\d)’s majority reported no vote, so S\\1 sends accept for the no-op${IN_SLOT}`),
    (run, server, slot) =>
      isAdopted(run, 'no-op', getSlot(run, slot).slot) === false && hasPromises(run, server),
  ],
  [
    pattern('S(\\d) finds \\w+ (\\d+) in use'),
    (run, server, used) =>
      run.parts.some(({ slot }) => slot - 1 === Number(used)) &&
      getLogCell(run.snapshot, Number(server), Number(used)).state !== 'untouched',
  ],
  [
    pattern(
      `In \\w+ (\\d+), the highest-ballot vote reported is ${VALUE}, so S\\d must propose it`,
    ),
    (run, slot, value) => isAdopted(run, value, slot),
  ],
  [pattern(`S\\d adopts ${VALUE} in \\w+ (\\d+)`), isAdopted],
  [
    pattern('S\\d adopts earlier votes in (\\d+) slots'),
    (run, count) =>
      run.slots.filter(({ slot }) =>
        getStatedOrigin(run.record, run.parts[0].step.eventIndex, slot),
      ).length === Number(count),
  ],
  [
    pattern('S\\d fills slot (\\d+) with a no-op'),
    (run, slot) => isAdopted(run, 'no-op', slot) === false,
  ],
  [
    pattern('(A majority promised, so )?S(\\d) is elected(?: leader)?'),
    (run, reason, server) => isElected(run, server) && (!reason || hasPromises(run, server)),
  ],
  [
    pattern('S(\\d) is elected, but a higher ballot preempts it at once'),
    (run, server) => hasWonPhase1(run, server) && hasNotable(run, 'stepDown', server),
  ],
  [
    pattern('S(\\d) is preempted by a higher ballot'),
    (run, server) => hasNotable(run, 'stepDown', server),
  ],
  [pattern('S(\\d) replies to C(\\d)'), hasReplied],
  [
    pattern(`S(\\d) answers C(\\d)’s ${VALUE}`),
    (run, server, client, value) =>
      hasReplied(run, server, client) &&
      run.facts.calls.some(
        (call) =>
          call.clerk === 100 + Number(client) && formatValue(encodeOperation(call)) === value,
      ),
  ],
  [
    pattern(`S(\\d) has applied ${VALUE}`),
    (run, server, value) => hasRun(run, server, '.apply', value),
  ],
  [
    pattern(`S(\\d) replies to C(\\d) under its lease, without a slot for ${VALUE}`),
    (run, server, client, value) =>
      hasReplied(run, server, client) && hasRun(run, server, '.readLocally', value),
  ],
  [
    pattern(`S(\\d) replies to C(\\d) without applying ${VALUE} again`),
    (run, server, client, value) =>
      hasReplied(run, server, client) && hasRun(run, server, '.duplicate', value),
  ],
  [
    pattern(
      '(?:Instance|Slot)s? (.+) (?:is a hole|are holes), because \\w+ (\\d+) was decided first',
    ),
    (run, names, later) =>
      run.slots[later].learned.length > 0 &&
      listSlots(names).every((slot) => hadHole(run, slot) && run.slots[slot].learned.length === 0),
  ],
  [
    pattern('A (no-op) fills a hole in \\w+ (\\d+)'),
    (run, value, slot) =>
      has(run.slots[slot].learned, value) &&
      run.parts.some(({ step }) => getLogCell(step.before, step.outcome.node, Number(slot)).hole),
  ],
  [
    pattern(`${VALUE} fills the hole in \\w+ (\\d+)`),
    (run, value, slot) =>
      has(run.slots[slot].learned, value) &&
      run.parts.some(({ step }) => getLogCell(step.before, step.outcome.node, Number(slot)).hole),
  ],
  [
    pattern(`${REJECTION}, having (?:promised the higher|already promised) (\\S+)`),
    (run, server, category, ballot, higher) =>
      findRejection(run, server, category, ballot)?.higher === higher,
  ],
  [
    pattern(`${REJECTION}, which it never promised(?:: this protocol requires a promise first)?`),
    (run, server, category, ballot) => {
      const rejection = findRejection(run, server, category, ballot);
      const hasPromised = run.messages.some(
        (one) =>
          one.category === 'promise' &&
          one.from === Number(server) &&
          formatBallot(one.ballot) === ballot &&
          one.sentEventIndex <= rejection?.sentEventIndex,
      );
      return rejection && !hasPromised;
    },
  ],
  [
    pattern(`${REJECTION}, because it has (?:forgotten|cleared) \\w+ (\\d+)`),
    (run, server, category, ballot, slot) =>
      findRejection(run, server, category, ballot) && getMin(run, server) > Number(slot),
  ],
  // Only a bug excuses a rejection without its reason.
  [pattern(REJECTION), (run, ...names) => hasBug(run) && findRejection(run, ...names)],
  [
    pattern(`S(\\d)’s majority accepted, so ${VALUE} is now chosen${IN_SLOT}`),
    (run, server, value, slot) =>
      has(
        getSlot(run, slot).chosen.filter(({ ballot }) => ballot.server === Number(server)),
        value,
      ),
  ],
  [
    pattern('S(\\d) has (?:a hole|holes) in \\w+ (.+)'),
    (run, server, slots) => listSlots(slots).every((slot) => hadHole(run, slot, server)),
  ],
  [
    pattern('((?:S\\d(?:, | and )?)+) clears? up to slot (\\d+)'),
    (run, names, slot) => toNumbers(names).every((one) => getMin(run, one) === Number(slot) + 1),
  ],
  [
    pattern('S(\\d)’s Min moves to (\\d+), so it forgets instances? (?:\\d+–)?(\\d+)'),
    hasForgotten,
  ],
  [
    pattern('S(\\d) crashes(, but keeps| and loses) its disk'),
    (run, server, verb) =>
      getEvent(run).type === 'crash' &&
      getEvent(run).node === Number(server) &&
      hasDisk(run, server) === verb.endsWith('keeps'),
  ],
  [
    pattern('S(\\d) restarts from its disk'),
    (run, server) =>
      getEvent(run).type === 'restart' &&
      getEvent(run).storage !== 'lost' &&
      hasDisk(run.parts[0].step.before, server),
  ],
  [
    pattern(`${MESSAGE} is dropped`),
    (run, ...names) => {
      const dropped = run.messages.find(({ id }) => id === getEvent(run).wire);
      return dropped.fate === 'dropped' && isNamed(dropped, ...names);
    },
  ],
  [
    /^S(\d) now knows that every server is done with instances? (?:\d+–)?(\d+): its Min moves to (\d+)$/,
    (run, server, last, min) => hasForgotten(run, server, min, last),
  ],
  LOST_SLOT_CLAIM,
  ...CONTEST_CLAIMS,
];

function hasForgotten(run, server, min, last) {
  const areAllDone = Math.min(...run.facts.done) >= Number(last);
  return areAllDone && getMin(run, server) === Number(min) && Number(last) === min - 1;
}

/** Maps each plural predicate, as in "S1 and S2 decide", to its singular form. */
const SINGULARS = {
  'each win an election': 'is elected',
  'catch up': 'catches up',
  decide: 'decides',
  reject: 'rejects',
  reply: 'replies',
};
const SHARED_PREDICATE = new RegExp(
  `^(S\\d) and (S\\d) (${Object.keys(SINGULARS).join('|')})( .+)?$`,
);

/**
 * A regular expression for the start of a second object that shares the first object's verb, such
 * as "to C2" in "S1 replies to C1 and to C2".
 */
const OBJECT =
  '(?:to C|that |in (?:slot|instance)|(?:prepare|accept) \\d|(?:“get |a |the )?\\S+ in (?:slot|instance))';
const SECOND_PREDICATE = new RegExp(
  `(?: and|,) (?=[a-z]\\w*s |is (?:elected|pre)|${OBJECT})(?<!crashes and )`,
);

/**
 * Splits a sentence with two clauses, or with several subjects, verbs or objects, into simple
 * sentences that can each be checked alone.
 */
function splitSentence(sentence) {
  const [, one, other, plural, rest = ''] = SHARED_PREDICATE.exec(sentence) ?? [];
  if (plural) return [one, other].map((server) => `${server} ${SINGULARS[plural]}${rest}`);
  return sentence.split(', and ').flatMap((clause) => {
    const [first, ...others] = clause.split(SECOND_PREDICATE);
    const [subject, verb] = /^(\S+) (catches up|\S+)/.exec(first).slice(1);
    const isObject = (part) => new RegExp(`^${OBJECT}`).test(part);
    const complete = (part) =>
      isObject(part) ? `${subject} ${verb} ${part}` : `${subject} ${part}`;
    return [first.replace(/^the /, 'The '), ...others.map(complete)];
  });
}

const TIMED_OUT = /^(S.*) timed out waiting for (?:S(\d)|a leader), and starts? an election\.$/;

/** Whether a timer made the server send its latest prepare, while it followed the named leader. */
function hasTimedOut({ messages, record, parts }, server, leader) {
  const { eventIndex } = parts.at(-1).step;
  const sentAt = messages.findLast(
    (one) => one.from === server && one.category === 'prepare' && one.sentEventIndex <= eventIndex,
  )?.sentEventIndex;
  if (sentAt === undefined || record.eventAt(sentAt).type !== 'fire') return false;
  const followed = record.snapshotAt(sentAt - 1).facts.followed[server - 1];
  return leader === undefined || followed?.server === Number(leader);
}

/**
 * Splits the caption of a milestone (an important event, such as a value being chosen) into
 * clauses. Returns an error message for each clause that is false or that has no check. A caption
 * that is a single rule's sentence is skipped, because it is checked with that rule.
 */
export function findFalseMilestoneSentences(caption, { parts }, observed) {
  const events = parts.map(({ step }) => step.eventIndex);
  const run = {
    ...observed,
    parts,
    sent: observed.messages.filter((one) => events.includes(one.sentEventIndex)),
  };
  if (/that (it|they) missed/.test(caption)) return findFalseLastingClauses(caption, run);
  if (observed.record.narrationAt(events[0]).headline.includes(caption)) return [];
  const [, names, leader] = TIMED_OUT.exec(caption) ?? [];
  if (names)
    return toNumbers(names).flatMap((server) =>
      hasTimedOut(run, server, leader) ? [] : `“${caption}” is false of S${server}.`,
    );
  const clauses = splitSentence(caption.slice(0, -1));
  return [...clauses.flatMap((one) => checkClause(run, one)), ...findFalseHopes(run, clauses)];
}
