import { getMessageSlots } from '../../cluster/messages';
import { describeMessage, getPresenter } from '../../cluster/presenters';
import { getTouchedSlots, isHole } from '../../cluster/serverQueries';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { ClusterEvent, ClusterMessage, ClusterWorld } from '../../protocol-api/world';
import { getServerState } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import type { Address } from '../../sim/address';
import type { Envelope } from '../../sim/world';
import { findEnvelope } from '../../sim/world';
import type { BranchStep } from '../branches/branch';
import { isExternalEvent } from '../branches/externalEvents';
import type { PastAction } from '../explanation/recentEvents';
import { isMissed } from '../explanation/recentEvents';
import { isHeartbeat } from '../narration/messageTitles';
import { getHighestMin } from '../queries/logMarkers';
import { getMark, hasBusyClient, isVisibleChange } from './visibleChanges';

/** From the one that a caption tells first to the one that it leaves out first. */
export const MILESTONE_KINDS = [
  'violation',
  'action',
  'answered',
  'request',
  'chosen',
  'decided',
  'hole',
  'elected',
  'accept',
  'prepare',
  'reply',
  'lost',
  'rejected',
  'catchUp',
  'min',
  'caption',
] as const;

export type MilestoneKind = (typeof MILESTONE_KINDS)[number];

/** One thing that a step achieved. */
export interface MilestonePart {
  readonly kind: MilestoneKind;
  readonly step: BranchStep;
  /** For `min`, the new first slot. */
  readonly slot?: number | undefined;
  /** The message that was sent, for the kinds that are about one. */
  readonly sent?: Envelope<ClusterMessage> | undefined;
}

/** What a run stops and lingers at. Its caption stays through the replies and stragglers that follow. */
export interface Milestone {
  /** That of its first part. */
  readonly eventIndex: number;
  /** The most important first. */
  readonly parts: readonly MilestonePart[];
}

export const hasPart = (milestone: Milestone | null, kind: MilestoneKind): boolean =>
  milestone?.parts.some((part) => part.kind === kind) ?? false;

/** Whether the next event happens at the same instant as this step, and not because of it. */
export function fallTogether({ event, before, after }: BranchStep, next: ClusterEvent): boolean {
  if (next.at !== event.at || before.cue.saying !== after.cue.saying) return false;
  if (after.violations.length > before.violations.length) return false;
  if (isExternalEvent(event, before.world) || isExternalEvent(next, after.world)) return false;
  return next.type !== 'deliver' || findEnvelope(after.world, next.wire)?.sentAt !== next.at;
}

/**
 * Is given the steps of a run in order, those that fall together at once. Returns `repeat` if they only
 * try again what has been shown since the user's last action.
 */
export type MilestoneFinder = (steps: readonly BranchStep[]) => Milestone | 'repeat' | null;

const RETRIES: readonly MilestoneKind[] = [
  'request',
  'prepare',
  'accept',
  'elected',
  'rejected',
  'lost',
];
const SHOWN_ONCE: readonly MilestoneKind[] = [...RETRIES, 'reply', 'hole', 'catchUp'];

/** Whether nothing comes of it but another attempt, at a time when no client waits for one. */
export const isUnaskedRetry = ({ parts }: Milestone): boolean =>
  parts.every(({ kind, step }) => RETRIES.includes(kind) && !hasBusyClient(step.after.world));

/** Bounds the memory of a long run without actions. */
const MAX_REMEMBERED = 500;
const MAX_ACTIONS = 20;

export function createMilestoneFinder(): MilestoneFinder {
  const shown = new Set<string>();
  let actions: readonly PastAction[] = [];

  function isNew(part: MilestonePart): boolean {
    const { kind, step, slot, sent } = part;
    if (kind === 'action' || shown.size > MAX_REMEMBERED) shown.clear();
    if (!SHOWN_ONCE.includes(kind)) return true;
    const isOfServer = ['prepare', 'accept', 'elected', 'catchUp'].includes(kind);
    const message = sent?.message;
    const call = message?.kind === 'request' ? message.operation : message;
    // A first retry differs from the first attempt by its timer.
    const key = [
      kind,
      isOfServer && step.outcome.node,
      kind !== 'catchUp' && slot,
      kind !== 'reply' && step.event.type === 'fire' && step.event.timer,
      sent && call && 'id' in call && [Math.max(sent.from, sent.to), call.id],
    ].join();
    return !shown.has(key) && Boolean(shown.add(key));
  }

  return (steps) => {
    const all = steps.flatMap((step) => {
      const { event, outcome, before } = step;
      if (event.type !== 'call' && isExternalEvent(event, before.world))
        actions = [...actions.slice(-MAX_ACTIONS), { event, message: outcome.ended?.wire }];
      return findParts(step, actions);
    });
    const rank = ({ kind }: MilestonePart): number => MILESTONE_KINDS.indexOf(kind);
    const parts = all.filter(isNew).sort((a, b) => rank(a) - rank(b));
    if (parts[0]) return { eventIndex: parts[0].step.eventIndex, parts };
    const resends = steps.filter(isResend).map(({ outcome }) => `resend ${outcome.node}`);
    const isRepeat =
      all.some(({ kind }) => RETRIES.includes(kind)) || resends.some((key) => shown.has(key));
    for (const key of resends) shown.add(key);
    return isRepeat ? 'repeat' : null;
  };
}

