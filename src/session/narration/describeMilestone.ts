import { describeMessage } from '../../cluster/presenters';
import { getLastDecidedSlot, isHole, isProposingInSlot } from '../../cluster/serverQueries';
import { formatBallot } from '../../paxos/ballot';
import type { PhraseOrString } from '../../paxos/phrase';
import { joinPhrases, phrase, renderPhrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatServers, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import type { VocabularyName } from '../../paxos/vocabulary';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { ClusterMessage } from '../../protocol-api/world';
import { type ClusterOutcome, getServerState } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import { formatAddress } from '../../sim/address';
import type { Envelope } from '../../sim/world';
import type { BranchStep } from '../branches/branch';
import { getAdoptedBallot } from '../explanation/valueRoute';
import { isRejectedAccept, type MilestonePart } from '../playback/milestoneParts';
import type { Milestone } from '../playback/milestones';
import { getLogCell } from '../queries/logCells';
import { getHighestMin, getLogProgress } from '../queries/logMarkers';
import { findCarriedDone } from '../queries/minStanding';
import { describeEnvironment, summarizeEvent } from './eventSummary';
import { countWords, fitCaption } from './fitCaption';
import { describeSummaryItem } from './narrator';
import { getProtocolLabels } from './protocolLabels';
import { getLeaders } from './requestOutlook';

const MAX_WORDS = 20;

/** A part's sentence, and a shorter one for a caption that it has to share. */
type Wording = readonly [full: PhraseOrString, brief?: PhraseOrString];

/** The caption is read on every change of the session's state. */
const CAPTIONS = new WeakMap<Milestone, PhraseOrString>();

/** What happened at a milestone. If its parts do not all fit, the least important go. */
export function describeMilestone(milestone: Milestone, vocabulary: VocabularyName): string {
  const caption = CAPTIONS.get(milestone) ?? fitParts(milestone.parts);
  CAPTIONS.set(milestone, caption);
  return shorten(renderPhrase(caption, vocabulary));
}

/** A rule's own sentence may be too long. It then ends with the last clause that fits. */
function shorten(text: string): string {
  if (fits(text)) return text;
  const start = text.split(' ').slice(0, MAX_WORDS).join(' ');
  const end = Math.max(...[...`${start} `.matchAll(/[:;.] /g)].map(({ index }) => index));
  return end > 0 ? `${start.slice(0, end)}.` : text;
}

const fits = (text: PhraseOrString): boolean => countWords(text) <= MAX_WORDS;

function fitParts(parts: readonly MilestonePart[]): PhraseOrString {
  const [main, ...others] = putForgettingFirst(parts) as [MilestonePart, ...MilestonePart[]];
  const takeover = main.kind === 'elected' ? describeTakeover(main.step) : null;
  if (takeover) return takeover;
  const slots = parts.flatMap(({ kind, slot }) => (kind === 'min' ? [] : (slot ?? [])));
  const namesSlots = new Set(slots).size > 1;
  const [full, brief = full] = getWording(main, namesSlots) ?? [describeStep(main)];
  const optional = others.flatMap((part) => {
    const text = getWording(part, namesSlots)?.[1];
    return text ? [[{ part, text }]] : [];
  });
  const told = fitCaption(
    [{ part: main, text: main === parts[0] ? brief : full }],
    optional,
    MAX_WORDS,
    joinParts,
  );
  const detailed = joinParts(told.with(0, { part: main, text: full }));
  return fits(detailed) ? detailed : joinParts(told);
}

/** A run's first forgetting, and that of the slots which a hold-up has kept, is bigger news than a routine phase. */
function putForgettingFirst(parts: readonly MilestonePart[]): readonly MilestonePart[] {
  function isNews({ kind, step, slot = 0 }: MilestonePart): boolean {
    if (kind !== 'min') return false;
    const before = getHighestMin(step.before);
    return before === getProtocol(step.before.protocol).first || slot > before + 1;
  }
  const isRoutine = ({ kind, step, slot = -1 }: MilestonePart): boolean =>
    kind === 'min' || kind === 'prepare' || (kind === 'accept' && !isAdopted(step.outcome, slot));
  const news = parts.every(isRoutine) ? parts.find(isNews) : undefined;
  return news ? [news, ...parts.filter((part) => part !== news)] : parts;
}

/** Names the Done that has moved a server's Min: its own, or one that a message has brought. */
function describeForgetting({ outcome, before, after }: BranchStep, min: number): string {
  const node = outcome.node ?? 0;
  const server = formatAddress(node);
  const from = getLogProgress(before, node).firstKept;
  const slots = from === min - 1 ? `instance ${from}` : `instances ${from}–${min - 1}`;
  const result = `Min moves to ${min}: it forgets ${slots}.`;
  const wire = outcome.ended?.wire;
  const carried = wire && findCarriedDone(wire.message, min);
  const wasLastToFinish = (getLogProgress(before, node).done ?? -1) < min - 1;
  if (!carried || wasLastToFinish)
    return `${server} reaches Done ${getLogProgress(after, node).done}, so its ${result}`;
  const { kind } = wire.message;
  const name = ['prepare', 'promise', 'accept'].includes(kind) ? kind : 'message';
  return `${formatAddress(wire.from)}’s ${name} ${carried.isRelayed ? 'relays' : 'brings'} Done ${carried.done}, so ${server}’s ${result}`;
}

interface ToldPart {
  readonly part: MilestonePart;
  readonly text: PhraseOrString;
}

function joinParts(told: readonly ToldPart[]): PhraseOrString {
  const inOrder = told.toSorted((a, b) => a.part.step.eventIndex - b.part.step.eventIndex);
  return joinPhrases(
    inOrder.map(({ text }) => text),
    ' ',
  );
}

/** What a new leader adopts and what it fills with a no-op. Null if it does neither. */
function describeTakeover({ outcome, before, after }: BranchStep): string | null {
  if ((before.world.broken ?? []).length > 0) return null;
  const server = outcome.node ?? 0;
  // In PMMC, a leader's own acceptor may have promised a rival meanwhile.
  if (!getLeaders(after.world).includes(server))
    return `${formatAddress(server)} has promises from a majority, but a higher ballot preempts it at once.`;
  const { position } = getProtocolLabels(before.protocol);
  const accepts = outcome.posted
    .map(({ wire }) => describeMessage(wire.message))
    .filter(({ category }) => category === 'accept');
  const proposals = new Map(
    accepts.flatMap(({ values }) => values.map(({ slot, value }) => [slot, value] as const)),
  );
  const slots = [...proposals.keys()];
  const adopted = slots.filter((slot) => isAdopted(outcome, slot));
  const filled = slots.filter((slot) => proposals.get(slot) === NO_OP && !adopted.includes(slot));
  const name = (some: readonly number[]): string =>
    some.length === 1 ? `${position} ${some[0]}` : `${some.length} ${position}s`;
  const deeds: string[] = [];
  const [only, second] = adopted;
  if (only !== undefined) {
    const votes = second === undefined ? formatValue(proposals.get(only) ?? '') : 'earlier votes';
    deeds.push(`adopts ${votes} in ${name(adopted)}`);
  }
  if (filled.length > 0) deeds.push(`fills ${name(filled)} with a no-op`);
  return deeds.length > 0
    ? `${formatAddress(server)} is elected leader. It ${deeds.join(', and ')}.`
    : null;
}

const isAdopted = ({ explanations }: ClusterOutcome, slot: number): boolean =>
  explanations.some(
    ({ because }) => getAdoptedBallot(because) && Number(because.seq ?? because.slot) === slot,
  );

/** The event's own sentence, with a message that it lost if that fits. */
function describeStep({ kind, step }: MilestonePart): PhraseOrString {
  const { event, outcome, before, after } = step;
  // The headline is about the server's first move, which is soon out of date.
  if (event.type === 'restart' && kind === 'action') return describeEnvironment(step);
  const summary = summarizeEvent(event, outcome, before, after);
  const loss = summary.details.find(({ rule }) => rule === 'network.lost');
  const lost = loss && 'said' in loss ? loss.said : null;
  if (lost && kind === 'lost') return lost;
  const headline = describeSummaryItem(summary.headline);
  if (lost)
    return fits(phrase`${headline} ${lost}`)
      ? phrase`${headline} ${lost}`
      : phrase`${headline} The network loses it.`;
  return headline;
}

/**
 * Null where the rule that fired has to explain itself, as for a resend or under a bug.
 * @param namesSlot the caption covers several slots, so even a brief sentence names its own
 */
function getWording(part: MilestonePart, namesSlot: boolean): Wording | null {
  const { kind, step, slot = -1, sent } = part;
  const { outcome, after } = step;
  const server = formatAddress(outcome.node ?? 0);
  const labels = getProtocolLabels(after.protocol);
  const place = `${labels.position} ${slot}`;
  const briefPlace = namesSlot && slot >= 0 ? ` in ${place}` : '';
  const { chosen, learned } = getSlotFacts(after.facts, slot);
  const [choice, decision] = [chosen[0], learned.at(-1)];
  const hasBug = (after.world.broken ?? []).length > 0;
  const isResend = sent && describeMessage(sent.message).routine === 'retry';
  if (kind === 'reply' && sent) {
    const replies = `${server} replies to ${formatAddress(sent.to)}.`;
    const rules = outcome.explanations.map(({ rule }) => rule);
    if (hasBug) return [replies, replies];
    return rules.some((rule) => rule.endsWith('.duplicate'))
      ? [
          phrase`${server} has already applied the request, so it replies without applying it again.`,
          replies,
        ]
      : [
          phrase`${server} has applied the request, and replies to ${formatAddress(sent.to)}.`,
          replies,
        ];
  }
  if (kind === 'hole') {
    if (learned.length > 0)
      return [
        phrase`${server} has a hole in ${place}: it knows a later decision, but has missed this one.`,
        `${server} has a hole in ${place}.`,
      ];
    const hole = `${capitalize(place)} is a hole`;
    return [phrase`${hole}: a later ${labels.position} is decided, and it is not.`, `${hole}.`];
  }
  const stateBefore = getServerState(step.before.world, outcome.node ?? 0);
  const fillsHole = stateBefore !== null && slot >= 0 && isHole(stateBefore, slot);
  if (kind === 'catchUp' && decision && fillsHole)
    return [
      phrase`${server} catches up: it learns that ${formatValue(decision.value)} is decided in ${place}, which fills its hole.`,
      `${server} catches up${briefPlace}.`,
    ];
  if (kind === 'catchUp' && decision)
    return [
      phrase`${server} catches up: it learns that ${formatValue(decision.value)} is decided in ${place}.`,
      `${server} catches up${briefPlace}.`,
    ];
  if (kind === 'min') {
    const collects = `${server} garbage-collects up to ${labels.position} ${slot - 1}`;
    const hasMin = !getProtocol(after.protocol).hasLeader;
    const moves = hasMin ? `${server}’s Min moves to ${slot}.` : `${collects}.`;
    if (hasBug) return [moves, moves];
    return [
      hasMin
        ? describeForgetting(step, slot)
        : phrase`${collects}, which the replicas have applied.`,
      moves,
    ];
  }
  if (hasBug || isResend) return null;
  if (kind === 'rejected' && outcome.ended && isRejectedAccept(step)) {
    const { ballot } = describeMessage(outcome.ended.wire.message);
    return [describeStep(part), `${server} rejects accept ${formatBallot(ballot)}${briefPlace}.`];
  }
  if (kind === 'chosen' && choice) {
    const isChosen = phrase`${formatValue(choice.value)} is now chosen in ${place}`;
    const voters =
      choice.acceptors.length > 3 ? 'a majority' : formatServers(choice.acceptors.toSorted());
    const unseen = learned.length === 0 ? ' No server knows that yet.' : '';
    return [phrase`${isChosen}: ${voters} accepted it.${unseen}`, phrase`${isChosen}.`];
  }
  if (kind === 'decided' && decision) {
    const later = stateBefore && `${labels.position} ${getLastDecidedSlot(stateBefore)}`;
    // Beside a sentence on another hole, "fills a hole" would read as a contradiction.
    const remark =
      namesSlot && decision.value !== NO_OP ? `, after ${later}` : ', which fills a hole';
    const isDecided = phrase`${formatValue(decision.value)} is decided in ${place}${fillsHole ? remark : ''}`;
    return [
      phrase`${server} has heard that a majority accepted, so ${isDecided}.`,
      phrase`${isDecided}.`,
    ];
  }
  if (kind === 'elected')
    return [
      phrase`${server} is elected leader: a majority has promised its ballot.`,
      `${server} is elected leader.`,
    ];
  if (kind === 'prepare' && sent) return describePrepare(step, sent, place, briefPlace);
  return kind === 'accept' && sent ? describeAccept(step, sent, place, briefPlace) : null;
}

function describePrepare(
  { event, outcome, before, after }: BranchStep,
  sent: Envelope<ClusterMessage>,
  place: string,
  briefPlace: string,
): Wording | null {
  const { ballot, slots } = describeMessage(sent.message);
  const [server, sends] = [
    formatAddress(sent.from),
    `sends prepare with ballot ${formatBallot(ballot)}`,
  ];
  if (!slots)
    return [`${server} starts an election: it ${sends}.`, `${server} starts an election.`];
  const [old, now] = [before, after].map(({ world }) => getServerState(world, sent.from));
  if (old && isProposingInSlot(old, slots[0]))
    return [
      `${server} tries again in ${place}: it ${sends}.`,
      `${server} tries again${briefPlace}.`,
    ];
  const value = outcome.explanations.findLast(({ rule }) => rule === 'proposer.start')?.because.own;
  if (!now || typeof value !== 'string') return null;
  const proposes = `${server} proposes ${formatValue(value)} ${value === NO_OP && isHole(now, slots[0]) ? 'for the hole ' : ''}in ${place}`;
  // A server takes the instance after the last that it knows of, even if that is undecided.
  const previous = getLogCell(before, sent.from, slots[0] - 1).state;
  const skips =
    event.type !== 'call' && value !== NO_OP && ['promised', 'accepted'].includes(previous);
  const reason = skips ? `Instance ${slots[0] - 1} is in use, so ` : '';
  return [`${reason}${proposes}: it ${sends}.`, `${proposes}.`];
}

function describeAccept(
  { outcome, after }: BranchStep,
  sent: Envelope<ClusterMessage>,
  place: string,
  briefPlace: string,
): Wording | null {
  const [proposed] = describeMessage(sent.message).values;
  if (!proposed) return null;
  const [server, value] = [formatAddress(sent.from), formatValue(proposed.value)];
  if (isAdopted(outcome, proposed.slot))
    return [
      phrase`${server} learns that ${value} was already accepted in ${place}, so it must propose that value.`,
      `${server} must propose ${value} again${briefPlace}.`,
    ];
  if (!getProtocol(after.protocol).hasLeader)
    return [
      `${server} has promises from a majority, so it sends accept for its own value, ${value}${briefPlace && `,${briefPlace}`}.`,
      `${server} sends accept for ${value}${briefPlace}.`,
    ];
  if (getSlotFacts(after.facts, proposed.slot).learned.length > 0) return null;
  const proposes = `proposes ${value} in ${place}`;
  return [
    `${server} believes it leads, so it ${proposes} without another phase 1.`,
    `${server} ${proposes}.`,
  ];
}
