import { pairs, range } from 'd3-array';
import { expect, test } from 'vitest';
import { matchesMessage } from '#engine/scenario/stepEvents';
import { getHighestSlot, getLogCell, getServerData } from '#engine/snapshot/logCells';
import { isClerk } from '#protocols/api/clerkCalls';
import { isLeading } from '#protocols/registry/serverQueries';
import { formatAddress } from '#simulator/address';
import { RUNS } from './timeline/courseTimelines.testkit.ts';

/** What a slide draws of one server: whether it leads and, beside a log, its cells. */
function describeServer(snapshot, server, slots) {
  const data = getServerData(snapshot, server);
  const cells = slots.map((slot) => {
    const { state, value } = getLogCell(snapshot, server, slot);
    return `${state} ${value}`;
  });
  return [Boolean(data && isLeading(data)), ...cells].join();
}

/** The messages that changed something drawn, within the time of the slide's arrows, and have no arrow. */
function listHiddenCauses({ source, question, options, layout, isBesideLog }) {
  const { trace, records, eventIndex, snapshot } = source;
  const arrows = layout.arrows?.map(({ arrow }) => arrow) ?? [];
  // A slow message may come in from the picture's left edge.
  const firstSend = Math.min(...arrows.map(({ sent }) => sent.step));
  const start = Math.max(firstSend, layout.model.firstStep);
  const slots = isBesideLog ? range(getHighestSlot(snapshot) + 1) : [];
  return trace.messages.filter((message) => {
    const { id, from, to, fate, endEventIndex: end } = message;
    const isInTime = fate === 'received' && end > start && end <= eventIndex;
    const isForServer = snapshot.world.nodes.some(({ address }) => address === to);
    const isSecret = question && options.hiddenMessages.some((one) => matchesMessage(message, one));
    const isDrawn = arrows.some((arrow) => arrow.id === id);
    // A request changes a cell only through the server's prepare to itself, which begins a drawn round.
    const startsDrawnRound = isClerk(from) && arrows.some(({ sent }) => sent.step === end);
    const isOwn = from === to || startsDrawnRound;
    if (!isInTime || !isForServer || isOwn || isSecret || isDrawn) return false;
    const before = describeServer(records.snapshotAt(end - 1), to, slots);
    return describeServer(records.snapshotAt(end), to, slots) !== before;
  });
}

/** These routine decisions are left out, because their arrows would run along or through the slide's subject. */
const OMITTED_DECISIONS = {
  'course/05-replicated-log': ['slide 8: decided from S1 to S2'],
  'course/07-at-most-once-twice': [
    'slide 1: decided from S1 to S3',
    'slide 2: decided from S1 to S3',
  ],
  'course/12-leader-garbage-collection-five': ['slide 1: heartbeat from S1 to S3'],
};

test.each([...RUNS.keys()])(
  'in %s, every message that changes a cell or a leader is drawn',
  (id) => {
    const problems = RUNS.get(id).flatMap((frame) =>
      listHiddenCauses(frame).map(
        ({ message, from, to }) =>
          `${frame.question ? 'question after ' : ''}slide ${frame.slide + 1}: ${message.kind ?? message.type} from ${formatAddress(from)} to ${formatAddress(to)}`,
      ),
    );
    expect(problems).toEqual(OMITTED_DECISIONS[id] ?? []);
  },
);

test('a message in flight from a crashed server is drawn from before the crash', () => {
  const problems = [...RUNS].flatMap(([id, frames]) =>
    frames.flatMap(({ slide, layout: { arrows = [], model } }) => {
      const isCrashed = (server) =>
        model.lanes.find((one) => one.id === server).state === 'crashed';
      return arrows
        .filter(({ arrow }) => isCrashed(arrow.from) && arrow.sent.step < model.firstStep)
        .map(({ arrow }) => `${id}, slide ${slide + 1}: ${arrow.name}`);
    }),
  );
  expect(problems).toEqual([]);
});

/** The arrows that the next slide leaves out, although their messages will still arrive. */
function listVanished(before, { source, options, layout }) {
  const isInFlight = (id) => source.snapshot.world.wires.some((one) => one.id === id);
  const isDrawn = (id) => layout.arrows?.some(({ arrow }) => arrow.id === id);
  return (before.layout.arrows ?? [])
    .map(({ arrow }) => arrow)
    .filter(({ id }) => isInFlight(id) && options.outline.delivered.has(id) && !isDrawn(id));
}

test('a slow message stays on the timeline until it arrives', () => {
  const problems = [...RUNS].flatMap(([id, frames]) =>
    pairs(frames.filter(({ question }) => !question)).flatMap(([before, after]) =>
      listVanished(before, after).map(({ name }) => `${id}, slide ${after.slide + 1}: ${name}`),
    ),
  );
  expect(problems).toEqual([]);
});