/** Such as a decision that is sent until it is acknowledged, which is no milestone the first time either. */
const isResend = ({ event, outcome, after }: BranchStep): boolean =>
  outcome.posted.some(({ wire }) => describeMessage(wire.message).routine === 'retry') &&
  isVisibleChange(event, outcome, after.world);

function findParts(step: BranchStep, actions: readonly PastAction[]): readonly MilestonePart[] {
  const { event, outcome, before, after } = step;
  if (after.violations.length > before.violations.length) return [{ kind: 'violation', step }];
  if (isExternalEvent(event, before.world)) return [{ kind: 'action', step }];
  const parts: Omit<MilestonePart, 'step'>[] = [];
  if (after.cue.saying !== before.cue.saying) parts.push({ kind: 'caption' });
  if (outcome.node !== null && isVisibleChange(event, outcome, after.world))
    parts.push(...findSends(step), ...findLogChanges(step, outcome.node, actions));
  return parts.map((part) => ({ ...part, step }));
}

function findSends({ outcome, before, after }: BranchStep): Omit<MilestonePart, 'step'>[] {
  const rules = outcome.explanations.map(({ rule }) => rule);
  const posted = outcome.posted.filter(({ wire }) => !isHeartbeat(wire.message));
  const findSent = (kind: string | undefined) =>
    posted.find(({ wire }) => wire.message.kind === kind)?.wire;
  if (rules.includes('clerk.return')) return [{ kind: 'answered' }];
  if (rules.includes('clerk.call') || rules.includes('clerk.retry'))
    return [{ kind: 'request', sent: findSent('request') }];

  const parts: Omit<MilestonePart, 'step'>[] = [];
  if (rules.some((rule) => getMark(rule) === 'lead')) parts.push({ kind: 'elected' });
  const { promised, voted } = getProtocol(after.protocol).phaseMessageKinds;
  for (const [kind, sent] of [
    ['prepare', findSent(promised[0])],
    ['accept', findSent(voted[0])],
  ] as const)
    if (sent) parts.push({ kind, sent, slot: getMessageSlots(sent.message)?.[0] });
  const reply = findSent('reply');
  if (reply && isAwaited(reply, before.world)) parts.push({ kind: 'reply', sent: reply });
  if (parts.length > 0) return parts;
  if (posted.some(({ fate }) => fate === 'lost')) return [{ kind: 'lost' }];
  const { conflictRules } = getPresenter(after.protocol).events;
  return rules.some((rule) => conflictRules.includes(rule)) ? [{ kind: 'rejected' }] : [];
}

const isAwaited = ({ to, message }: Envelope<ClusterMessage>, { clerks }: ClusterWorld): boolean =>
  message.kind === 'reply' &&
  clerks.some(
    ({ address, state }) => address === to && state?.context.operation?.id === message.id,
  );

function findLogChanges(
  { event, outcome, before, after }: BranchStep,
  node: Address,
  actions: readonly PastAction[],
): Omit<MilestonePart, 'step'>[] {
  const state = isClerk(node) ? null : getServerState(after.world, node);
  if (!state) return [];
  const parts: Omit<MilestonePart, 'step'>[] = [];
  const touched =
    before.facts.instances === after.facts.instances
      ? []
      : getTouchedSlots({ event, outcome, before: before.world, after: after.world }, node);
  for (const slot of touched) {
    const [old, now] = [before, after].map(({ facts }) => getSlotFacts(facts, slot));
    if (!old || !now) continue;
    if (old.chosen.length === 0 && now.chosen.length > 0) parts.push({ kind: 'chosen', slot });
    if (now.learned.length === old.learned.length) continue;
    if (old.learned.length === 0) {
      parts.push({ kind: 'decided', slot });
      if (isHole(state, slot - 1) && slot > getProtocol(after.protocol).first)
        parts.push({ kind: 'hole', slot: slot - 1 });
    } else if (actions.some((action) => isMissed(after, node, slot, action)))
      parts.push({ kind: 'catchUp', slot });
  }
  if (outcome.explanations.some(({ rule }) => getMark(rule) === 'forget')) {
    const slot = getHighestMin(after);
    if (slot > getHighestMin(before)) parts.push({ kind: 'min', slot });
  }
  return parts;
}
