import { type Address, nameOf } from '../../base/address';
import { isRefusal, placeOf, signOf } from '../../cluster/messages';
import type { Sign } from '../../cluster/protocol';
import { positionIn } from '../../cluster/reading';
import type { ProtocolName } from '../../cluster/settings';
import type { ClusterMessage } from '../../cluster/world';
import type { Ballot } from '../../protocol/ballot';
import type { Value } from '../../protocol/value';
import type { Vote } from '../../protocol/vote';
import type { Moment } from '../../scenarios/run';
import type { Wire } from '../../sim/world';
import { remainsOf } from './cells';
import { rolesServer } from './foldedView';
import { inspectServer } from './inspect';
import { leaderView, slotView } from './leaderView';
import { ALL_ROLES, type LivingRole, partWords, rolesOf } from './livingRoles';
import { tagOf } from './messageWords';
import { PROTOCOLS } from './protocolWords';
import { entriesOf } from './slotLists';

/** What a lecture hall has to see of one server, in one instance or slot. */
export interface ServerOnStage {
  readonly status: 'up' | 'crashed' | 'paused';
  readonly promised: Ballot | null;
  readonly vote: Vote | null;
  readonly decided: Value | null;
  /** What it is at, in two or three words; empty when it only answers. */
  readonly doing: string;
  readonly leads: boolean;
  /** What it is, where servers are not all alike. */
  readonly roles: readonly LivingRole[];
  /** Nothing is kept there any more, or nothing is left on its disk. */
  readonly gone: 'forgotten' | 'lost' | null;
}

export function serverOnStage(moment: Moment, server: Address, seq: number): ServerOnStage {
  return SERVERS[moment.protocol](moment, server, seq);
}

const SERVERS: Readonly<Record<ProtocolName, typeof peerOnStage>> = {
  basic: peerOnStage,
  multi: leaderOnStage,
  pmmc: leaderOnStage,
};

function peerOnStage(moment: Moment, server: Address, seq: number): ServerOnStage {
  const { status, acceptor, learner, proposer, forgotten } = inspectServer(moment, { server, seq });
  const remains = remainsOf(moment, server);
  return {
    status,
    promised: acceptor.promised,
    vote: acceptor.vote,
    decided: learner.value,
    doing: proposer && status === 'up' ? campaign(proposer) : '',
    leads: false,
    roles: ALL_ROLES,
    gone: remains === null ? 'lost' : forgotten ? 'forgotten' : null,
  };
}

function campaign(proposer: {
  readonly state: string;
  readonly promises: number;
  readonly acceptances: number;
  readonly majority: number;
}): string {
  const { state, promises, acceptances, majority } = proposer;
  if (state === 'preparing') return `${promises} of ${majority} promises`;
  if (state === 'accepting') return `${acceptances} of ${majority} votes`;
  return state === 'outvoted' ? 'outvoted, waits' : '';
}

function leaderOnStage(moment: Moment, server: Address, slot: number): ServerOnStage {
  const { status, adopted, leadership, lost, cleared } = leaderView(moment, server);
  const { vote, decided, proposal } = slotView(moment, server, slot);
  const roles = rolesOf(moment, server);
  const isLeading = leadership?.part === 'leading';
  const votes =
    isLeading && proposal && decided === null
      ? `${proposal.votes.length} of ${proposal.majority} votes`
      : isLeading
        ? 'leads'
        : '';
  const elects =
    leadership?.part === 'electing'
      ? `${leadership.promises.length} of ${leadership.majority} promises`
      : '';
  const pauses = leadership?.part === 'backing off' && 'pauses';
  const tenant = rolesServer(moment, server)?.tenant;
  const leases =
    tenant?.value === 'holding'
      ? 'has the lease'
      : tenant?.context.term?.isTooShort && 'lease too short';
  return {
    status,
    promised: adopted,
    vote: vote ?? positionIn(remainsOf(moment, server), slot)?.vote ?? null,
    decided,
    doing: leases || elects || votes || pauses || partWords(roles),
    leads: isLeading,
    roles,
    gone: lost ? 'lost' : slot <= cleared ? 'forgotten' : null,
  };
}

/** A value in a message, and of which slot and ballot it is, where the message speaks of several. */
export interface Carried {
  readonly of: string;
  readonly value: Value;
}

