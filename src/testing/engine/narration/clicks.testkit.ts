import { choosePicture } from '#engine/narration/facts/choosePicture';
import { findStopToPlay } from '#engine/narration/stops/rest';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { describeMessage } from '#protocols/registry/presenters';
import { measureRunningLog } from '../../../web/diagrams/log/model/logEdge';
import { RUNNING_LOG_OPTIONS } from '../../../web/diagrams/log/model/runningLog';
import { layoutSharedRows, SANDBOX_ROOM } from '../../../web/diagrams/rowScale';
import { measurePlot } from '../../../web/diagrams/timeline/layout/geometry/geometry';
import { layoutTimeline } from '../../../web/diagrams/timeline/layout/layout';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../../../web/diagrams/timeline/model/columns/columnTimeline';
import { buildFocusedTimeline } from '../../../web/diagrams/timeline/model/focusedTimeline';
import { getBandName } from '../../../web/diagrams/timeline/types/bands';
import { openTestSandbox } from '../session/sandbox.testkit';

export const FILTER = { slot: null, showsRoutine: false, showsPolls: false };
/** The joined timeline and log on a low laptop beside the sidebar. */
const PICTURE = { width: 1012, height: 263, em: 14 };

export function layOut(model, source, picture = PICTURE, undrawnLanes = []) {
  const { snapshot, scenario } = source;
  const log = {
    snapshot,
    scenario,
    labels: getProtocolLabels(snapshot.protocol),
    ...RUNNING_LOG_OPTIONS,
  };
  const rows = layoutSharedRows(
    picture,
    picture.em,
    [...undrawnLanes, ...model.lanes.map(({ id }) => id)],
    snapshot.world.nodes.length,
    measureRunningLog(log, source),
    SANDBOX_ROOM,
  );
  const box = { ...picture, width: picture.width * (1 - rows.logShare) };
  return layoutTimeline(model, {
    width: measurePlot(box, model.lanes, 'compact', rows.fontSize).plotWidth,
    height: picture.height / rows.fontSize,
    laneScale: rows.scale,
    nameWidth: measurePlot(box, model.lanes, 'compact', rows.fontSize).nameWidth,
    zoom: 1,
    maxStretch: 4,
    spacing: 'even',
  });
}

export const listBandNames = ({ bands }) => bands.map(({ band }) => getBandName(band));

export function buildPicture(source, picture) {
  if (picture === 'instances')
    return buildInstancesTimeline(source, { showsMessages: true, explainsWaiting: true });
  if (picture === 'ballots')
    return buildBallotsTimeline(
      source,
      choosePicture(source).contestedSlot ?? getHighestSlot(source.snapshot),
      { isWholeStory: true },
    );
  return buildFocusedTimeline(source, { filter: FILTER, drawsBands: true });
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
    /** Presses Next phase until nothing more happens but garbage collection. Returns each stop. */
    goByPhase(count = 100) {
      const stops = [];
      while (stops.length < count && findStopToPlay({ ...session.record, ...state() })) {
        session.playback.nextPhase();
        const { eventIndex, captionTopic } = state();
        stops.push({ eventIndex, topic: captionTopic, caption: sandbox.caption() });
      }
      return stops;
    },
    /** Of the picture that the product chooses. */
    layout: (picture = choosePicture(state()).picture) =>
      layOut(buildPicture(source(), picture), state()),
  };
}

/** Calls `visit` now and after each press of Next phase, with the number of presses so far. */
export function visitStops(run, visit) {
  let presses = 0;
  do visit(presses);
  while (presses++ < 100 && run.goByPhase(1).length > 0);
}

/** A Put that is paused just after one of the clicks of `listClicks`. */
export function openClickedRun({ protocol, peers, steps, event }) {
  const run = openRun({ protocol, peers });
  run.call();
  run.step(steps);
  run.act(event);
  return run;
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
  return clicks.map((click) => ({ protocol, peers, ...click }));
}
