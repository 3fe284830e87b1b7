import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { formatList } from '#protocols/shared/ruleText';
import type { ServerView } from '#protocols/shared/viewModels';
import { type Address, formatAddress } from '#simulator/address';
import { formatValueLabel } from '../../narration/facts/valueBadges.ts';

/**
 * Describes an acceptor's state, such as "promised 2.S3, accepted a=x in 1.S1". Returns null if it
 * has neither promised nor accepted anything, or has forgotten the slot.
 */
function describeAcceptor(server: ServerView, terms: ProtocolLabels): string | null {
  const { promised, accepted, gone } = server;
  if (gone || !(promised || accepted)) return null;
  const promise = `${terms.promised} ${promised ? formatBallot(promised) : 'nothing'}`;
  if (!accepted) return promise;
  const vote = `${terms.accepted} ${formatValueLabel(accepted.value)}`;
  // A narrow strip has no room to name one ballot twice.
  const isInPromisedBallot = isSameBallot(accepted.ballot, promised);
  return `${promise}, ${vote}${isInPromisedBallot ? '' : ` in ${formatBallot(accepted.ballot)}`}`;
}

const formatReplies = (servers: readonly Address[]): string =>
  servers.length > 0 ? formatList(servers.map(formatAddress)) : 'nobody';

/**
 * Describes the current values of a role's main variables at one server, in the slot that `server`
 * is about. Returns null if there is nothing to show.
 */
export function describeRoleVariables(
  role: string,
  server: ServerView,
  terms: ProtocolLabels,
): string | null {
  const { round, leadership, scouts, commanders, decided, gone, slot } = server;
  if (role === 'acceptor') return describeAcceptor(server, terms);
  if (role === 'leader' && leadership)
    return `own ballot ${formatBallot(leadership.own)}, highest seen ${formatBallot(leadership.seen)}`;
  if (role === 'learner' || role === 'replica') {
    const value = decided === null ? 'nothing' : formatValueLabel(decided);
    return gone ? null : `${terms.decided} ${value} in ${terms.position} ${slot}`;
  }
  const counting = {
    proposer: round,
    scout: scouts.at(-1),
    commander: commanders.find((one) => one.slot === slot),
  }[role];
  if (!counting) return null;
  return `ballot ${formatBallot(counting.ballot)}, replies from ${formatReplies(counting.replies)}, needs ${counting.majority}`;
}
