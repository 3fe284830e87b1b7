import { range } from 'd3-array';
import { createPreludeWorld } from '#engine/scenario/prelude';
import type { ClusterSettings } from '#protocols/api/settings';
import type { ClusterCall, ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import { getMessageBallot, isMessageAboutSlot } from '#protocols/registry/messages';
import { type Ballot, isSameBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { type Cell, readCell } from './log.ts';

interface MessageFilter {
  readonly from?: Address;
  readonly to?: Address;
  readonly slot?: number;
  readonly ballot?: Ballot;
}

/** An event, and the world just before it. */
export interface DrivenEvent {
  readonly event: ClusterEvent;
  readonly before: ClusterWorld;
}

export type Driver = ReturnType<typeof createDriver>;

/**
 * Creates a driver, which runs the real servers with the clock stopped. A message arrives only when
 * the caller delivers it, and any step can be undone.
 */
export function createDriver(cluster: ClusterSettings) {
  const kernel = getClusterKernel(cluster);
  const history: DrivenEvent[] = [];
  let world = createPreludeWorld(cluster);

  function act(untimed: UntimedEvent<ClusterCall>): void {
    const event = { ...untimed, at: 0 } as ClusterEvent;
    history.push({ event, before: world });
    world = kernel.step(world, event).world;
  }

  /** The matching messages in flight, oldest first. */
  const findMessages = (kind: string, { from, to, slot, ballot }: MessageFilter = {}) =>
    world.wires
      .filter(
        (envelope) =>
          envelope.message.kind === kind &&
          (from ?? envelope.from) === envelope.from &&
          (to ?? envelope.to) === envelope.to &&
          (slot === undefined || isMessageAboutSlot(envelope.message, slot)) &&
          (!ballot || isSameBallot(getMessageBallot(envelope.message), ballot)),
      )
      .sort((a, b) => a.id - b.id);

  return {
    history: history as readonly DrivenEvent[],
    servers: range(1, cluster.peers + 1),
    getWorld: (): ClusterWorld => world,
    getState: (server: Address) => world.nodes[server - 1]?.state ?? null,
    getCell: (server: Address, slot: number): Cell | null => readCell(world, server, slot),
    act,
    findMessages,
    deliver(kind: string, filter: MessageFilter): void {
      for (const { id } of findMessages(kind, filter)) act({ type: 'deliver', wire: id });
    },
    fire: (node: Address, timer: string): void => act({ type: 'fire', node, timer }),
    /** Crashes and restarts a server, so that it stops proposing but keeps its disk. */
    reboot(node: Address): void {
      act({ type: 'crash', node });
      act({ type: 'restart', node });
    },
    /** Runs `play`, and undoes its steps unless it returns true. */
    attempt(play: () => boolean): boolean {
      const [before, { length }] = [world, history];
      if (play()) return true;
      world = before;
      history.length = length;
      return false;
    },
  };
}
