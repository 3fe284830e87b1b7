/* Says how the outcomes of two runs differ: in what they choose, answer and store. */

import { ascending, sort, union } from 'd3-array';
import { keysFrom } from '#lib/intMap';
import { isJsonEqual } from '#lib/json';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { decodeOperation, encodeOperation, lookUpKey } from '#protocols/shared/kv/index';
import { renderPhrase } from '#protocols/shared/phrase';
import { formatList, formatShortValue, nameNewValue, pluralize } from '#protocols/shared/ruleText';
import type { Value } from '#protocols/shared/value';
import { type Address, formatAddress } from '#simulator/address';
import { getMainHarm } from '../../safety/mainViolation.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { mapPair, type Pair } from './pair.ts';
import { listChosen, listStores, type PlayedRun } from './playRun.ts';

export interface OutcomeDifference {
  /** The sentences that say what differs and in which run, or that nothing does. */
  readonly heading: string;
  /** The values that the heading may name. */
  readonly values: readonly Value[];
  /** The slots in which the runs choose differently, in order. */
  readonly slots: readonly number[];
  /** The client's call whose different answers the heading names, if any. */
  readonly call: ClerkCall | null;
  /** The servers whose stores differ. */
  readonly stores: readonly Address[];
}

/** What a slot or a call gets in each run. It is null for a run that was cut off before it got anything. */
type Results = Pair<string | null>;

const isDifferent = ([upper, lower]: Results): boolean => upper !== lower;
const isKnown = (results: Results): boolean => !results.includes(null);

/**
 * Compares the ends of two runs. What a run lacks counts as a difference only if that run is over,
 * because a run that was cut off may still get it.
 */
export function findOutcomeDifference(runs: Pair<PlayedRun>): OutcomeDifference {
  const ends = mapPair(runs, ({ end }) => end.snapshot);
  const labels = getProtocolLabels(ends[0].protocol, runs[0].end.preferences.words);
  const used = sort(union(...ends.map(({ facts }) => keysFrom(facts.instances, 0))), ascending);
  const allSlots = used
    .filter((slot) => !isJsonEqual(...mapPair(ends, (end) => listChosen(end, slot).toSorted())))
    .map((slot) => ({ slot, results: nameChosen(runs, slot) }));
  const allAnswers = pairCalls(ends)
    .map((calls) => ({
      call: calls[0],
      returned: mapPair(calls, ({ result }) => result || null),
      results: mapPair(calls, (call, _, side) => nameAnswer(call, runs[side])),
    }))
    .filter(({ returned, results }) => isDifferent(returned) || isDifferent(results));
  // What only the finished run is known to get is worth saying if nothing else differs.
  const hasKnown = [...allSlots, ...allAnswers].some(({ results }) => isKnown(results));
  const slots = hasKnown
    ? allSlots.filter(({ results }) => isKnown(results))
    : allSlots.slice(0, 1);
  const answers = allAnswers.filter(({ results }) => !hasKnown || isKnown(results));
  const isOver = runs.every(({ isCutOff }) => !isCutOff);
  const databases = mapPair(ends, listStores);
  const stores = ends[0].world.nodes.flatMap(({ address }, index) =>
    isOver && !isJsonEqual(...mapPair(databases, (all) => all[index] ?? [])) ? address : [],
  );

  const [first, ...later] = slots;
  // A slot that differs explains why a write gets no reply, but not what a read returns.
  const answer = answers.find(({ call }) => call.op === 'get') ?? (first ? undefined : answers[0]);
  const sentences: string[] = [];
  if (answer) sentences.push(contrast(`${nameCall(answer.call)} gets`, answer.results));
  if (first) sentences.push(contrast(`${labels.Position} ${first.slot} gets`, first.results));
  if (later.length > 0) {
    const verb = later.length > 1 ? 'differ' : 'differs';
    sentences.push(`${pluralize(later.length, `later ${labels.position}`)} ${verb} too.`);
  }
  if (!isOver) sentences.push(describeCutOff(runs));
  if (sentences.length === 0) sentences.push(describeEqualLogs(ends, stores[0], labels.chosen));
  return {
    heading: sentences.join(' '),
    values: first ? ends.flatMap((end) => listChosen(end, first.slot)) : [],
    slots: slots.map(({ slot }) => slot),
    call: answer?.call ?? null,
    stores,
  };
}

