import { describeMessage } from '../../cluster/presenters';
import { buildFocusedTimeline } from '../../diagram-models/timeline/focusedTimeline';
import { measurePlot } from '../../ui/diagrams/timeline/geometry';
import { layoutTimeline } from '../../ui/diagrams/timeline/layout';
import { openTestSandbox } from '../sandbox/sandbox.testkit';

export const FILTER = { slot: null, showsRoutine: false, showsPolls: false };
/** The timeline's panel in a window of 1280×720. */
const PANEL = { width: 700, height: 240, em: 13 };

export function layOut(model) {
  const { fontSize, plotWidth: width } = measurePlot(PANEL, model.lanes, 'compact');
  return layoutTimeline(model, {
    width,
    height: PANEL.height / fontSize,
    zoom: 1,
    maxStretch: 4,
    spacing: 'even',
  });
}

/** A new run in the sandbox that is stepped by hand, and plays quickly when it is left to rest. */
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
    /** Returns whether the run came to rest. */
    rest(maxFrames = 1000): boolean {
      session.playback.setSpeed(1);
      session.playback.autoplay();
      for (let i = 0; i < maxFrames && state().playing; i++) frames(1);
      return !state().playing;
    },
    layout: () => layOut(buildFocusedTimeline(source(), { filter: FILTER })),
  };
}

/** During a Put, each server is crashed at each event. A message is dropped once, just after it is sent. */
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
  const { returnedAt } = run.state().snapshot.facts.calls[0];
  return clicks.map((click) => ({ protocol, peers, undisturbedAt: returnedAt, ...click }));
}
