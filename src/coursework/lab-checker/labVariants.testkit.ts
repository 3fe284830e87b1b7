import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';

// A small Paxos that shares no code with the simulator, with a switch for each way in which lab
// solutions differ. Messages are lost, duplicated and reordered.

export const SAFE_VARIANTS = [
  'keep-best-vote-across-retries',
  'vote-from-rejection',
  'rejection-with-vote-counts',
  'wait-for-more-promises',
  'decided-value-skips-phase-1',
  'lowest-ballot-skips-phase-1',
  'promise-on-equal',
  'copy-reported-vote',
  'decided-value-replaces-vote',
  'own-value-in-initial-state',
  'forgetting',
];

/**
 * The variants that change only how a run is written to the log. They can therefore be combined
 * with bugs too.
 */
export const STYLES = [
  'peer-field-first',
  'lower-peer-wins',
  'rounds-from-0',
  'clock-ballots',
  'empty-values',
  'logs-requests',
  'unlogged-self-calls',
  'file-per-peer',
  'multi-paxos',
];

/**
 * The variants in how a leader runs or logs phase 1. They apply only together with the
 * 'multi-paxos' variant.
 */
export const LEADER_FORMS = [
  'all-votes',
  'slot-by-slot',
  'promise-in-parts',
  'collected-slots',
  'without-cleared',
  'first-leader-skips-phase-1',
];

/**
 * The names that stand for the proposers in ballots, in ascending order, for each naming variant.
 * The addresses compare as strings, and the host names by their numbers.
 */
const OWNERS = {
  'named-ballots': ['ann', 'bo', 'cy', 'dee', 'ed'],
  'address-ballots': [10, 11, 8, 9, 99].map((host) => `10.0.0.${host}:7001`),
  'host-ballots': ['east9', 'east10', 'north', 'west2', 'west11'],
};
export const BALLOT_NAMES = Object.keys(OWNERS);

/**
 * The number that means "no ballot". A real ballot is ten times its round, plus the rank of its
 * proposer.
 */
const NONE = -1;
const PROPOSERS = 3;
const ATTEMPTS = 10;

/**
 * Simulates a lab solution with the given variants, and returns:
 * - `files`: its log files
 * - `hasTwoValues`: whether some slot really had two values chosen or decided
 * - `wrongLines`: the lines on which a promise hides a vote or a proposal departs from the
 *   textbook, numbered as in a log that is a single file
 */
