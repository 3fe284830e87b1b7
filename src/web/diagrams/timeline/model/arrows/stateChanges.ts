import { range } from 'd3-array';
import { getSlotFacts } from '#engine/safety/recordFacts';
import type { EventStep } from '#engine/scenario/run';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getPresenter } from '#protocols/registry/presenters';
import {
  getPromises,
  getServerDataAt,
  getSlotState,
  getTouchedSlots,
  isHole,
} from '#protocols/registry/serverQueries';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import type { KvRuleFacts } from '#protocols/shared/kv/ruleFacts';
import type { LogProgress, MessageCategory } from '#protocols/shared/viewModels';
import type { Explanation } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import type { Label, LabelPart, NoteKind, TimelineArrow } from '../../types/marks.ts';
import {
  createLabel,
  getSlotPart,
  getSlotWord,
  getValuePart,
  type LabelContext,
} from './labelParts.ts';

export interface ServerStep extends EventStep {
  readonly server: Address;
  /**
   * The categories of the messages that the server sent in this event, counting only those that the
   * timeline draws.
   */
  readonly sent: readonly MessageCategory[];
  readonly received: TimelineArrow | undefined;
}

export interface NoteLine {
  readonly kind: NoteKind;
  readonly label: Label;
  /**
   * The label to use once the event is in the earlier, pale part of the timeline. Without it, the
   * line is omitted there.
   */
  readonly past?: Label;
  /** A version of the label that names its value, for a timeline that shows several values. */
  readonly explicit?: Label;
  /**
   * A version of the label that names its slot, for a timeline that shows one value in several
   * slots.
   */
  readonly placed?: Label;
  /**
   * Whether the line reports something essential to the explanation, such as a fault, a repair or a
   * value being chosen. Its label is then placed first.
   */
  readonly isEvidence?: boolean;
}

/**
 * The maximum number of consecutive holes that a note names as a range. With more, it says "holes
 * before slot N".
 */
const MAX_NAMED_HOLES = 20;
/**
 * The maximum number of values that an "applied" note lists. If more are applied at once, it names
 * only the last slot.
 */
const MAX_NAMED_VALUES = 2;

/**
 * Returns the lines of text that describe what one event changed at a server, in the order of the
 * changes. It omits what the label of an adjacent arrow already says.
 * @param onlySlot if not null, changes to other slots are omitted
 */
