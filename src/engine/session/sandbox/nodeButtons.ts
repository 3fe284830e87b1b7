/* The buttons of the servers and clients while the user delivers messages by hand. */

import { isClerk } from '#protocols/api/clerkCalls';
import type { ClusterCall } from '#protocols/api/world';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { type Address, formatAddress } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { getManualEventTime } from '#simulator/manualEventTime';
import { getNode } from '#simulator/world';
import type { Run, Snapshot } from '../../scenario/run.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import { CHECK_TIMER, listTimeoutEvents } from '../../snapshot/timeouts.ts';

type Event = UntimedEvent<ClusterCall>;

/** One thing that a node can do without receiving a message. */
export interface NodeButton {
  /** What the node does, such as "times out". */
  readonly deed: PhraseOrString;
  /** The deed in one word, for a narrow button. */
  readonly brief?: string;
  /** The events of one press, which *Undo* takes back together. */
  readonly events: readonly Event[];
}

/** A leader resends each unanswered accept within this many heartbeats. */
const BEATS_PER_RESEND = 3;

/** Returns a node's buttons. Only a leader with an open slot has more than one. */
export function listNodeButtons(
  run: Run,
  snapshot: Snapshot,
  node: Address,
): readonly NodeButton[] {
  const { world } = snapshot;
  const { status } = getNode(world, node);
  if (status === 'crashed') return [{ deed: 'restarts', events: [{ type: 'restart', node }] }];
  if (status === 'paused') return [{ deed: 'resumes', events: [{ type: 'resume', node }] }];
  const timers = world.timers.filter((one) => one.node === node).map(({ name }) => name);
  const fire = (timer: string): Event => ({ type: 'fire', node, timer });
  const offer = (
    timer: string,
    button: Partial<NodeButton> & Pick<NodeButton, 'deed'>,
  ): NodeButton[] => (timers.includes(timer) ? [{ events: [fire(timer)], ...button }] : []);

  /** Returns the ids of the rules that would run each time, if the timer fired repeatedly. */
  function rehearse(timer: string, times: number): (readonly string[])[] {
    let now = snapshot;
    return Array.from({ length: timers.includes(timer) ? times : 0 }, () => {
      const event = { ...fire(timer), at: getManualEventTime(now.world, fire(timer)) };
      const { state, record } = run.step(now, event, []);
      now = state;
      return record.explanations.map(({ rule }) => rule);
    });
  }

  if (isClerk(node))
    return timers.slice(0, 1).flatMap((timer) => offer(timer, { deed: 'retries' }));
  switch (getServerView(snapshot, node, 1).leadership?.leaderStatus) {
    case 'following':
      return offer(CHECK_TIMER, { deed: 'times out', events: listTimeoutEvents(world, node) });
    case 'electing': {
      // With pre-votes, a candidate does not retry for ever.
      const givesUp = rehearse(CHECK_TIMER, 1).flat().includes('leader.noQuorum');
      return offer(CHECK_TIMER, { deed: givesUp ? 'gives up' : 'tries again' });
    }
    case 'backing off':
      return offer('backoff', { deed: 'tries again' });
    default: {
      const beats = rehearse('heartbeat', BEATS_PER_RESEND);
      const length = beats.findLastIndex((rules) => rules.includes('leader.resend')) + 1;
      const events = Array.from({ length }, () => fire('heartbeat'));
      return [
        ...offer('heartbeat', { deed: 'sends heartbeats', brief: 'heartbeats' }),
        ...(length > 0 ? [{ deed: phrase`resends its accept`, brief: 'resends', events }] : []),
      ];
    }
  }
}

/** Returns a button's label, such as "S3 times out". */
export const nameNodeButton = (node: Address, { deed }: NodeButton): PhraseOrString =>
  phrase`${formatAddress(node)} ${deed}`;
