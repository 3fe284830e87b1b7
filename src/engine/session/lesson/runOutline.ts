import { describeMessage } from '#protocols/registry/presenters';
import { getNodeKvState } from '#protocols/registry/serverQueries';
import type { KvState } from '#protocols/shared/kv/store';
import { decodeReconfiguration } from '#protocols/shared/reconfiguration';
import type { Address } from '#simulator/address';
import type { Scenario, Step } from '../../scenario/format/index.ts';
import { createRun, type Snapshot } from '../../scenario/run.ts';
import { getConfigurationChanges, hasSlotWithTwoSets } from '../../snapshot/configurations.ts';
import { getHighestSlot, getLogCell } from '../../snapshot/logCells.ts';
import { getLogProgress, getProposalWindow } from '../../snapshot/logMarkers.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';

/**
 * A summary of everything that happens in a run up to its last slide or question. The diagrams use
 * it to keep the same layout on every slide.
 */
export interface RunOutline {
  /**
   * Whether the run has an exercise or has no slides, so that the user decides what else happens.
   */
  readonly isOpenEnded: boolean;
  /** The number of slots in use at the end. */
  readonly slotCount: number;
  /** The number of slots that the most advanced server has garbage-collected by the end. */
  readonly forgottenCount: number;
  /**
   * The number of slots up to the last one that any replica's proposal window covers.
   * `membershipReach` is the number up to the last membership change.
   */
  readonly windowReach: number;
  readonly membershipReach: number;
  /** Every state that any server's key/value store has at the end of a script step. */
  readonly stores: readonly KvState[];
  /**
   * Whether, at the end of any script step, the next slot that some server has to apply is a hole.
   */
  readonly hasHoles: boolean;
  /**
   * Whether a server garbage-collects a slot, or the script calls the Paxos library's Done to
   * release one.
   */
  readonly collectsGarbage: boolean;
  /** Whether any client resends a request. */
  readonly hasRetries: boolean;
  readonly reconfigures: boolean;
  /** Whether a bug causes some slot to end up with two different sets of acceptors. */
  readonly hasSlotWithTwoSets: boolean;
  /** The ids of the messages that arrive. */
  readonly delivered: ReadonlySet<number>;
  /** The clients that send a request, in order of their addresses. */
  readonly clients: readonly Address[];
}

/**
 * The maximum number of events to simulate ahead for an outline. Looking further would delay the
 * first slide.
 */
const MAX_EVENTS = 1000;

const cache = new WeakMap<Scenario, RunOutline>();

export function getRunOutline(scenario: Scenario): RunOutline {
  const outline = cache.get(scenario) ?? runAhead(scenario);
  cache.set(scenario, outline);
  return outline;
}

/**
 * Whether a script step requests a reconfiguration. A recorded run writes that as a `propose` step
 * rather than as `reconfigure`.
 */
const isReconfiguration = ({ verb, arg }: Step): boolean =>
  verb === 'reconfigure' || (verb === 'propose' && decodeReconfiguration(arg.value) !== null);

function runAhead(scenario: Scenario): RunOutline {
  const { script } = scenario;
  const lastStop = script.findLastIndex(({ verb }) => verb === 'say' || verb === 'ask');
  const run = createRun(scenario);
  const clients = new Set<Address>();
  const delivered = new Set<number>();
  const stores = new Set<KvState>();
  const { first } = getProtocolLabels(run.initial.protocol);
  let [snapshot, hasRetries, hasHoles, lastInWindow] = [run.initial, false, false, -1];
  function noteServers(now: Snapshot): void {
    for (const node of now.world.nodes) {
      const store = getNodeKvState(node);
      if (store) stores.add(store);
      const next = (getLogProgress(now, node.address).applied ?? first - 1) + 1;
      hasHoles ||= getLogCell(now, node.address, next).hole;
      lastInWindow = Math.max(lastInWindow, getProposalWindow(now, node.address)?.[1] ?? -1);
    }
  }
  for (let count = 0; count < MAX_EVENTS && snapshot.cue.step <= lastStop; count++) {
    const event = run.next(snapshot);
    if (!event) break;
    const { state, record } = run.step(snapshot, event);
    if (state.cue.step !== snapshot.cue.step) noteServers(state);
    snapshot = state;
    if (event.type === 'deliver') delivered.add(event.wire);
    for (const { wire } of record.posted) {
      if (wire.message.kind !== 'request') continue;
      clients.add(wire.message.operation.clerk);
      hasRetries ||= describeMessage(wire.message).routine === 'retry';
    }
  }
  noteServers(snapshot);
  const countUpTo = (slot: number): number => Math.max(0, slot - first + 1);
  const forgottenCount = Math.max(
    ...snapshot.world.nodes.map(
      ({ address }) => getLogProgress(snapshot, address).firstKept - first,
    ),
  );
  return {
    isOpenEnded: scenario.challenge !== undefined || lastStop < 0,
    slotCount: countUpTo(getHighestSlot(snapshot)),
    forgottenCount,
    windowReach: countUpTo(lastInWindow),
    membershipReach: countUpTo(getConfigurationChanges(snapshot).at(-1)?.slot ?? -1),
    stores: [...stores],
    hasHoles,
    collectsGarbage: forgottenCount > 0 || script.some(({ verb }) => verb === 'done'),
    hasRetries,
    delivered,
    reconfigures: script.some(isReconfiguration),
    hasSlotWithTwoSets: hasSlotWithTwoSets(snapshot),
    clients: [...clients].sort((a, b) => a - b),
  };
}