export function describeStateChanges(
  step: ServerStep,
  context: LabelContext,
  onlySlot: number | null,
): NoteLine[] {
  const { server, event, outcome, before, after, sent, received } = step;
  const was = getServerDataAt(before.world, server);
  const is = getServerDataAt(after.world, server);
  if (!was || !is) return [];
  const { terms, style } = context;
  const { isBesideLog, hiddenSlots, chosenSlots } = style;
  const observed = { event, outcome, before: before.world, after: after.world };
  const changes = getTouchedSlots(observed, server)
    .filter((slot) => (onlySlot === null || slot === onlySlot) && !hiddenSlots.includes(slot))
    .map((slot) => ({ slot, old: getSlotState(was, slot), now: getSlotState(is, slot) }));
  const where = (slot: number) => getSlotPart(slot, slot, context, 'in ');

  const { events } = getPresenter(after.protocol);
  const [note] = outcome.explanations.flatMap(
    ({ rule, because }) => events.getNote?.(rule, because) ?? [],
  );

  const proposed = changes.flatMap(({ slot }) => {
    const values = getSlotFacts(after.facts, slot).proposed;
    const value = values[getSlotFacts(before.facts, slot).proposed.length];
    // A leader's proposal is evident from its accept messages, unless it comes from outside.
    const isEvident =
      (getPresenter(after.protocol).leader && event.type !== 'call') ||
      (isBesideLog && sent.includes('accept'));
    if (value === undefined || isEvident || note) return [];
    const part = getValuePart(value, context);
    const isRequested =
      received?.category === 'request' &&
      received.lines.flat().some(({ text }) => text === part.text);
    return [
      isRequested
        ? []
        : createLabel(['proposes', part, sent.includes('accept') ? '' : where(slot)]),
    ];
  });

  const decided = changes.flatMap(({ slot, old, now }) =>
    now?.decided != null && old?.decided == null ? [{ slot, value: now.decided }] : [],
  );
  const accepted = changes.flatMap(({ slot, old, now }) =>
    now?.vote && now.decided === null && !isSameBallot(now.vote.ballot, old?.vote?.ballot ?? null)
      ? [{ slot, ...now.vote }]
      : [],
  );
  const listSlots = (words: string, items: typeof decided, tone?: 'decided') => {
    const [first, last] = [items[0], items.at(-1)];
    if (!first || !last) return [];
    if (items.length > 2) {
      const isRange = last.slot - first.slot + 1 === items.length;
      const slots = isRange
        ? getSlotPart(first.slot, last.slot, context)
        : `${items.length} ${terms.position}s`;
      return [createLabel([words, slots], tone)];
    }
    const values = items.flatMap(({ slot, value }) => [getValuePart(value, context), where(slot)]);
    return [createLabel([words, ...values], tone)];
  };

  const promise = getPresenter(after.protocol).leader
    ? [{ old: getPromises(was)[0]?.[1] ?? null, now: getPromises(is)[0]?.[1] ?? null }]
    : changes.map(({ old, now }) => ({ old: old?.promised ?? null, now: now?.promised ?? null }));
  const promised = promise.find(({ old, now }) => now && !isSameBallot(old, now))?.now;

  const chosen = changes.flatMap(({ slot }): NoteLine[] => {
    const earlier = getSlotFacts(before.facts, slot).chosen;
    const choice = getSlotFacts(after.facts, slot).chosen[earlier.length];
    if (!choice || earlier.some(({ value }) => value === choice.value)) return [];
    if (chosenSlots !== 'all' && !chosenSlots.includes(slot)) return [];
    const star = ['★', getValuePart(choice.value, context)];
    const past = createLabel(star, 'chosen');
    // The log names the value and keeps it in view.
    if (isBesideLog) {
      const voters = choice.acceptors.toSorted().map(formatAddress).join(', ');
      const createStar = (head: readonly (string | LabelPart)[], words: string): Label => {
        const brief = createLabel([...head, words], 'chosen');
        const last = brief.at(-1) as LabelPart;
        const withVoters = { ...last, text: `${last.text} by ${voters}`, narrowText: last.text };
        return style.explainsChoices ? brief.with(-1, withVoters) : brief;
      };
      const explicit = createStar(star, terms.chosen);
      const label = createStar(['★'], terms.chosen);
      if (!style.explainsChoices) return [{ kind: 'chosen', label, explicit }];
      const placed = createStar(['★'], `${terms.chosen} in ${getSlotWord(context)} ${slot}`);
      return [{ kind: 'chosen', label, explicit, placed, isEvidence: true }];
    }
    const label = createLabel([...star, `is ${terms.chosen}`, where(slot)], 'chosen');
    return [{ kind: 'chosen', label, past }];
  });

  const holes = decided.slice(0, 1).flatMap(({ slot }) => {
    if (isHole(was, slot)) return [createLabel(['hole filled'], 'strong')];
    const isNew = (one: number) => one >= terms.first && isHole(is, one) && !isHole(was, one);
    let first = slot;
    while (slot - first <= MAX_NAMED_HOLES && isNew(first - 1)) first--;
    if (first === slot) return [];
    const text =
      first === slot - 1
        ? `hole in ${getSlotWord(context)} ${first}`
        : slot - first > MAX_NAMED_HOLES
          ? `holes before ${getSlotWord(context)} ${slot}`
          : `holes in ${terms.position}s ${first}–${slot - 1}`;
    return [createLabel([text], 'fault')];
  });

  const as = (kind: NoteKind, labels: readonly Label[]): NoteLine[] =>
    labels.map((label) => ({ kind, label }));
  const isPromiseEvident =
    accepted.length + proposed.length > 0 || sent.includes('promise') || sent.includes('prepare');
  const isVoteEvident =
    (received?.category === 'accept' && sent.includes('accepted')) || sent.includes('accept');
  const isDecisionEvident = received?.category === 'decided' || sent.includes('decided');
  const vote = `${terms.accepted} ${formatBallot(accepted[0]?.ballot ?? null)}`;
  const progress = describeProgress(step, context);
  const hasApplied = outcome.explanations.some(
    ({ rule }) => rule === 'replica.apply' || rule === 'service.apply',
  );
  const decisions = note
    ? [createLabel([note], 'strong')]
    : outcome.explanations.flatMap((one) => describeDecision(one, terms.applied)).slice(0, 1);
  // A server applies what comes before a duplicate or its own proposal, and then goes on to that.
  const appliesFirst = hasApplied && decisions.length + proposed.length > 0;
  return [
    ...(appliesFirst ? progress : []),
    ...as('decision', decisions),
    ...as(
      'proposal',
      proposed.slice(0, 1).filter((label) => label.length > 0),
    ),
    ...as(
      'slot',
      promised && !isPromiseEvident ? [createLabel([terms.promised, formatBallot(promised)])] : [],
    ),
    ...as('slot', isVoteEvident ? [] : listSlots(vote, accepted)),
    ...chosen.slice(0, 2),
    ...as('slot', isDecisionEvident ? [] : listSlots(terms.decided, decided, 'decided')),
    ...as('slot', holes),
    ...(appliesFirst || decisions.length > 0 ? [] : progress),
  ];
}

