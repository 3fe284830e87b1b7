import { getSlotFacts } from '../../check/recordFacts';
import { getPresenter } from '../../cluster/presenters';
import { getTouchedSlots } from '../../cluster/serverQueries';
import { renderPhrase } from '../../paxos/phrase';
import type { VocabularyName } from '../../paxos/vocabulary';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getProtocol } from '../../protocols/registry';
import type { BranchStep } from '../branches/branch';
import { isExternalEvent } from '../branches/externalEvents';
import { getMark, isVisibleChange } from '../playback/visibleChanges';
import { describeEnvironment, type EventSummary, summarizeEvent } from './eventSummary';
import { isHeartbeat } from './messageTitles';
import { narrateSummary } from './narrator';

/** A `phase` begins: a server proposes, has its majority of promises, or tries again. */
type MilestoneKind =
  | 'action'
  | 'request'
  | 'phase'
  | 'chosen'
  | 'decided'
  | 'answered'
  | 'rejected'
  | 'lost'
  | 'violation';

/** An event that autoplay captions. The caption stays through the replies and stragglers that follow. */
export interface Milestone extends BranchStep {
  readonly kind: MilestoneKind;
}

/** Null if the step is no milestone. Of several rejections in a row, only the first is one. */
export function getMilestone(step: BranchStep, previous: Milestone | null): Milestone | null {
  const kind = getKind(step);
  if (kind === null || (kind === 'rejected' && previous?.kind === kind)) return null;
  return { ...step, kind };
}

function getKind(step: BranchStep): MilestoneKind | null {
  const { event, outcome, before, after } = step;
  if (after.violations.length > before.violations.length) return 'violation';
  if (isExternalEvent(event, before.world)) return 'action';
  if (!isVisibleChange(event, outcome, after.world)) return null;
  const rules = outcome.explanations.map(({ rule }) => rule);
  if (rules.includes('clerk.return')) return 'answered';
  if (rules.includes('clerk.call') || rules.includes('clerk.retry')) return 'request';
  const progress = getSlotProgress(step);
  if (progress) return progress;
  const { promised, voted } = getProtocol(after.protocol).phaseMessageKinds;
  const sent = outcome.posted.filter(({ wire }) => !isHeartbeat(wire.message));
  if (
    rules.some((rule) => getMark(rule) === 'lead') ||
    sent.some(({ wire: { message } }) => message.kind === promised[0] || message.kind === voted[0])
  )
    return 'phase';
  if (sent.some(({ fate }) => fate === 'lost')) return 'lost';
  const { conflictRules } = getPresenter(after.protocol).events;
  return rules.some((rule) => conflictRules.includes(rule)) ? 'rejected' : null;
}

/** Whether the step chose a slot's value, or was the first to decide it. */
function getSlotProgress({ event, outcome, before, after }: BranchStep): MilestoneKind | null {
  const { node } = outcome;
  if (node === null || isClerk(node) || before.facts.instances === after.facts.instances)
    return null;
  const slots = getTouchedSlots({ event, outcome, before: before.world, after: after.world }, node);
  const isFirst = (fact: 'chosen' | 'learned'): boolean =>
    slots.some(
      (slot) =>
        getSlotFacts(before.facts, slot)[fact].length === 0 &&
        getSlotFacts(after.facts, slot)[fact].length > 0,
    );
  if (isFirst('chosen')) return 'chosen';
  return isFirst('learned') ? 'decided' : null;
}

/** The caption is read on every change of the session's state. */
const SUMMARIES = new WeakMap<Milestone, EventSummary>();

/** The sentence for what made the event a milestone, and for a message that it lost. */
export function describeMilestone(milestone: Milestone, vocabulary: VocabularyName): string {
  const { kind, event, outcome, before, after } = milestone;
  // The headline is about the server's first move, which is soon out of date.
  if (kind === 'action' && event.type === 'restart')
    return renderPhrase(describeEnvironment(milestone), vocabulary);
  const summary = SUMMARIES.get(milestone) ?? summarizeEvent(event, outcome, before, after);
  SUMMARIES.set(milestone, summary);
  const { headline, details } = narrateSummary(summary, vocabulary);
  const getText = (id?: string): string | undefined =>
    details.find(({ rule }) => rule === id)?.text;
  const mainRule = findMainRule(milestone);
  const main = (mainRule !== summary.headline.rule && getText(mainRule)) || headline;
  const loss = getText('network.lost');
  if (!loss) return main;
  return kind === 'lost' ? loss : `${main} ${loss}`;
}

/** Several of a PMMC server's roles act in one step, and the headline can be about another. */
function findMainRule({ kind, outcome, after }: Milestone): string | undefined {
  const rules = outcome.explanations.map(({ rule }) => rule);
  if (kind === 'decided')
    return getProtocol(after.protocol).headlinePriority.find((rule) => rules.includes(rule));
  return kind === 'phase' ? rules.find((rule) => getMark(rule) === 'elect') : undefined;
}
