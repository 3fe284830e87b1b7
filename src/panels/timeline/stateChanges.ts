import { getSlotFacts } from '../../check/recordFacts';
import { getPresenter } from '../../cluster/presenters';
import {
  getPromises,
  getServerDataAt,
  getSlotState,
  getTouchedSlots,
  isHole,
} from '../../cluster/serverQueries';
import { formatBallot, isSameBallot } from '../../paxos/ballot';
import type { LogProgress, MessageCategory } from '../../paxos/viewModels';
import type { ClusterEvent, ClusterOutcome } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { getLogProgress } from '../../session/queries/logMarkers';
import type { Address } from '../../sim/address';
import type { Label, TimelineArrow } from '../../ui/diagrams/timeline/model';
import {
  createLabel,
  getListedSlotPart,
  getSlotPart,
  getSlotWord,
  getValuePart,
  type LabelContext,
} from './labelParts';

export interface ServerStep {
  readonly server: Address;
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly before: Snapshot;
  readonly after: Snapshot;
  /** The drawn messages that the server sent in this event, and the one that it received. */
  readonly sent: readonly MessageCategory[];
  readonly received: TimelineArrow | undefined;
}

/** Bounds the search for the first of a run of holes. */
const MAX_NAMED_HOLES = 20;

/**
 * What one event changed at a server, in the order in which it happens. Leaves out what an arrow
 * beside it already says.
 * @param onlySlot leaves out changes to other slots
 */
export function describeStateChanges(
  step: ServerStep,
  context: LabelContext,
  onlySlot: number | null,
): Label[] {
  const { server, event, outcome, before, after, sent, received } = step;
  const was = getServerDataAt(before.world, server);
  const is = getServerDataAt(after.world, server);
  if (!was || !is) return [];
  const { terms } = context;
  const observed = { event, outcome, before: before.world, after: after.world };
  const changes = getTouchedSlots(observed, server)
    .filter((slot) => onlySlot === null || slot === onlySlot)
    .map((slot) => ({ slot, old: getSlotState(was, slot), now: getSlotState(is, slot) }));
  const where = (slot: number) => getSlotPart(slot, slot, context);

  const proposed = changes.flatMap(({ slot }) => {
    const values = getSlotFacts(after.facts, slot).proposed;
    const value = values[getSlotFacts(before.facts, slot).proposed.length];
    // A leader's proposal is evident from its accept messages.
    if (value === undefined || getPresenter(after.protocol).leader) return [];
    const part = getValuePart(value, context);
    const isRequested =
      received?.category === 'request' && received.label.some(({ text }) => text === part.text);
    return [isRequested ? [] : createLabel(['proposes', part, where(slot)])];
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
    const values = items.flatMap(({ slot, value }) => [
      getValuePart(value, context),
      getListedSlotPart(slot, slot === last.slot, context),
    ]);
    return [createLabel([words, ...values], tone)];
  };

  const promise = getPresenter(after.protocol).leader
    ? [{ old: getPromises(was)[0]?.[1] ?? null, now: getPromises(is)[0]?.[1] ?? null }]
    : changes.map(({ old, now }) => ({ old: old?.promised ?? null, now: now?.promised ?? null }));
  const promised = promise.find(({ old, now }) => now && !isSameBallot(old, now))?.now;

  const chosen = changes.flatMap(({ slot }) => {
    const earlier = getSlotFacts(before.facts, slot).chosen;
    const choice = getSlotFacts(after.facts, slot).chosen[earlier.length];
    if (!choice || earlier.some(({ value }) => value === choice.value)) return [];
    const words = ['★', getValuePart(choice.value, context), `is ${terms.chosen}`];
    const place = where(slot);
    return [createLabel([...words, place && { ...place, text: `in ${place.text}` }], 'chosen')];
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

  return [
    ...proposed.slice(0, 1).filter((label) => label.length > 0),
    ...(promised &&
    accepted.length === 0 &&
    proposed.length === 0 &&
    !sent.includes('promise') &&
    !sent.includes('prepare')
      ? [createLabel([terms.promised, formatBallot(promised)])]
      : []),
    ...((received?.category === 'accept' && sent.includes('accepted')) || sent.includes('accept')
      ? []
      : listSlots(`${terms.accepted} ${formatBallot(accepted[0]?.ballot ?? null)}`, accepted)),
    ...chosen.slice(0, 2),
    ...(received?.category === 'decided' || sent.includes('decided')
      ? []
      : listSlots(terms.decided, decided, 'decided')),
    ...holes,
    ...describeProgress(step, context),
  ];
}

/** For example, "applied 4, Done 4, Min 3". Only lessons that discuss Done and Min show them. */
function describeProgress(
  { server, before, after }: ServerStep,
  { terms, topics }: LabelContext,
): Label[] {
  const [was, is] = [getLogProgress(before, server), getLogProgress(after, server)];
  const markers = getPresenter(after.protocol).log.getMarkers(terms);
  const advanced = (key: keyof LogProgress, name = markers.find(({ of }) => of === key)?.label) =>
    name && (is[key] ?? -1) > (was[key] ?? -1) ? [`${name} ${is[key]}`] : [];
  const appliedCount = (is.applied ?? 0) - (was.applied ?? terms.first - 1);
  const showsCollection = topics?.garbageCollection ?? true;
  const collected = showsCollection ? advanced('firstKept') : [];
  const words = [
    ...advanced(
      'applied',
      `${terms.applied} ${appliedCount > 1 ? 'up to ' : ''}${getSlotWord({ terms, topics })}`,
    ),
    ...(showsCollection ? advanced('done') : []),
    ...collected,
  ];
  if (words.length === 0) return [];
  return [createLabel([words.join(', ')], collected.length > 0 ? 'strong' : undefined)];
}
