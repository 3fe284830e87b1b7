import { getMainViolation } from '../../check/mainViolation';
import { getSlotFacts } from '../../check/recordFacts';
import { getMessageCategory } from '../../cluster/messages';
import { getPresenter, withMessageAsRead } from '../../cluster/presenters';
import { renderPhrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { majoritySize } from '../../paxos/quorum';
import type { Value } from '../../paxos/value';
import type { MessageCategory, ServerView } from '../../paxos/viewModels';
import { getProtocol } from '../../protocols/registry';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos';
import type { Scenario } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { getLessonTopics } from '../../session/lessonTopics';
import { getProtocolLabels } from '../../session/narration/protocolLabels';
import {
  nameConflictingValues,
  summarizeViolation,
} from '../../session/narration/violationSummaries';
import type { Preferences } from '../../session/preferences';
import { getServerView } from '../../session/queries/serverView';
import { getValueBadge } from '../../session/queries/valueBadges';
import { getSlides } from '../../session/slides';
import { type Address, formatAddress } from '../../sim/address';
import { toPlainText } from '../../ui/diagrams/cluster/Line';
import type {
  ClusterModel,
  Density,
  MessageModel,
  TextLine,
} from '../../ui/diagrams/cluster/model';
import { BOX_LINES } from '../../ui/diagrams/cluster/textLayout';
import { type DrawnMessage, getMessageLines } from './messageModels';
import { getRoleGroups } from './roleGroups';
import { getServerModel, strong, type TextContext, term } from './serverModels';

const REPLIES: readonly MessageCategory[] = ['promise', 'accepted', 'ack', 'heartbeat-reply'];

export interface ClusterModelOptions {
  readonly scenario: Scenario;
  readonly snapshot: Snapshot;
  readonly slot: number;
  readonly density: Density;
  readonly preferences: Pick<Preferences, 'words' | 'observer'>;
  /** The most important first. */
  readonly messages: readonly DrawnMessage[];
  readonly quorums?: readonly (readonly Address[])[];
  /** A slide also draws an idle client, or the slot of a run that has only one, if this mentions it. */
  readonly caption?: string | null;
  getMessageName(message: DrawnMessage): string;
  isMinor?(message: DrawnMessage): boolean;
}

/** Describes one snapshot for the cluster diagram. */
export function buildClusterModel(options: ClusterModelOptions): ClusterModel {
  const { scenario, snapshot, slot, density, preferences } = options;
  const { world, protocol } = snapshot;
  const terms = getProtocolLabels(protocol, preferences.words);
  const isPresentation = density === 'presentation';
  const showsOnlyDecisions = isPresentation && isBeforePaxos(scenario);
  const violations = snapshot.violations.filter(
    ({ kind }) => !showsOnlyDecisions || kind === 'outcome',
  );
  const namesSlot =
    !isPresentation || slot !== terms.first || hasSeveralSlots(scenario, snapshot, terms.first);
  const context: TextContext = {
    namesSlot,
    omitsPreemption:
      isPresentation && !getSlides(scenario).some(({ text }) => /preempt/i.test(text)),
    showsOnlyDecisions,
    showsOwnValue: !namesSlot && !getProtocol(protocol).hasLeader,
    terms,
    slot,
    showsDone: isPresentation && getLessonTopics(scenario).garbageCollection,
    offersRestart: !isPresentation,
    formatValue: (value) => ({ ...getValueBadge(scenario, value), kind: 'value' }),
  };
  const views = world.nodes.map(({ address }) => getServerView(snapshot, address, slot));
  const violation = getMainViolation(violations);
  // A decision without a majority loses its tick, whichever broken rule the banner names.
  const marked = violations.filter(
    (one) =>
      one === violation || (violation?.kind === 'rule' && one.property === 'SD-learned-chosen'),
  );
  const groups = getRoleGroups(scenario);
  const { chosen, ballots } = getSlotFacts(snapshot.facts, slot);
  // The label of the majority that chose a value names it.
  const unnamed = new Set(preferences.observer ? chosen.map(({ value }) => value) : []);
  const quorums = (options.quorums ?? []).map((servers) => {
    const value = ballots.find(
      (one) => unnamed.has(one.value) && servers.every((id) => one.acceptors.includes(id)),
    )?.value;
    const names = servers.map(formatAddress).join(', ');
    if (!isMajority(servers, views)) return { servers, label: [strong(`quorum: ${names}`)] };
    if (value === undefined) return { servers, label: [strong(`majority: ${names}`)] };
    unnamed.delete(value);
    return { servers, label: [...getChosenLine([value], context), strong(`by ${names}`)] };
  });
  return {
    servers: views.map((view, i) =>
      getServerModel(
        view,
        marked,
        context,
        groups.find(({ members }) => members.includes(i))?.roles ?? null,
      ),
    ),
    clients: world.clerks.map(({ address }) => ({
      id: address,
      name: formatAddress(address),
      isHidden: isPresentation && !isClientInvolved(address, options),
    })),
    messages: separateDuplicates(
      options.messages.map((drawn) =>
        getMessageModel(withMessageAsRead(drawn, world), options, context),
      ),
    ),
    slotLabel: namesSlot ? `${terms.position} ${slot}` : null,
    // Separate roles need a line for their names, or for a scout or commander.
    cardLines: getPresenter(protocol).getRoles ? 4 + BOX_LINES : showsOnlyDecisions ? 1 : 3,
    groups,
    cuts: world.cuts,
    quorums,
    chosen: unnamed.size > 0 ? getChosenLine([...unnamed], context) : null,
    violation: violation && {
      kind: violation.kind,
      detail:
        nameConflictingValues(violation, context.formatValue, namesSlot ? terms.position : null) ??
        `${capitalize(renderPhrase(summarizeViolation(violation), preferences.words))}.`,
    },
  };
}

const isClientInvolved = (client: Address, { caption, messages }: ClusterModelOptions): boolean =>
  messages.some(({ from, to }) => from === client || to === client) ||
  (caption ?? '').split(/\W/).includes(formatAddress(client));

function getMessageModel(
  drawn: DrawnMessage,
  options: ClusterModelOptions,
  context: TextContext,
): MessageModel {
  const { id, from, to, state } = drawn;
  const isPresentation = options.density === 'presentation';
  const category = getMessageCategory(drawn.message);
  // An accept stays in flight for several slides, so its label does not depend on the caption.
  const namesSlot =
    context.namesSlot || (category !== 'accept' && /\bslot/.test(options.caption ?? ''));
  const lines = getMessageLines(drawn, { ...context, namesSlot }, isPresentation);
  // A slide has room to show that each server answers for itself.
  const isSharedReply = !isPresentation && REPLIES.includes(category);
  return {
    id,
    from,
    to,
    state,
    accessibleName: `${options.getMessageName(drawn)}${state === 'in-flight' ? '' : `, ${state}`}`,
    category,
    isMinor: options.isMinor?.(drawn) ?? false,
    lines,
    group: `${toPlainText(lines)} ${isSharedReply ? `to ${to}` : `from ${from}`}`,
  };
}

/** A second copy on the same link is no part of a broadcast, so it keeps its own label. */
function separateDuplicates(messages: readonly MessageModel[]): readonly MessageModel[] {
  const copies = new Map<string, number>();
  return messages.map((message) => {
    const key = `${message.from} ${message.to} ${message.group}`;
    const copy = copies.get(key) ?? 0;
    copies.set(key, copy + 1);
    return copy === 0 ? message : { ...message, group: `${message.group}, copy ${copy}` };
  });
}

/** Otherwise naming the slot tells nothing. Without a leader, clients are there to fill a log. */
function hasSeveralSlots(
  scenario: Scenario,
  { protocol, world, facts }: Snapshot,
  first: number,
): boolean {
  return (
    (world.clerks.length > 0 && !getProtocol(protocol).hasLeader) ||
    facts.instances.size > 1 ||
    getLessonTopics(scenario).slots.some((slot) => slot > first)
  );
}

function isMajority(servers: readonly Address[], views: readonly ServerView[]): boolean {
  const acceptors = views.filter(({ roles }) => roles.includes('acceptor'));
  const members = acceptors.filter(({ address }) => servers.includes(address));
  return members.length >= majoritySize(acceptors.length);
}

function getChosenLine(values: readonly Value[], { terms, formatValue }: TextContext): TextLine {
  return [
    strong('★'),
    ...values.flatMap((value, i) => [...(i > 0 ? [term('and')] : []), formatValue(value)]),
    strong(`${values.length > 1 ? 'are' : 'is'} ${terms.chosen}`),
  ];
}
