/* Replays a run's actions without its bugs, or without its latest fault or repair. */

import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario } from '../scenario/format/index.ts';
import { createRun } from '../scenario/run.ts';
import { type RunPath, replayRunPath } from '../scenario/sharing/replay.ts';
import { type Branch, createBranch } from './branch.ts';
import type { Action } from './externalEvents.ts';
import { type KeptAction, locateAction, replayActions, toAction } from './whatIf.ts';

/** What a replay leaves out: all bugs, or the latest fault or repair. */
export type Omission = 'bugs' | 'lastFault';

interface RunToReplay extends Pick<Branch, 'trace' | 'eventAt' | 'snapshotAt'> {
  readonly scenario: Scenario;
  readonly path: RunPath;
  /** Everything that the user and the script did, in order. */
  readonly actions: readonly Action[];
}

interface Replay {
  readonly scenario: Scenario;
  /** The replayed run, up to its last action. */
  readonly path: RunPath;
  /** The original run's actions that could not happen in the replay. */
  readonly impossible: readonly Action[];
}

/**
 * How many events a replay may add for each event of the original run. Without a fault, a run may
 * have more servers that exchange messages, and so take more events to reach the same time.
 */
const MAX_GROWTH = 20;

/**
 * Replays a run without its bugs or its latest fault. The replay does not follow the scenario's
 * script, whose captions would be wrong, but repeats what the script did. It yields the index of
 * each event that it simulates.
 */
export function* replayWithout(
  omission: Omission,
  original: RunToReplay,
): Generator<number, Replay, void> {
  const { trace, path, actions } = original;
  const { cluster, script } = original.scenario;
  const isOmitted = ({ event, eventIndex }: Action): boolean =>
    omission === 'bugs' ? event.type === 'rules' : eventIndex === trace.actions.at(-1);
  const broken = omission === 'bugs' ? [] : cluster.broken;
  const differsFromStart = broken.length < cluster.broken.length;
  const fork = differsFromStart ? 0 : (actions.find(isOmitted)?.eventIndex ?? 1) - 1;
  const scenario = { ...original.scenario, cluster: { ...cluster, broken } };
  const branch = createBranch(createRun(scenario, { lenient: true }));
  const sharedEvents = replayRunPath(branch.run, { ...path, length: fork }, (_, event) => {
    branch.apply(event);
    return branch.snapshot;
  });
  for (const { eventIndex } of sharedEvents) yield eventIndex;
  // Any departure ends an experiment's script, and this one changes nothing else.
  if (script.length > 0) branch.apply({ type: 'wait', at: branch.snapshot.world.now });

  // With manual delivery, the order of all events was chosen, and nothing may come between them.
  const isManual = cluster.delivery === 'manual';
  const repeated = isManual ? listEventsToRepeat(original) : actions;
  const kept: KeptAction[] = [];
  for (const action of repeated.filter((one) => one.eventIndex > fork && !isOmitted(one))) {
    const located = locateAction(original, action, fork, 1);
    kept.push(isManual ? { ...located, interceptsMessage: false } : located);
    yield fork;
  }
  const replay = replayActions(branch, kept, 1, {
    getNext: () => branch.run.nextUnscripted(branch.snapshot),
    maxEvents: MAX_GROWTH * path.length,
  });
  let next = replay.next();
  for (; !next.done; next = replay.next()) yield branch.eventIndex;
  const failed = new Set(next.value.map(({ eventIndex }) => eventIndex));
  const impossible = actions.filter(({ eventIndex }) => failed.has(eventIndex));
  return { scenario, path: branch.runPath(), impossible };
}

/** Returns all events up to a run's last action, apart from those that only advance time. */
function listEventsToRepeat({ trace, eventAt, actions }: RunToReplay): readonly Action[] {
  return Array.from({ length: actions.at(-1)?.eventIndex ?? 0 }, (_, before) =>
    toAction(trace, { eventIndex: before + 1, event: eventAt(before + 1) as ClusterEvent }),
  ).filter(({ event }) => event.type !== 'wait');
}
