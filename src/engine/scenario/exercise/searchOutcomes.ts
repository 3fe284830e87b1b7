import { forEachEntry } from '#lib/intMap';
import type { ClusterEvent } from '#protocols/api/world';
import { getManualEventTime } from '#simulator/manualEventTime';
import { getNode } from '#simulator/world';
import { flattenCondition } from '../evaluateCondition.ts';
import type { ActionVerb, Challenge, Condition } from '../format/index.ts';
import type { Snapshot } from '../run.ts';
import type { UntimedClusterEvent } from '../sharing/deviations.ts';
import type { Exercise } from './exercise.ts';
import { getOfferedTimers } from './offeredTimers.ts';

/**
 * The maximum number of states that the search queues before it gives up. The limit is low because
 * the search runs on the main thread after each click.
 */
const MAX_STEPS = 3000;
/**
 * The maximum number of timeouts on one path of the search. If a path has more, the search assumes
 * that the servers can retry forever, and gives up.
 */
const MAX_FIRINGS = 3;

/**
 * The kinds of action that the search supports. It cannot be used for an exercise that allows any
 * other kind. It never actually tries a drop, because leaving the message in flight reaches the
 * same outcomes.
 */
const SEARCHED_VERBS: readonly ActionVerb[] = ['deliver', 'drop', 'fire', 'kill', 'restart'];

/**
 * The kinds of condition that the search cannot evaluate. They depend on times, on the order of
 * events or on earlier states, and the search merges states that differ only in those.
 */
const ORDER_KEYS: readonly (keyof Condition)[] = [
  'waited',
  'safe',
  'violated',
  'linearizable',
  'sameResults',
  'appended',
  'began',
  'issued',
  'learned',
];

export interface OutcomeSearch {
  isFound(snapshot: Snapshot): boolean;
  /** Whether no snapshot after this one can satisfy `isFound`, so that the search can skip it. */
  isHopeless(snapshot: Snapshot): boolean;
}

/**
 * Tries every order of the actions that an exercise offers, looking for a snapshot that satisfies
 * `isFound`. Unlike the *Explore* model checker, it answers synchronously and fires only the timers
 * that the exercise offers.
 */
export function searchOutcomes(
  { run, challenge }: Exercise,
  from: Snapshot,
  { isFound, isHopeless }: OutcomeSearch,
): 'found' | 'impossible' | 'unknown' {
  if (!isSearchable(challenge, from)) return 'unknown';
  const isNew = createVisitedSet();
  const queue = [{ snapshot: from, firings: 0 }];
  for (const { snapshot, firings } of queue) {
    if (!isNew(snapshot) || isHopeless(snapshot)) continue;
    if (isFound(snapshot)) return 'found';
    if (queue.length > MAX_STEPS || firings > MAX_FIRINGS) return 'unknown';
    for (const action of getActions(challenge, snapshot)) {
      const event = { ...action, at: getManualEventTime(snapshot.world, action) } as ClusterEvent;
      queue.push({
        snapshot: run.step(snapshot, event, []).state,
        firings: firings + Number(action.type === 'fire'),
      });
    }
  }
  return 'impossible';
}

function isSearchable({ allow, goal, timers = [] }: Challenge, { world }: Snapshot): boolean {
  const { loss, replyLoss, duplicate } = world.weather;
  const conditions = [goal, ...timers.flatMap(({ when }) => when ?? [])].flatMap(flattenCondition);
  return (
    world.delivery === 'manual' &&
    loss + replyLoss + duplicate === 0 &&
    allow.every((verb) => SEARCHED_VERBS.includes(verb)) &&
    !conditions.some((part) => ORDER_KEYS.some((key) => key in part))
  );
}

function getActions(challenge: Challenge, snapshot: Snapshot): UntimedClusterEvent[] {
  const { world } = snapshot;
  const ifAllowed = <T>(verb: ActionVerb, items: readonly T[]): readonly T[] =>
    challenge.allow.includes(verb) ? items : [];
  const crashed = world.nodes.find(({ status }) => status === 'crashed');
  // Staying down only loses messages, which helps no value to be chosen.
  if (crashed && challenge.allow.includes('restart') && isAboutChoices(challenge))
    return [{ type: 'restart', node: crashed.address }];
  return [
    ...getOfferedTimers(challenge, snapshot).map(
      ({ node, name }) => ({ type: 'fire', node, timer: name }) as const,
    ),
    ...ifAllowed('deliver', [...world.wires, ...world.held])
      .filter(({ to }) => getNode(world, to).status !== 'paused')
      .map(({ id }) => ({ type: 'deliver', wire: id }) as const),
    ...world.nodes.flatMap<UntimedClusterEvent>(({ address: node, status }) =>
      status === 'crashed'
        ? ifAllowed('restart', [{ type: 'restart', node }] as const)
        : ifAllowed('kill', [{ type: 'crash', node }] as const),
    ),
  ];
}

const isAboutChoices = ({ goal, timers }: Challenge): boolean =>
  !timers &&
  flattenCondition(goal)
    .flatMap(Object.keys)
    .every((key) => ['chosen', 'all', 'any'].includes(key));

/**
 * Returns a function that records a snapshot and reports whether its state is new to the search. A
 * state is not new if an earlier state was the same, or differed only by having more messages in
 * flight.
 */
function createVisitedSet(): (snapshot: Snapshot) => boolean {
  const numbers = new Map<string, number>();
  const known = new WeakMap<object, number>();
  const visited = new Map<string, number[][]>();

  /**
   * Returns a number that identifies `contents` by its JSON, so equal contents get equal numbers.
   * The result is cached per `owner`.
   */
  function toNumber(owner: object, contents: unknown = owner): number {
    let number = known.get(owner);
    if (number !== undefined) return number;
    const text = JSON.stringify(contents);
    number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    known.set(owner, number);
    return number;
  }

  return ({ world, facts, cue }) => {
    const votes: number[] = [];
    forEachEntry(facts.instances, ({ ballots }, slot) => votes.push(slot, toNumber(ballots)));
    const key = JSON.stringify([
      [...world.nodes, ...world.clerks].map((node) => toNumber(node)),
      world.timers.map(({ node, name }) => `${node} ${name}`).sort(),
      facts.calls.map(({ clerk, result }) => [clerk, result]),
      votes,
      cue.sent,
    ]);
    const messages = [...world.wires, ...world.held]
      .map((one) => toNumber(one, [one.from, one.to, one.message]))
      .sort((a, b) => a - b);
    const earlier = visited.get(key) ?? [];
    if (earlier.some((others) => includesAll(others, messages))) return false;
    visited.set(key, [...earlier, messages]);
    return true;
  };
}

/** Whether `list` contains all of `items`, counting repeats. Both lists must be sorted. */
function includesAll(list: readonly number[], items: readonly number[]): boolean {
  let found = 0;
  for (const item of list) if (item === items[found]) found++;
  return found === items.length;
}