/** Says what differs between the runs. Two long values may be shortened to the same words. */
function contrast(subject: string, [upper, lower]: Results): string {
  const other = lower === upper ? 'another value' : lower;
  const parts = [upper && `${upper} above`, other && `${other} below`];
  return `${subject} ${parts.filter(Boolean).join(', and ')}.`;
}

const nameValue = (value: Value): string => renderPhrase(nameNewValue(value), 'papers');

function nameChosen(runs: Pair<PlayedRun>, slot: number): Results {
  const chosen = mapPair(runs, ({ end }) => listChosen(end.snapshot, slot));
  function getName(value: Value): string {
    const [name, request] = [nameValue(value), decodeOperation(value)];
    const isAmbiguous = chosen.flat().some((one) => one !== value && nameValue(one) === name);
    return request && isAmbiguous
      ? `${name} (${formatAddress(request.clerk)}.${request.id})`
      : name;
  }
  return mapPair(chosen, (own, other, side) => {
    const { isCutOff } = runs[side];
    if (own.length === 0) return isCutOff ? null : 'nothing';
    const isOnly = own.length === 1 && other.length > 1 && !isCutOff;
    return `${own.length === 2 ? 'both ' : isOnly ? 'only ' : ''}${formatList(own.map(getName))}`;
  });
}

/** Returns the calls that both runs have. */
function pairCalls([upper, lower]: Pair<Snapshot>): readonly Pair<ClerkCall>[] {
  const twins = new Map(lower.facts.calls.map((call) => [encodeOperation(call), call]));
  return upper.facts.calls.flatMap((call): Pair<ClerkCall>[] => {
    const twin = twins.get(encodeOperation(call));
    return twin ? [[call, twin]] : [];
  });
}

const nameCall = (call: ClerkCall): string =>
  `${formatAddress(call.clerk)}’s ${nameValue(encodeOperation(call))}`;

const quote = (value: string | null): string =>
  value ? `“${formatShortValue(value)}”` : 'no value';

function nameAnswer({ op, result, returnedAt }: ClerkCall, { isCutOff }: PlayedRun): string | null {
  if (returnedAt === null) return isCutOff ? null : 'no reply';
  return op === 'get' || result ? quote(result) : 'a reply';
}

/**
 * Returns the heading for two runs that choose and answer alike.
 * @param server a server whose store differs, if there is one
 */
function describeEqualLogs(
  ends: Pair<Snapshot>,
  server: Address | undefined,
  chosen: string,
): string {
  const [isAbove, isBelow] = mapPair(ends, ({ violations }) => getMainHarm(violations) !== null);
  if (isAbove !== isBelow)
    return `Safety is violated ${isAbove ? 'above, but not below' : 'below, but not above'}.`;
  if (server === undefined) return 'The outcome is the same in both runs.';
  const stores = mapPair(ends, (end) => listStores(end)[server - 1] ?? []);
  const [key = ''] =
    stores.flat().find(([one]) => lookUpKey(stores[0], one) !== lookUpKey(stores[1], one)) ?? [];
  const held = mapPair(stores, (store) => quote(lookUpKey(store, key)));
  const summary = `The same values are ${chosen}, but ${formatAddress(server)}’s store differs.`;
  return contrast(`${summary} Its key “${formatShortValue(key)}” has`, held);
}

function describeCutOff([upper, lower]: Pair<PlayedRun>): string {
  if (upper.isCutOff && lower.isCutOff) return 'Neither run has finished.';
  return `The ${upper.isCutOff ? 'upper' : 'lower'} run has not finished.`;
}
