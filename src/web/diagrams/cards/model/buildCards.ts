import { listNodeButtons, nameNodeButton } from '#engine/session/sandbox/nodeButtons';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import { getServerContext } from '#engine/snapshot/serverView';
import { describeMessage, getPresenter } from '#protocols/registry/presenters';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import type { LeaderView } from '#protocols/shared/leaderViewModels';
import { nameMessageKind } from '#protocols/shared/numberMessages';
import { renderPhrase } from '#protocols/shared/phrase';
import { formatServers, formatShortValue, pluralize } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import type { CardsModel, Delivery, Line, NodeCard, ServerCard } from '../types.ts';
import { findElection, getProposal } from './election.ts';
import { createInboxFinder } from './inboxes.ts';
import { getMessageLine } from './messageLine.ts';
import { atEnd, bad, note, optional, strong, term, toVote } from './parts.ts';
import { getSlotRow, selectSlots } from './slotRows.ts';
import type { CardsSource } from './source.ts';

/** The most keys of a store that a card can list. */
const MAX_KEYS = 4;

/** Builds the row of cards for one moment of a Multi-Paxos run. */
export function buildCards(source: CardsSource): CardsModel {
  const { scenario, snapshot, records, eventIndex, terms } = source;
  const { world, protocol } = snapshot;
  const views = world.nodes.flatMap(
    ({ address }) =>
      getPresenter(protocol).leader?.getLeaderView(getServerContext(snapshot, address)) ?? [],
  );
  const { slots, foldedCount } = selectSlots(source, views);
  const miscounts = views.flatMap(({ server, leadership }) => {
    if (!leadership?.active) return [];
    const voters = slots.flatMap((slot) => getProposal(snapshot, server, slot)?.invalidVotes ?? []);
    const ballot = formatBallot(leadership.own);
    return voters.length > 0 ? { leader: server, ballot, voters: [...new Set(voters)] } : [];
  });
  // A miscount matters more than who elected the leader, and takes the same line.
  const election = miscounts.length > 0 ? null : findElection(source);
  const findInbox = createInboxFinder(source);
  const replicas = getReplicaViews(snapshot);
  const outcome = records.recordAt(eventIndex);
  const ended = outcome?.ended;
  const isRejected =
    ended?.how === 'received' &&
    outcome?.posted.some(({ wire }) => describeMessage(wire.message).category === 'reject');

  function toNode(id: Address): NodeCard {
    const name = formatAddress(id);
    const all = listNodeButtons(records.getCurrentRun().run, snapshot, id);
    const buttons = all.map((button) => ({
      name: renderPhrase(nameNodeButton(id, button), terms.name),
      line: [
        ...(all.length > 1 ? [] : [term(name)]),
        term(renderPhrase(button.deed, terms.name), button.brief),
      ],
    }));
    return { id, name, buttons, inbox: findInbox(id) };
  }

  function getBanner({ server }: LeaderView): Line {
    for (const { leader, ballot, voters } of miscounts) {
      if (leader === server)
        return [bad(note(`wrongly counts a vote of ${formatServers(voters)}`, 'miscounts votes'))];
      if (voters.includes(server))
        return [bad(note(`never cast that vote in ${ballot}`, 'cast no such vote'))];
    }
    if (!election) return [];
    const leader = formatAddress(election.leader);
    const not = election.majority.includes(server) ? '' : 'not ';
    // Under a bug, too few servers can elect a leader.
    if (election.majority.length <= views.length / 2) return [term(`${not}heard by ${leader}`)];
    return [term(`${not}in ${leader}’s election majority`, `${not}in ${leader}’s majority`)];
  }

  /** Returns what stands beside a server's promise: a rejection, a tally, or the title of the votes. */
  function getBesidePromise({ server, leadership }: LeaderView): Line {
    if (isRejected && ended?.wire.to === server) {
      const { name, ballot } = describeMessage(ended.wire.message);
      const tag = formatBallot(ballot);
      return [
        bad(note(`✕ rejects ${nameMessageKind(name, terms.name)} ${tag}`, `✕ rejects ${tag}`)),
      ];
    }
    const isNumbered = terms.name === 'numbered';
    if (leadership?.leaderStatus === 'electing' && leadership.promises.length > 0) {
      const title = isNumbered ? term('P1B from', 'P1B') : term('promises from', 'from');
      return [title, ...leadership.promises.map((one) => toVote(one))];
    }
    const hasVotes =
      leadership?.active && slots.some((slot) => getProposal(snapshot, server, slot));
    const votes = isNumbered ? 'P2Bs' : 'votes';
    const needed = leadership?.majority;
    return hasVotes
      ? [term(`${votes} counted (${needed} needed)`, `needs ${needed} ${votes}`)]
      : [];
  }

  function getFoot({ server, executed }: LeaderView): Line {
    const entries = replicas[server - 1]?.entries ?? [];
    const count = pluralize(entries.length, 'key');
    const keys = entries.slice(0, MAX_KEYS).map((entry) => entry.map(formatShortValue).join('='));
    const store = entries.length > MAX_KEYS ? count : keys.join(', ') || 'empty';
    // The values of a typed log need not be operations, and then "empty" would look wrong.
    const hasStore =
      entries.length > 0 || (executed > 0 && world.clerks.length > 0 && !scenario.prelude);
    const folded = term(pluralize(foldedCount, 'more slot'), `+${pluralize(foldedCount, 'slot')}`);
    return [
      ...(hasStore ? [term('store:'), strong(store, count)] : []),
      ...atEnd(foldedCount > 0 ? [folded] : []),
    ];
  }

  function getPartInLatest(server: Address): ServerCard['latest'] {
    if (!views.some((one) => one.server === outcome?.node)) return null;
    if (outcome?.node === server) return isRejected ? 'rejected' : 'acted';
    return ended?.wire.from === server ? 'sent' : 'none';
  }

  function toServer(view: LeaderView): ServerCard {
    const { server, status, adopted, leadership } = view;
    const node = toNode(server);
    return {
      ...node,
      status,
      isLeader: leadership?.active ?? false,
      latest: getPartInLatest(server),
      isInMajority: election?.majority.includes(server) ?? false,
      banner: getBanner(view),
      head: [strong(node.name), ...atEnd([term(describeRole(view, views))])],
      promise: [
        optional(term(terms.promised)),
        strong(adopted ? formatBallot(adopted) : 'nothing'),
        ...atEnd(getBesidePromise(view)),
      ],
      rows: slots.map((slot) => getSlotRow(source, view, election, slot)),
      foot: getFoot(view),
    };
  }

  function getDelivery(): Delivery | null {
    if (!ended || ended.how === 'dropped') return null;
    const { from, to, message } = ended.wire;
    const fate = ended.how === 'crashed' ? '✕ lost' : isRejected ? '✕ rejected' : null;
    const line = [
      term(`${formatAddress(from)} → ${formatAddress(to)}:`),
      ...getMessageLine(source, message),
      ...(fate ? [bad(note(fate, '✕'))] : []),
    ];
    return {
      from,
      to,
      line,
      isBad: fate !== null || describeMessage(message).category === 'reject',
    };
  }

  const servers = views.map(toServer);
  const hasStar = servers.some(({ rows }) => rows.some(({ isChosen }) => isChosen));
  const hasBystander = servers.some(({ latest }) => latest === 'none');
  const hasQuiet = servers.some(({ inbox }) =>
    inbox.messages.some(({ isQuiet, isWaiting }) => isQuiet && isWaiting),
  );
  return {
    eventIndex,
    servers,
    clients: world.clerks.map(({ address }) => toNode(address)),
    delivery: getDelivery(),
    key: [
      ...(hasStar ? [term(`★ ${terms.chosen}`)] : []),
      ...(hasBystander ? [term('faint heading: not in the latest event', '')] : []),
      ...(hasQuiet ? [term('outlined message: less important', '')] : []),
      term('1.S2: ballot 1 of S2', ''),
    ],
  };
}

function describeRole(
  { status, lost, leadership }: LeaderView,
  all: readonly LeaderView[],
): string {
  if (status === 'paused') return 'suspended';
  if (!leadership) return lost ? 'crashed, disk lost' : 'crashed';
  const { leaderStatus, believedLeader, own } = leadership;
  if (leaderStatus === 'following')
    return believedLeader ? `follows ${formatAddress(believedLeader)}` : 'knows no leader';
  if (leaderStatus !== 'leading') return leaderStatus === 'electing' ? 'candidate' : 'backs off';
  const hasSuccessor = all.some(
    (other) => other.leadership?.active && compareBallots(other.leadership.own, own) > 0,
  );
  return hasSuccessor ? 'thinks it leads' : 'leads';
}
