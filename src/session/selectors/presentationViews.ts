import { formatMessageSlots, isReplyMessage } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import type { Value } from '../../paxos/value';
import type { ServerView } from '../../paxos/viewModels';
import type { Vote } from '../../paxos/vote';
import { describeMessage } from '../../protocols/presenters';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import type { Envelope } from '../../sim/world';
import { getMessageTag, sharesBallotAcrossSlots } from './messageLabels';
import { getServerView } from './serverView';

/** The state of one server in one slot, as shown in the presentation. */
export interface PresentationServerView
  extends Pick<ServerView, 'status' | 'promised' | 'decided' | 'activity' | 'roles' | 'gone'> {
  readonly vote: Vote | null;
  readonly leads: boolean;
}

export function getPresentationServerView(
  snapshot: Snapshot,
  server: Address,
  seq: number,
): PresentationServerView {
  const { status, promised, accepted, decided, activity, leadership, roles, gone } = getServerView(
    snapshot,
    server,
    seq,
  );
  const leads = leadership?.active ?? false;
  return { status, promised, vote: accepted, decided, activity, leads, roles, gone };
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
  const label = describeMessage(message).name;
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

/** Without a leader, a single instance is plain single-decree Paxos and needs no label. */
const hasSingleInstance = ({ protocol, facts }: Snapshot): boolean =>
  !getProtocol(protocol).hasLeader && facts.instances.size < 2;

/** The accessible name, matching the visible label: "accept 1.S1, S1 to S3, slot 2". */
export function getPresentationMessageName(
  snapshot: Snapshot,
  { from, to, message }: Envelope<ClusterMessage>,
): string {
  const name = [describeMessage(message).name, getMessageTag(message)].filter(Boolean).join(' ');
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
  const { values, reports } = describeMessage(message);
  const carried = isReplyMessage(message) ? reports : values;
  const namesSlots = sharesBallotAcrossSlots(message);
  const unnamed = reports.length > 0 ? 'voted' : '';
  return carried.map(({ slot, value }) => ({ of: namesSlots ? `slot ${slot}` : unnamed, value }));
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
