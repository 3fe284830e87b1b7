/* Finds the messages that wait for each server and client. */

import { greatest, group } from 'd3-array';
import type { TracedMessage } from '#engine/history/runTrace';
import { getMessageAccessibleName, isHeartbeat } from '#engine/snapshot/messageTitles';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getServerView } from '#engine/snapshot/serverView';
import { binarySearchFirst } from '#lib/binarySearch';
import { describeMessage } from '#protocols/registry/presenters';
import { type Ballot, compareBallots, maxBallot } from '#protocols/shared/ballot';
import { renderPhrase } from '#protocols/shared/phrase';
import { type Address, formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import { getNode, isHeld } from '#simulator/world';
import type { Inbox, InboxMessage, Line, Stay } from '../types.ts';
import { getMessageLine } from './messageLine.ts';
import { atEnd, bad, flag, readLine, term } from './parts.ts';
import type { CardsSource } from './source.ts';

const ENDS: Readonly<Record<string, string>> = { received: 'just delivered', dropped: 'dropped' };

/** Returns a function that builds the inbox of a server or a client. */
export function createInboxFinder(source: CardsSource): (node: Address) => Inbox {
  const { trace, eventIndex, snapshot, terms } = source;
  const { world } = snapshot;
  const sent = group(trace.messages.slice(0, world.sent), ({ to }) => to);
  const leaders = getLeaders(world);
  const elections = trace.notables.filter(({ kind }) => kind === 'lead');
  const promises = world.nodes.map(({ address }) => getServerView(snapshot, address, 1).promised);
  const newest = greatest(promises, compareBallots) ?? null;

  const getEnd = ({ endEventIndex }: TracedMessage): number =>
    endEventIndex !== null && endEventIndex <= eventIndex ? endEventIndex : Infinity;

  function toStay(traced: TracedMessage): Stay {
    const { id, from, to, message, sentEventIndex } = traced;
    const series = isHeartbeat(message) ? `${message.kind} ${from}` : null;
    // A place must not depend on later events, so this asks who had last been elected at the time.
    const count = binarySearchFirst(
      elections.length,
      (i) => (elections[i]?.eventIndex ?? 0) > sentEventIndex,
    );
    const isSpare = message.kind === 'request' && elections[count - 1]?.server !== to;
    const until = getEnd(traced);
    const isMinor = series !== null || isSpare || until === sentEventIndex;
    return { id, from: sentEventIndex, until, isMinor, series };
  }

  function listFlags({ id, from, to }: TracedMessage, isOld: boolean): Line {
    const { status } = getNode(world, to);
    return [
      ...(isOld ? [flag('old ballot', 'old')] : []),
      ...(isHeld(world, id) ? [flag('held')] : []),
      ...(isLinkCut(world.cuts, from, to) ? [bad(flag('link cut', 'cut'))] : []),
      ...(status === 'crashed' ? [bad(flag(`${formatAddress(to)} is down`, 'down'))] : []),
      ...(status === 'paused' ? [bad(flag('suspended', 'paused'))] : []),
    ];
  }

  function toMessage(traced: TracedMessage): InboxMessage {
    const { id, from, to, message, fate, sentEventIndex } = traced;
    const { category, ballot } = describeMessage(message);
    const promised = 'promised' in message ? (message.promised as Ballot | null) : null;
    const isOld = ballot !== null && compareBallots(maxBallot(ballot, promised), newest) < 0;
    const isWaiting = getEnd(traced) === Infinity;
    const hasLeft = !isWaiting && getEnd(traced) > sentEventIndex;
    const loss = bad(fate === 'cut' ? flag('lost: link cut', 'cut') : flag('lost'));
    const line = [
      term(`from ${formatAddress(from)}:`, `${formatAddress(from)}:`),
      ...getMessageLine(source, message),
      ...atEnd(isWaiting ? listFlags(traced, isOld) : [loss]),
    ];
    const isSpare = category === 'request' && !leaders.includes(to);
    const isDown = getNode(world, to).status !== 'up';
    return {
      id,
      isWaiting,
      line: hasLeft ? [term(ENDS[fate] ?? 'lost')] : line,
      name: renderPhrase(getMessageAccessibleName(traced), terms.name),
      description: hasLeft ? '' : readLine(line),
      isRejection: category === 'reject',
      isQuiet: isHeartbeat(message) || isSpare || isOld || isDown,
    };
  }

  return (node) => {
    const all = sent.get(node) ?? [];
    // Going back from the present, find the latest moment at which the inbox was empty.
    let [start, since] = [all.length, eventIndex];
    for (let i = all.length - 1; i >= 0; i--) {
      const traced = all[i] as TracedMessage;
      if (getEnd(traced) >= since) [start, since] = [i, traced.sentEventIndex];
    }
    const recent = all.slice(start);
    return {
      stays: recent.map(toStay),
      messages: recent.filter((one) => getEnd(one) >= eventIndex).map(toMessage),
    };
  };
}