/** What a message says, as short as it can be read from the last row. */
export interface MessageOnStage {
  readonly word: string;
  readonly ballot: string;
  readonly carries: readonly Carried[];
  /** How many more it carries. */
  readonly more: number;
}

const MOST_CARRIED = 3;

export function messageOnStage(message: ClusterMessage): MessageOnStage {
  const carried = carriedBy(message);
  const [only, other] = carried;
  const word = wordOf(message);
  // Replicas speak of slots, and know no ballots.
  if (only && !other && tagOf(message) === '')
    return { word, ballot: only.of, carries: [{ ...only, of: '' }], more: 0 };
  return {
    word,
    ballot: tagOf(message),
    carries: carried.slice(0, MOST_CARRIED),
    more: Math.max(0, carried.length - MOST_CARRIED),
  };
}

/** The same for both protocols: a P2A is an accept. */
const WORDS: Partial<Record<Sign, string>> = {
  reject: 'refusal',
  'heartbeat-reply': 'alive too',
  heartbeat: 'alive',
  'pre-vote': 'leader?',
  ack: 'known',
};

/** Where its part in the protocol is not the whole story. */
const OF_KIND: Partial<Record<ClusterMessage['kind'], string>> = {
  propose: 'propose',
  ping: 'alive?',
  pong: 'alive',
  progress: 'progress',
  lease: 'lease?',
  grant: 'lease',
};

function wordOf(message: ClusterMessage): string {
  if (message.kind === 'pre-vote-reply') return message.isLed ? 'has a leader' : 'hears none';
  if (message.kind === 'propose') return message.kind;
  const sign = signOf(message);
  const word = WORDS[sign] ?? sign;
  return sign === 'reject' ? word : (OF_KIND[message.kind] ?? word);
}

/** With one instance about, nobody asks which. */
const isOnly = ({ protocol, facts }: Moment): boolean =>
  PROTOCOLS[protocol].isPerInstance && facts.instances.size < 2;

/** "accept 1.S1, S1 to S3, slot 2": a message by the words that it wears. */
export function nameOnStage(moment: Moment, { from, to, message }: Wire<ClusterMessage>): string {
  const name = [wordOf(message), tagOf(message)].filter(Boolean).join(' ');
  const place = isOnly(moment) ? null : placeOf(message);
  return `${name}, ${nameOf(from)} to ${nameOf(to)}${place ? `, ${place}` : ''}`;
}

const ASKED: Readonly<Record<string, string>> = { '1A': 'prepare', '2A': 'accept' };

/** What the bench says of an event, in the words of the stage: papers and labs number the messages of a leader. */
export function toldOnStage(moment: Moment, text: string): string {
  const told = text.replace(
    /\bP([12][AB])\b/gi,
    (_, kind) => ASKED[kind.toUpperCase()] ?? 'answer',
  );
  return isOnly(moment) ? told.replace(/ in instance \d+\b/, '') : told;
}

function carriedBy(message: ClusterMessage): readonly Carried[] {
  switch (message.kind) {
    case 'accept':
    case 'decided':
      return [{ of: '', value: message.value }];
    case 'promise':
      return message.vote ? [{ of: 'voted', value: message.vote.value }] : [];
    case 'propose':
    case 'p2a':
      return [{ of: `slot ${message.slot}`, value: message.value }];
    case 'p1b':
      return isRefusal(message)
        ? []
        : entriesOf(message.accepted).map(([slot, { value }]) => ({ of: `slot ${slot}`, value }));
    case 'decision':
      return message.values.map((value, i) => ({ of: `slot ${message.first + i}`, value }));
    default:
      return [];
  }
}

/** What a call asks for, or its answer. */
export function callOnStage(message: ClusterMessage): string {
  if (message.kind === 'request') {
    const { op, key, value } = message.operation;
    return op === 'get' ? `get ${key}` : `${key} ${op === 'put' ? '=' : '+='} ${value}`;
  }
  return message.kind === 'reply' ? (message.result ?? 'reply') : '';
}

/** The value that a message carries, if it is one: what tells two rival accepts apart. */
export function valueIn(message: ClusterMessage): Value | null {
  const [first, ...more] = carriedBy(message);
  return first && more.length === 0 ? first.value : null;
}