export function playLab(variants, seed) {
  const is = (variant) => variants.includes(variant);
  let state = seed;
  const random = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) >>> 0) / 2 ** 32;
  };
  const pick = (count) => Math.floor(random() * count);
  const size = 3 + pick(3);
  const majority = Math.floor(size / 2) + 1;
  const slots = is('multi-paxos') ? [1, 2] : [0];
  const startsAtZero = [
    'rounds-from-0',
    'lowest-ballot-skips-phase-1',
    'round-0-skips-phase-1',
  ].some(is);
  const ownValue = (id) => (is('empty-values') ? [0, '', null][id % 3] : `v${id}`);
  const initialState = (id) => ({
    promised: NONE,
    votes: slots.map(() => ({
      ballot: NONE,
      value: is('own-value-in-initial-state') ? ownValue(id) : null,
    })),
  });
  const peers = Array.from({ length: size }, (_, id) => ({
    id,
    ...initialState(id),
    round: startsAtZero ? -1 : 0,
    reports: [],
    adopted: [],
    decided: new Map(),
    history: [],
    collected: new Set(),
  }));
  const events = [];
  const inFlight = [];
  const voters = new Map();
  const outcomes = slots.map(() => new Set());

  const skipsPhase1 = (ballot) =>
    (is('lowest-ballot-skips-phase-1') && ballot === 0) ||
    (is('first-leader-skips-phase-1') && ballot === (startsAtZero ? 0 : 10)) ||
    (is('round-0-skips-phase-1') && ballot < 10);

  function log(peer, kind, fields, other = null) {
    if (other === peer && is('unlogged-self-calls')) return;
    const isWrong = (kind === 'accept' || kind === 'accepted') && !isJustified(fields);
    events.push({ peer: peer.id, kind, isWrong, ...fields });
  }

  /**
   * Whether a correct proposer could have made this proposal, given any majority of the promises so
   * far.
   */
  function isJustified({ slot, ballot, value }) {
    const i = slots.indexOf(slot);
    if (skipsPhase1(ballot) || peers.some(({ decided }) => decided.get(i) === value)) return true;
    const promises = events.filter((it) => it.kind === 'promise' && it.ballot === ballot);
    return [{ ballot: NONE, value }, ...promises.map(({ votes }) => votes[i])].some((adopted) => {
      const quorum = promises.filter(({ votes }) => votes[i].ballot <= adopted.ballot);
      return adopted.value === value && new Set(quorum.map((it) => it.peer)).size >= majority;
    });
  }

  function broadcast(from, kind, fields, handle, loss = 0) {
    for (const to of peers) {
      if (kind && is('logs-requests')) log(from, kind, { from: from.id, to: to.id, ...fields }, to);
      if (random() >= loss) inFlight.push(() => to.hasForgotten || handle(to));
    }
  }

  function start(peer) {
    peer.round = Math.max(peer.round, Math.floor(peer.promised / 10) - pick(2)) + 1;
    const ballot = peer.round * 10 + (is('shared-numbers') ? 0 : peer.id);
    Object.assign(peer, { ballot, replies: [], hasProposed: false });
    if (!is('keep-best-vote-across-retries')) peer.reports = [];
    if (is('decided-value-skips-phase-1') && peer.decided.size === slots.length)
      propose(peer, (i) => peer.decided.get(i));
    else if (skipsPhase1(ballot)) propose(peer, () => ownValue(peer.id));
    else broadcast(peer, 'prepare', { ballot }, (to) => onPrepare(to, peer, ballot));
  }

  function onPrepare(peer, proposer, ballot) {
    const ok =
      ballot > peer.promised ||
      (ballot === peer.promised && is('promise-on-equal')) ||
      is('no-prepare-guard') ||
      is('answer-every-prepare');
    const hidden = is('hide-vote') && random() < 0.3 ? pick(slots.length) : null;
    const votes = peer.votes.map((vote, i) => {
      if (i === hidden || peer.collected.has(i)) return { ballot: NONE, value: null };
      const isOverwritten = is('promise-as-vote-ballot') && vote.ballot !== NONE;
      return isOverwritten ? { ...vote, ballot: peer.promised } : vote;
    });
    const isWrong =
      hidden !== null &&
      ![NONE, ballot].includes(peer.votes[hidden].ballot) &&
      peers.every(({ decided }) => !decided.has(hidden));
    const older = peer.history.filter(({ i, vote }) => vote.ballot < votes[i].ballot);
    const collected = [...peer.collected];
    peer.promised = is('no-prepare-guard') ? ballot : Math.max(ballot, peer.promised);
    if (ok) log(peer, 'promise', { ballot, votes, older, collected, isWrong }, proposer);
    inFlight.push(() => {
      const isCurrent = proposer.ballot === ballot || is('stale-promise');
      if (isCurrent && !proposer.hasProposed) onPromise(proposer, { from: peer, ok, votes });
    });
  }

  function onPromise(peer, reply) {
    const { from, ok, votes } = reply;
    if (ok || is('vote-from-rejection') || is('rejection-with-vote-counts'))
      peer.reports.push(votes);
    if (ok && is('copy-reported-vote'))
      peer.votes = peer.votes.map((own, i) =>
        votes[i].ballot > own.ballot && votes[i].ballot <= peer.promised ? votes[i] : own,
      );
    if (!ok && !is('count-rejections') && !is('rejection-with-vote-counts')) return;
    if (is('count-duplicates') || !peer.replies.some((it) => it.from === from))
      peer.replies.push(reply);
    const extra = is('small-quorum') ? -1 : is('wait-for-more-promises') ? pick(2) : 0;
    if (peer.replies.length >= majority + extra) propose(peer, (i) => chooseValue(peer, i));
  }

  function chooseValue(peer, i) {
    const reported = peer.reports.map((votes) => votes[i]).filter(({ ballot }) => ballot !== NONE);
    if (!is('last-reply-wins')) reported.sort((a, b) => a.ballot - b.ballot);
    const mayHaveVoted = size - peer.replies.filter(({ votes }) => votes[i].ballot === NONE).length;
    const isIgnored = is('keep-own-value') || (is('ignore-dead-votes') && mayHaveVoted < majority);
    if (!is('keep-first-adopted-value') || !peer.adopted[i])
      peer.adopted[i] = reported.at(is('lowest-vote-wins') ? 0 : -1);
    return peer.adopted[i] && !isIgnored ? peer.adopted[i].value : ownValue(peer.id);
  }

  function propose(peer, getValue) {
    peer.hasProposed = true;
    for (const [i, slot] of slots.entries()) {
      if (is('collected-slots') && peer.decided.has(i)) continue;
      const proposal = { slot, ballot: peer.ballot, value: getValue(i) };
      const replied = new Set();
      const onAccepted = (from) => {
        if (replied.has(from) || replied.add(from).size !== majority - is('small-vote-quorum'))
          return;
        broadcast(peer, null, {}, (to) => onDecided(to, i, proposal.value));
      };
      const handle = (to) => accept(to, peer, i, proposal) && inFlight.push(() => onAccepted(to));
      broadcast(peer, 'accept', proposal, handle, 0.3);
    }
  }

  function accept(peer, proposer, i, proposal) {
    const { ballot, value } = proposal;
    if ((ballot < peer.promised && !is('no-accept-guard')) || peer.collected.has(i)) return false;
    if (!is('accept-keeps-promise')) peer.promised = Math.max(ballot, peer.promised);
    peer.votes[i] = { ballot: is('vote-ballot-not-stored') ? NONE : ballot, value };
    peer.history.push({ i, vote: peer.votes[i] });
    log(peer, 'accepted', proposal, proposer);
    const key = JSON.stringify(proposal);
    voters.set(key, (voters.get(key) ?? new Set()).add(peer));
    if (voters.get(key).size >= majority) outcomes[i].add(value);
    return true;
  }

  function onDecided(peer, i, value) {
    peer.decided.set(i, value);
    outcomes[i].add(value);
    log(peer, 'decide', { slot: slots[i], value });
    if (is('decided-value-replaces-vote')) peer.votes[i] = { ...peer.votes[i], value };
    if (is('collected-slots') && peers.every(({ decided }) => decided.has(i)))
      broadcast(peer, null, {}, (to) => to.collected.add(i));
    if (is('forgetting') && peers.every(({ decided }) => decided.size === slots.length))
      broadcast(peer, null, {}, forget);
  }

  function forget(peer) {
    peer.hasForgotten = true;
    for (const slot of slots) log(peer, 'forget', { slot });
  }

  for (let attempts = 0; attempts < ATTEMPTS || inFlight.length > 0;) {
    if (attempts < ATTEMPTS && (inFlight.length === 0 || random() < 0.09)) {
      attempts++;
      start(peers[attempts === 1 && is('first-leader-skips-phase-1') ? 0 : pick(PROPOSERS)]);
    }
    const victim = pick(size);
    if (is('amnesia') && random() < 0.01) Object.assign(peers[victim], initialState(victim));
    const next = pick(inFlight.length);
    const deliver = random() < 0.08 ? inFlight[next] : inFlight.splice(next, 1)[0];
    if (random() > 0.1) deliver?.();
  }
  return { ...writeFiles(events, size, is), hasTwoValues: outcomes.some((it) => it.size > 1) };
}

