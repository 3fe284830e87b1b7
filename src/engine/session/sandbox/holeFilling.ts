import type { ProtocolTraits } from '#protocols/api/protocol';
import type { ClusterCall, ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { getAcceptorsAt, getQuorumSizeAt } from '#protocols/registry/members';
import { getProtocol } from '#protocols/registry/protocols';
import { isLeading } from '#protocols/registry/serverQueries';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { NO_OP } from '#protocols/shared/value';
import { type Address, formatAddress } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { getManualEventTime } from '#simulator/manualEventTime';
import type { Run, Snapshot } from '../../scenario/run.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import type { Session } from '../session.ts';

export interface Hole {
  readonly server: Address;
  readonly slot: number;
}

/**
 * A plan for filling a hole in the log with a no-op: the actions to perform, and an explanation for
 * the user.
 */
export interface HoleFill {
  readonly explanation: PhraseOrString;
  /**
   * The actions that make a server propose the no-op. The list is empty if no server can propose in
   * that slot now.
   */
  readonly actions: readonly UntimedEvent<ClusterCall>[];
}

/**
 * The maximum number of times that a timer is fired to make a server act. A server acts on a
 * timeout only if it saw no progress during the previous one or two.
 */
const MAX_TIMEOUTS = 3;

type Planner = (run: Run, snapshot: Snapshot, hole: Hole) => HoleFill | null;

/**
 * For each kind of protocol, the function that plans how a server fills a hole. Each follows the
 * protocol's own rules, so a value that may already be chosen wins over the no-op.
 */
const PLANNERS: Record<ProtocolTraits['commandRole'], Planner> = {
  proposer: (_run, _snapshot, { server, slot }) => ({
    explanation: phrase`${formatAddress(server)} proposes a no-op for instance ${slot}. If phase 1 finds an accepted value there, it proposes that instead.`,
    actions: [{ type: 'call', node: server, request: { type: 'start', seq: slot, value: NO_OP } }],
  }),
  leader(run, snapshot, { server, slot }) {
    const state = snapshot.world.nodes[server - 1]?.state;
    if (!state || isLeading(state)) return null;
    const actions = timeOutUntil(
      run,
      snapshot,
      server,
      'heartbeatCheck',
      ({ posted }) => posted.length > 0,
    );
    const explanation = phrase`Only a new leader proposes no-ops, so ${formatAddress(server)} stands for election. If it wins, slot ${slot} gets a no-op, unless phase 1 finds a value there.`;
    return actions && { explanation, actions };
  },
  replica(run, snapshot, { server, slot }) {
    const actions = timeOutUntil(run, snapshot, server, 'retry', ({ explanations }) =>
      explanations.some(({ because }) => because.slot === slot && because.value === NO_OP),
    );
    const explanation = phrase`The replica ${formatAddress(server)} proposes a no-op for slot ${slot}. A leader that has another proposal for it keeps that one.`;
    return actions && { explanation, actions };
  },
};

/**
 * Returns a plan for filling a hole with a no-op. It tries the server that has the hole first, and
 * then the other running servers. Returns null if the slot is not a hole at that server.
 */
export function planHoleFill(run: Run, snapshot: Snapshot, hole: Hole): HoleFill | null {
  if (!getLogCell(snapshot, hole.server, hole.slot).hole) return null;
  const { commandRole, slotName } = getProtocol(snapshot.protocol);
  const up = snapshot.world.nodes.flatMap(({ address, status }) =>
    status === 'up' ? address : [],
  );
  const isOwn = (server: Address): number => Number(server === hole.server);
  for (const server of up.toSorted((a, b) => isOwn(b) - isOwn(a))) {
    const fill = PLANNERS[commandRole](run, snapshot, { ...hole, server });
    if (fill) return fill;
  }
  const voters = getAcceptorsAt(snapshot.world, hole.slot).filter((one) => up.includes(one));
  const explanation =
    voters.length >= getQuorumSizeAt(snapshot.world, hole.slot)
      ? `No server can propose a no-op for ${slotName} ${hole.slot} now: those that know of the hole are down or busy with it, or it is beyond their window.`
      : 'Too few servers are running to fill this hole. Restart one first.';
  return { explanation, actions: [] };
}

/**
 * Returns the actions that fire a server's timer repeatedly until the outcome satisfies `isWanted`.
 * Returns null if that does not happen within `MAX_TIMEOUTS`.
 */
function timeOutUntil(
  run: Run,
  from: Snapshot,
  node: Address,
  timer: string,
  isWanted: (outcome: ClusterOutcome) => boolean,
): HoleFill['actions'] | null {
  const fire = { type: 'fire', node, timer } as const;
  let snapshot = from;
  for (let count = 1; count <= MAX_TIMEOUTS; count++) {
    const { world } = snapshot;
    if (!world.timers.some((one) => one.node === node && one.name === timer)) return null;
    const event: ClusterEvent = { ...fire, at: getManualEventTime(world, fire) };
    const { state, record } = run.step(snapshot, event);
    if (isWanted(record)) return Array.from({ length: count }, () => fire);
    snapshot = state;
  }
  return null;
}

/**
 * Performs the actions that make a server propose a no-op in a hole, and then plays until the
 * cluster is idle.
 */
export function fillHole(session: Session, { actions }: HoleFill): void {
  // The clicked cell would otherwise keep the cluster on its slot for good.
  session.select(null);
  if (session.actions.performAll(actions, 'Asked for a no-op in the hole.'))
    session.playback.autoplay();
}
