import { findStopToPlay } from '#engine/narration/stops/rest';
import { findBetterPicture } from '#engine/session/views/betterPicture';
import { describeMessage } from '#protocols/registry/presenters';
import { getBandName } from '../../../web/diagrams/timeline/types/bands.ts';
import {
  buildSandboxTimeline,
  LOW_BOX,
  layOutSandboxTimeline,
} from '../../web/diagrams/sandboxPicture.testkit.ts';
import { openTestSandbox } from '../session/sandbox.testkit.ts';

export const FILTER = { slot: null, showsRoutine: false, showsPolls: false };

export const listBandNames = ({ bands }) => bands.map(({ band }) => getBandName(band));

/**
 * Opens a new run in the sandbox and returns functions that drive it. The run advances only when
 * the test steps it or calls `rest`, which plays it quickly until it is idle.
 */
export function openRun(options) {
  const sandbox = openTestSandbox(options);
  const { session, state, frames } = sandbox;
  const source = () => ({ ...state(), records: session.record, vocabulary: 'papers' as const });
  function act(event): void {
    session.actions.perform(event, '');
    session.playback.pause();
  }
  return {
    ...sandbox,
    source,
    act,
    call(client = 0, op = 'put', value = 'x'): void {
      const all = state().snapshot.world.nodes.map(({ address }) => address);
      const call = {
        op,
        key: 'a',
        value,
        servers: [...all.slice(client), ...all.slice(0, client)],
      };
      act({ type: 'call', node: 101 + client, request: { type: 'call', call } });
    },
    step(count = 1): void {
      for (let i = 0; i < count; i++) session.playback.step();
    },
    /**
     * Plays the run until playback pauses by itself, and returns whether that happened within
     * `maxFrames` frames.
     */
    rest(maxFrames = 1000): boolean {
      session.playback.setSpeed(1);
      session.playback.autoplay();
      for (let i = 0; i < maxFrames && state().playing; i++) frames(1);
      return !state().playing;
    },
    /**
     * Presses *Next phase* until nothing but garbage collection is left, at most `count` times.
     * Returns the event index and the caption at each pause.
     */
    goByPhase(count = 100) {
      const stops = [];
      while (stops.length < count && findStopToPlay({ ...session.record, ...state() })) {
        session.playback.nextPhase();
        const { eventIndex, captionTopic } = state();
        stops.push({ eventIndex, topic: captionTopic, caption: sandbox.caption() });
      }
      return stops;
    },
    /**
     * Returns the timeline view that the button beside the view switch suggests, or null if it
     * suggests none.
     */
    offer: () => findBetterPicture(state()),
    /**
     * Builds the timeline's model for a view. By default that is the view that the page is showing.
     */
    model: (picture?) => buildSandboxTimeline(session, picture),
    layout: (picture?, box = LOW_BOX) =>
      layOutSandboxTimeline(session, box, buildSandboxTimeline(session, picture)),
  };
}

/** Calls `visit` now and after each press of *Next phase*, with the number of presses so far. */
export function visitStops(run, visit) {
  let presses = 0;
  do visit(presses);
  while (presses++ < 100 && run.goByPhase(1).length > 0);
}

/**
 * Opens a run, sends a Put, and pauses just after one of the crashes or drops that `listClicks`
 * returns.
 */
export function openClickedRun({ protocol, peers, steps, event }) {
  const run = openRun({ protocol, peers });
  run.call();
  run.step(steps);
  run.act(event);
  return run;
}

/**
 * Lists the faults that a user can cause with one click during a Put. It includes a crash of each
 * server at each event, and a drop of each message just after it is sent.
 */
export function listClicks(protocol, peers) {
  const run = openRun({ protocol, peers });
  run.call();
  const seen = new Set();
  const clicks = [];
  for (
    let steps = 0;
    run.state().snapshot.facts.calls[0].returnedAt === null;
    steps++, run.step()
  ) {
    const { nodes, wires } = run.state().snapshot.world;
    for (const { address } of nodes)
      clicks.push({ steps, event: { type: 'crash', node: address } });
    for (const { id, message } of wires) {
      if (seen.has(id) || /heartbeat|ack/.test(describeMessage(message).category)) continue;
      seen.add(id);
      clicks.push({ steps, event: { type: 'drop', wire: id } });
    }
  }
  return clicks.map((click) => ({ protocol, peers, ...click }));
}
