import { formatMessageSlots, getMessageCategory, isRejection } from '../../cluster/messages';
import type { MessageCategory } from '../../cluster/protocol';
import { getSlotState } from '../../cluster/serverQueries';
import type { ProtocolName } from '../../cluster/settings';
import type { ClusterMessage } from '../../cluster/world';
import type { Ballot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import type { Envelope } from '../../sim/world';
import { getPmmcServer } from './foldedView';
import { inspectBasicServer } from './inspector';
import { getLeaderView, getSlotView } from './leaderView';
import { getServerData } from './logCells';
import { getMessageTag } from './messageLabels';
import { PROTOCOL_TRAITS } from './protocolLabels';
import {
  ALL_SERVER_ROLES,
  formatServerRoles,
  getServerRoles,
  type ServerRole,
} from './serverRoles';
import { getSlotEntries } from './slotLists';

/** The state of one server in one slot, as shown in the presentation. */
export interface PresentationServerView {
  readonly status: 'up' | 'crashed' | 'paused';
  readonly promised: Ballot | null;
  readonly vote: Vote | null;
  readonly decided: Value | null;
  /** Two or three words; empty if the server only replies. */
  readonly activity: string;
  readonly leads: boolean;
  /** Shown if servers have different roles. */
  readonly roles: readonly ServerRole[];
  /** The slot is garbage-collected, or the disk is lost. */
  readonly gone: 'forgotten' | 'lost' | null;
}

export function getPresentationServerView(
  snapshot: Snapshot,
  server: Address,
  seq: number,
): PresentationServerView {
  return SERVER_VIEW_BUILDERS[snapshot.protocol](snapshot, server, seq);
}

const SERVER_VIEW_BUILDERS: Readonly<Record<ProtocolName, typeof getBasicServerView>> = {
  basic: getBasicServerView,
  multi: getLeaderServerView,
  pmmc: getLeaderServerView,
};

function getBasicServerView(
  snapshot: Snapshot,
  server: Address,
  seq: number,
): PresentationServerView {
  const { status, acceptor, learner, proposer, forgotten } = inspectBasicServer(snapshot, {
    server,
    seq,
  });
  const serverData = getServerData(snapshot, server);
  return {
    status,
    promised: acceptor.promised,
    vote: acceptor.vote,
    decided: learner.value,
    activity: proposer && status === 'up' ? describeProposer(proposer) : '',
    leads: false,
    roles: ALL_SERVER_ROLES,
    gone: serverData === null ? 'lost' : forgotten ? 'forgotten' : null,
  };
}

function describeProposer(proposer: {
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

function getLeaderServerView(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): PresentationServerView {
  const { status, adopted, leadership, lost, cleared } = getLeaderView(snapshot, server);
  const { vote, decided, proposal } = getSlotView(snapshot, server, slot);
  const roles = getServerRoles(snapshot, server);
  const isLeading = leadership?.leaderStatus === 'leading';
  const votes =
    isLeading && proposal && decided === null
      ? `${proposal.votes.length} of ${proposal.majority} votes`
      : isLeading
        ? 'leads'
        : '';
  const elects =
    leadership?.leaderStatus === 'electing'
      ? `${leadership.promises.length} of ${leadership.majority} promises`
      : '';
  const pauses = leadership?.leaderStatus === 'backing off' && 'pauses';
  const tenant = getPmmcServer(snapshot, server)?.tenant;
  const leases =
    tenant?.value === 'holding'
      ? 'has the lease'
      : tenant?.context.term?.isTooShort && 'lease too short';
  return {
    status,
    promised: adopted,
    vote: vote ?? getSlotState(getServerData(snapshot, server), slot)?.vote ?? null,
    decided,
    activity: leases || elects || votes || pauses || formatServerRoles(roles),
    leads: isLeading,
    roles,
    gone: lost ? 'lost' : slot <= cleared ? 'forgotten' : null,
  };
}

/** A value in a message. `of` names its slot if the message covers several. */
export interface CarriedValue {
  readonly of: string;
  readonly value: Value;
}

/** Kept short enough to read from the back of a lecture hall. */
export interface PresentationMessageView {
  readonly label: string;
  readonly ballot: string;
  readonly carries: readonly CarriedValue[];
  /** The number of values not listed in `carries`. */
  readonly omittedCount: number;
}

const MAX_CARRIED = 3;

export function getPresentationMessageView(message: ClusterMessage): PresentationMessageView {
  const carried = carriedBy(message);
  const [only, other] = carried;
  const label = getMessageLabel(message);
  // Replicas' messages have slots but no ballots.
  if (only && !other && getMessageTag(message) === '')
    return { label, ballot: only.of, carries: [{ ...only, of: '' }], omittedCount: 0 };
  return {
    label,
    ballot: getMessageTag(message),
    carries: carried.slice(0, MAX_CARRIED),
    omittedCount: Math.max(0, carried.length - MAX_CARRIED),
  };
}

/** Labels are the same in all protocols, so a P2A is an "accept". */
const CATEGORY_LABELS: Partial<Record<MessageCategory, string>> = {
  reject: 'refusal',
  'heartbeat-reply': 'alive too',
  heartbeat: 'alive',
  'pre-vote': 'leader?',
  ack: 'known',
};

/** For kinds that their category does not describe well. */
const KIND_LABELS: Partial<Record<ClusterMessage['kind'], string>> = {
  propose: 'propose',
  ping: 'alive?',
  pong: 'alive',
  progress: 'progress',
  lease: 'lease?',
  grant: 'lease',
};

function getMessageLabel(message: ClusterMessage): string {
  if (message.kind === 'pre-vote-reply') return message.isLed ? 'has a leader' : 'hears none';
  if (message.kind === 'propose') return message.kind;
  const sign = getMessageCategory(message);
  const label = CATEGORY_LABELS[sign] ?? sign;
  return sign === 'reject' ? label : (KIND_LABELS[message.kind] ?? label);
}

/** A single instance needs no label. */
const hasSingleInstance = ({ protocol, facts }: Snapshot): boolean =>
  PROTOCOL_TRAITS[protocol].isPerInstance && facts.instances.size < 2;

/** The accessible name, matching the visible label: "accept 1.S1, S1 to S3, slot 2". */
export function getPresentationMessageName(
  snapshot: Snapshot,
  { from, to, message }: Envelope<ClusterMessage>,
): string {
  const name = [getMessageLabel(message), getMessageTag(message)].filter(Boolean).join(' ');
  const place = hasSingleInstance(snapshot) ? null : formatMessageSlots(message);
  return `${name}, ${formatAddress(from)} to ${formatAddress(to)}${place ? `, ${place}` : ''}`;
}

const REQUEST_NAMES: Readonly<Record<string, string>> = { '1A': 'prepare', '2A': 'accept' };

/** Rewords a sandbox event description, replacing P1A, P2A and their replies with plain names. */
export function simplifyForPresentation(snapshot: Snapshot, text: string): string {
  const simplified = text.replace(
    /\bP([12][AB])\b/gi,
    (_, kind) => REQUEST_NAMES[kind.toUpperCase()] ?? 'answer',
  );
  return hasSingleInstance(snapshot) ? simplified.replace(/ in instance \d+\b/, '') : simplified;
}

function carriedBy(message: ClusterMessage): readonly CarriedValue[] {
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
      return isRejection(message)
        ? []
        : getSlotEntries(message.accepted).map(([slot, { value }]) => ({
            of: `slot ${slot}`,
            value,
          }));
    case 'decision':
      return message.values.map((value, i) => ({ of: `slot ${message.first + i}`, value }));
    default:
      return [];
  }
}

/** The operation of a request, or the result of a reply. */
export function formatPresentationCall(message: ClusterMessage): string {
  if (message.kind === 'request') {
    const { op, key, value } = message.operation;
    return op === 'get' ? `get ${key}` : `${key} ${op === 'put' ? '=' : '+='} ${value}`;
  }
  return message.kind === 'reply' ? (message.result ?? 'reply') : '';
}

/** Distinguishes competing accept requests. Null unless the message carries exactly one value. */
export function getSingleCarriedValue(message: ClusterMessage): Value | null {
  const [first, ...more] = carriedBy(message);
  return first && more.length === 0 ? first.value : null;
}
