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

/** The search runs after each click, on the page's own thread. */
const MAX_STEPS = 3000;
/** A run with more timeouts is taken for one that can retry without end. */
const MAX_FIRINGS = 3;

/** A drop is never tried: it leads nowhere that leaving the message in flight does not. */
const SEARCHED_VERBS: readonly ActionVerb[] = ['deliver', 'drop', 'fire', 'kill', 'restart'];

/** These depend on times, on the order of events or on earlier states, which the search does not tell apart. */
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
  /** Nothing after such a snapshot can be found. */
  isHopeless(snapshot: Snapshot): boolean;
}

/**
 * Tries every order of the offered actions. Unlike Explore, it answers at once, and knows which
 * timers are offered.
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

/** A state is not new if an earlier one differs from it only by having more messages in flight. */
function createVisitedSet(): (snapshot: Snapshot) => boolean {
  const numbers = new Map<string, number>();
  const known = new WeakMap<object, number>();
  const visited = new Map<string, number[][]>();

  /** Equal contents get equal numbers. */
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

/** Both lists are sorted, and repeats count. */
function includesAll(list: readonly number[], items: readonly number[]): boolean {
  let found = 0;
  for (const item of list) if (item === items[found]) found++;
  return found === items.length;
}
