import { addressOf, nameOf } from '../../base/address';
import { changedKeys, forEachAt, getAt, type IntMap, keysFrom, lastKey } from '../../base/intMap';
import { readOperation } from '../../kv';
import { pmmcKvServer } from '../../kv/pmmcServer';
import { formatBallot, sameBallot } from '../../protocol/ballot';
import {
  identityOf,
  isReply,
  type Message,
  PMMC_BUG_LAB,
  PMMC_WRONG_RULES,
  type PmmcRecords,
  type Roles,
  slotsOf,
  wrongPmmcPeer,
} from '../../protocol/pmmc';
import { PMMC_RULES } from '../../protocol/pmmc/wording';
import type { Value } from '../../protocol/value';
import { among } from '../among';
import type { Protocol, Sign } from '../protocol';
import type { Cluster } from '../settings';
import { type RolesServer, stateIn } from '../world';
import { inside } from './inside';
import { configurationsIn, membersAt } from './membersAt';
import { TELLING } from './telling';
import { traits } from './traits';

const wrongRules = among(PMMC_WRONG_RULES);
const NONE: IntMap<never> = { size: 0, chunks: [] };

const hasClientId = (value: Value): boolean => readOperation(value) !== null;

/** Paxos Made Moderately Complex; with clerks, the key/value service above each replica. */
export const pmmc: Protocol<RolesServer, PmmcRecords, Message> = {
  ...traits,
  inside,

  server({ clerks, window, roles, preemption, toSelf, improvements, edition }, wrong = []) {
    const policy = preemption === 'pre-vote' ? 'wait' : preemption;
    const settings = { window, roles: addressed(roles), preemption: policy, toSelf, improvements };
    const peer = wrongPmmcPeer({ ...settings, edition, hasClientId }, wrongRules(wrong));
    return clerks === 0 ? peer : pmmcKvServer(peer);
  },
  wrongRules: PMMC_BUG_LAB,
  wrongService: () => [],

  isReply,
  identityOf,
  nameOf(message) {
    const slots = slotsOf(message) ?? [];
    const ballot = 'ballot' in message ? formatBallot(message.ballot) : '';
    const said = message.kind === 'p2b' && !message.accepted ? ' no' : '';
    return `${message.kind} ${slots.join('-')} ${ballot} ${message.attempt}${said}`;
  },
  positionsOf: slotsOf,
  signOf,

  positionIn({ acceptor, replica }, slot) {
    const vote = (acceptor && getAt(acceptor.context.accepted, slot)) ?? null;
    const decided = (replica && getAt(replica.context.decisions, slot)) ?? null;
    if (vote === null && decided === null) return undefined;
    return { promised: acceptor?.context.ballot ?? null, vote, decided };
  },
  // A replica keeps all decisions, to tell a command that stands in the log again; acceptors forget.
  firstKept: ({ replica, acceptor }) => (replica ? 1 : (acceptor?.context.cleared ?? 0) + 1),
  firstVoteKept: ({ acceptor }) => (acceptor?.context.cleared ?? 0) + 1,
  lastHeard: ({ replica, acceptor }) =>
    Math.max(
      0,
      acceptor?.context.cleared ?? 0,
      lastKey(acceptor?.context.accepted ?? NONE),
      lastKey(replica?.context.decisions ?? NONE),
    ),
  lastDecided: ({ replica }) => lastKey(replica?.context.decisions ?? NONE),
  executedIn: ({ replica }) => (replica ? replica.context.slotOut - 1 : null),
  windowIn({ replica }) {
    const { slotOut, window } = replica?.context ?? {};
    return slotOut && window ? [slotOut, slotOut + window - 1] : null;
  },
  promisesIn({ acceptor }) {
    const ballot = acceptor?.context.ballot ?? null;
    return ballot ? [[null, ballot]] : [];
  },
  positionsIn({ acceptor, replica }) {
    const held: IntMap<unknown>[] = [
      acceptor?.context.accepted ?? NONE,
      replica?.context.decisions ?? NONE,
    ];
    const slots = held.flatMap((entries) => keysFrom(entries, 0));
    return [...new Set(slots)].sort((a, b) => a - b);
  },
  // Scouts and commanders come and go; these stay.
  rolesIn(remains) {
    const { replica, acceptor } = remains;
    const { leader = null, tenant = null } = 'scouts' in remains ? (remains as RolesServer) : {};
    return {
      ...(replica && { replica }),
      ...(leader && { leader }),
      ...(acceptor && { acceptor }),
      ...(tenant && { lease: tenant }),
    };
  },
  serviceIn: ({ service }) => service ?? null,

  isProposing({ leader, scouts, commanders, replica }, slot) {
    if (slot === undefined)
      return leader?.value === 'active' || scouts.length + commanders.length > 0;
    const isCommanded = commanders.some(({ context }) => context.slot === slot);
    return isCommanded || getAt(replica?.context.proposals ?? NONE, slot) !== undefined;
  },
  campaignOf: ({ leader }) =>
    leader && { ballot: leader.context.ballot, leads: leader.value === 'active' },
  askedIn({ leader }, slot) {
    const wanted = leader && getAt(leader.context.proposals, slot);
    return wanted?.asked ? { ballot: wanted.asked, value: wanted.value } : null;
  },
  // Ballots begin with round 0, and whoever waits has not used its next one yet.
  highestRound({ leader }) {
    const isUsed = leader?.value === 'active' || leader?.value === 'scouting';
    return Math.max(0, (leader?.context.ballot.round ?? 0) - (isUsed ? 0 : 1));
  },
  recordsIn({ acceptor, replica, leader, scouts }) {
    const records = new Map<number, Set<Value>>();
    const note = (value: Value, slot: number) => {
      const held = records.get(slot);
      if (held) held.add(value);
      else records.set(slot, new Set([value]));
    };
    const noteVote = ({ value }: { readonly value: Value }, slot: number) => note(value, slot);
    forEachAt(acceptor?.context.accepted ?? NONE, noteVote);
    forEachAt(acceptor?.context.earlier ?? NONE, (pvalues, slot) => {
      for (const { value } of pvalues) note(value, slot);
    });
    forEachAt(replica?.context.decisions ?? NONE, note);
    forEachAt(replica?.context.proposals ?? NONE, note);
    forEachAt(leader?.context.proposals ?? NONE, noteVote);
    for (const { context } of scouts) forEachAt(context.pvalues, noteVote);
    return records;
  },
  requestsAt({ replica }) {
    const wanted = [...(replica?.context.requests ?? [])];
    forEachAt(replica?.context.proposals ?? NONE, (value) => wanted.push(value));
    const requests = wanted.flatMap((value) => readOperation(value) ?? []);
    return { isWaiting: requests.length > 0, requests };
  },

  membersAt,
  configurationsIn,

  positionsTouched({ before, after }, server) {
    const [was, is] = [stateIn(before, server), stateIn(after, server)] as (RolesServer | null)[];
    if (!is) return [];
    const voted = changedKeys<unknown>(
      was?.acceptor?.context.accepted ?? NONE,
      is.acceptor?.context.accepted ?? NONE,
    );
    const learned = changedKeys<unknown>(
      was?.replica?.context.decisions ?? NONE,
      is.replica?.context.decisions ?? NONE,
    );
    if (voted.length === 0 || learned.length === 0) return voted.length === 0 ? learned : voted;
    return [...new Set([...voted, ...learned])].sort((a, b) => a - b);
  },
  positionsAsked({ before, after }, server) {
    const [was, is] = [stateIn(before, server), stateIn(after, server)] as (RolesServer | null)[];
    return changedKeys<unknown>(
      was?.leader?.context.proposals ?? NONE,
      is?.leader?.context.proposals ?? NONE,
    );
  },

  rules: PMMC_RULES,
  telling: TELLING,
  silentTimer({ self }, timer) {
    const me = nameOf(self);
    if (timer === 'retry') return `${me} has not waited long enough to ask again.`;
    return timer === 'heartbeatCheck' ? `${me} waits for no other leader any more.` : null;
  },
};

function addressed(roles: Cluster['roles']): Roles {
  const lists = Object.entries(roles).map(([role, names]) => [
    role,
    (names as readonly string[]).flatMap((name) => addressOf(name) ?? []),
  ]);
  return Object.fromEntries(lists);
}

function signOf(message: Message): Sign {
  switch (message.kind) {
    case 'propose':
      return 'request';
    case 'p1a':
      return 'prepare';
    case 'p1b':
      return sameBallot(message.promised, message.ballot) ? 'promise' : 'reject';
    case 'p2a':
      return 'accept';
    case 'p2b':
      return message.accepted ? 'accepted' : 'reject';
    case 'decision':
      return 'decided';
    case 'adopted':
      return 'promise';
    case 'preempted':
      return 'reject';
    case 'ping':
    case 'progress':
      return 'heartbeat';
    case 'pong':
      return 'heartbeat-reply';
    case 'lease':
      return 'pre-vote';
    case 'grant':
      return message.granted ? 'pre-vote-reply' : 'reject';
  }
}