/**
 * Returns a label for a decision of the key/value service, such as "skips duplicate", that no
 * message or log cell shows. Returns an empty list for other rules.
 */
export function describeDecision({ rule, because }: Explanation, appliedTerm: string): Label[] {
  const applied = `already ${appliedTerm}`;
  const texts: Partial<Record<keyof KvRuleFacts | 'replica.readLocally', string | false>> = {
    'replica.duplicate':
      because.source === 'store' ? 'reads own store' : because.source !== 'proposal' && applied,
    'service.duplicate': applied,
    'replica.readLocally': 'reads own store',
    'replica.skipRepeated': 'skips duplicate',
    'service.skipRepeated': !because.appliedAgain && 'skips duplicate',
    'replica.fillHole': 'timed out',
  };
  const text = texts[rule as keyof typeof texts];
  return text ? [createLabel([text], 'strong')] : [];
}

/**
 * Returns a line of text about a server's progress in one event, such as "applied slot 4, Done 4,
 * Min 3". Done is the highest slot that the server has finished with, and slots below Min are
 * forgotten. If the log is shown beside the timeline, the line omits Min, and only the style's
 * `applyingServer` says what it applied.
 */
function describeProgress(
  { server, before, after }: ServerStep,
  context: LabelContext,
): NoteLine[] {
  const { terms, style } = context;
  const { isBesideLog } = style;
  const [was, is] = [getLogProgress(before, server), getLogProgress(after, server)];
  const markers = getPresenter(after.protocol).log.getMarkers(terms);
  const hasAdvanced = (key: keyof LogProgress) => (is[key] ?? -1) > (was[key] ?? -1);
  function describe(key: keyof LogProgress, isShown: boolean): string[] {
    const name = markers.find(({ of }) => of === key)?.label;
    return name && isShown && hasAdvanced(key) ? [`${name} ${is[key]}`] : [];
  }
  const appliedCount = (is.applied ?? 0) - (was.applied ?? terms.first - 1);
  const slots = `${appliedCount > 1 ? 'up to ' : ''}${getSlotWord(context)} ${is.applied}`;
  const collected = isBesideLog ? [] : describe('firstKept', style.notesMin);
  const tone = collected.length > 0 ? 'strong' : undefined;
  const marks = [...describe('done', style.notesDone), ...collected];
  const say = (...words: string[]) => createLabel([[...words, ...marks].join(', ')], tone);
  const repeatsLog = isBesideLog && style.applyingServer !== formatAddress(server);
  if (repeatsLog || !hasAdvanced('applied') || style.hiddenSlots.includes(is.applied ?? 0))
    return marks.length > 0 ? [{ kind: 'progress', label: say() }] : [];
  const withSlots = say(`${terms.applied} ${slots}`);
  if (!isBesideLog) return [{ kind: 'progress', label: withSlots }];
  const data = getServerDataAt(after.world, server);
  const values = range(Math.min(appliedCount, MAX_NAMED_VALUES)).flatMap((back) => {
    const value = data && getSlotState(data, (is.applied ?? 0) - back)?.decided;
    return value == null ? [] : getValuePart(value, context);
  });
  const label =
    values.length === appliedCount
      ? createLabel([terms.applied, ...values.reverse(), marks.join(', ')], tone)
      : withSlots;
  return [{ kind: 'progress', label }];
}