const MULTI_KINDS = { prepare: 'p1a', promise: 'p1b', accept: 'p2a', accepted: 'p2b' };

function writeFiles(events, size, is) {
  function writeBallot(ballot) {
    if (ballot === NONE && !is('own-value-in-initial-state')) return NONE;
    const count = Math.max(0, Math.floor(ballot / 10));
    const round =
      is('clock-ballots') && count > 0 ? `${1_768_212_902_000_000_000n + BigInt(count)}` : count;
    const id = ballot === NONE ? 0 : is('lower-peer-wins') ? size - 1 - (ballot % 10) : ballot % 10;
    if (is('shared-numbers')) return round;
    const owner = OWNERS[BALLOT_NAMES.find(is)]?.[id] ?? id;
    return is('peer-field-first') ? { Node: owner, Stamp: round } : [round, owner];
  }
  const writeVote = (vote) => ({ ...vote, ballot: writeBallot(vote.ballot) });

  /**
   * Returns the fields of each log line for one Multi-Paxos promise. Some variants split a promise
   * over several lines.
   */
  function writePromise(votes, older, collected) {
    const highest = votes.map((vote, i) => ({ i, vote })).filter(({ i }) => !collected.includes(i));
    // The highest vote is neither always the first nor always the last.
    const all = is('all-votes') ? older.toSpliced(older.length >> 1, 0, ...highest) : highest;
    const list = all.map(({ i, vote }) => ({ slot: i + 1, ...writeVote(vote) }));
    const parts = highest.map(({ i }) => ({
      slot: i + 1,
      votes: list.filter(({ slot }) => slot === i + 1),
    }));
    if (is('slot-by-slot')) return parts;
    if (is('promise-in-parts') && parts.length > 0) return parts.map(({ votes }) => ({ votes }));
    const bySlot = Object.fromEntries(list.map(({ slot, ...vote }) => [slot, vote]));
    // Only a prefix of the log can be declared as collected.
    const isPrefix = collected.every((i) => i < collected.length);
    const cleared = is('without-cleared') || !isPrefix ? undefined : collected.length;
    return [{ votes: is('all-votes') ? list : bySlot, cleared }];
  }

  const written = events.flatMap(({ kind, slot, ballot, votes, older, collected, ...rest }) => {
    const line = { ...rest, ballot: ballot === undefined ? undefined : writeBallot(ballot) };
    if (!is('multi-paxos')) return { kind, seq: 0, ...line, vote: votes && writeVote(votes[0]) };
    const parts = votes ? writePromise(votes, older, collected) : [{ slot }];
    return parts.map((part) => ({ kind: MULTI_KINDS[kind] ?? kind, ...line, ...part }));
  });
  const lines = written.map(({ isWrong, ...line }) => line);
  const cluster = {
    kind: 'cluster',
    peers: size,
    acceptors: size,
    complete: !is('unlogged-self-calls'),
  };
  const groups = is('file-per-peer')
    ? Array.from({ length: size }, (_, id) => lines.filter(({ peer }) => peer === id))
    : [lines];
  const files = groups.map((group, i) => ({
    name: `${i}.jsonl`,
    text: toJsonLines([cluster, ...group].map((line) => ({ cluster: 'lab', ...line }))),
  }));
  return { files, wrongLines: written.flatMap(({ isWrong }, i) => (isWrong ? i + 2 : [])) };
}
