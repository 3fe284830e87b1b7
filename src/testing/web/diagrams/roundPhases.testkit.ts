import { least } from 'd3-array';
import { expect } from 'vitest';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getServerView } from '#engine/snapshot/serverView';
import { boxesOverlap } from '#lib/geometry';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { formatBallot } from '#protocols/shared/ballot';
import { getTokenBox, placeTokens } from '../../../web/diagrams/timeline/layout/placeTokens.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { layOutSandboxTimeline } from './sandboxPicture.testkit.ts';

/**
 * The size of the timeline with its log, in px: beside the sidebar in a 1366×650 window, and in a
 * 1024×768 window.
 */
export const PICTURES = [
  { width: 1098, height: 340, em: 14 },
  { width: 976, height: 420, em: 14 },
];

/**
 * Returns how many promises the proposer of this ballot has counted, or undefined if it is no
 * longer collecting them.
 */
function readCountedPromises(snapshot, slot, ballotName) {
  const server = Number(ballotName.split('.S')[1]);
  const { round, leadership, scouts } = getServerView(snapshot, server, slot);
  const isElecting = leadership?.leaderStatus === 'electing' && scouts.length === 0;
  const tallies = [
    round?.phase === 'preparing' && round,
    isElecting && { ballot: leadership.own, replies: leadership.promises },
    ...scouts,
  ];
  return tallies.find((one) => one && formatBallot(one.ballot) === ballotName)?.replies.length;
}

export function findFalseTallies({ snapshot }, slot, tallies) {
  return tallies.flatMap(({ key, tally }) => {
    const [kind, ballotName] = key.split(' ');
    const { steps, majority, isInProgress } = tally;
    const votes = getSlotFacts(snapshot.facts, slot).ballots.find(
      ({ ballot }) => formatBallot(ballot) === ballotName,
    );
    const counted = readCountedPromises(snapshot, slot, ballotName);
    const expected = kind === 'accept' ? (votes?.acceptors.length ?? 0) : counted;
    const proposer = snapshot.world.nodes[Number(ballotName.split('.S')[1]) - 1];
    const faults = {
      [`has ${steps.length} dots instead of ${expected}`]:
        expected !== undefined && steps.length !== expected,
      'fills the dot of a server that has not voted':
        kind === 'accept' && tally.dots.some(({ place }) => !votes.acceptors.includes(place + 1)),
      'goes on after its majority': isInProgress && steps.length >= majority,
      'goes on although its proposer is down': isInProgress && proposer.status === 'crashed',
      'goes on although nobody counts': isInProgress && kind === 'prepare' && counted === undefined,
    };
    return Object.keys(faults).flatMap((fault) => (faults[fault] ? `${key} ${fault}` : []));
  });
}

function findOverlaps(layout) {
  const { tokens, labels } = placeTokens(layout, null);
  const { phases = [], brackets = [], bands = [] } = layout;
  const texts = [
    ...labels.map(({ request, box }) => ({ name: getText(request.rows), box })),
    ...tokens.flatMap((token) =>
      token.chip ? { name: `token ${token.chip.text}`, box: getTokenBox(token, token.rest) } : [],
    ),
    ...phases.flatMap(({ phase, heading, tally }) => [
      { name: `heading ${phase.key}`, box: heading },
      { name: `tally ${phase.key}`, box: tally },
    ]),
    ...brackets.map(({ name, box }) => ({ name: getText([name]), box })),
    ...bands
      .flatMap(({ title, result }) => [title, result ?? []].flat())
      .map(({ rows, box }) => ({ name: `band ${getText(rows)}`, box })),
    ...(layout.columns?.columns ?? [])
      .flatMap((column) => [...column.texts, ...column.marks])
      .map(({ box }) => ({ name: 'a column', box })),
  ];
  return texts.flatMap((one, i) =>
    texts
      .slice(0, i)
      .filter((other) => boxesOverlap(one.box, other.box, -0.02))
      .map((other) => `${one.name} overlaps ${other.name}`),
  );
}

/**
 * Returns an error message for each misplaced heading of a broadcast. A heading must be nearer to
 * its sender's lane in the timeline than to any other, and near the start of its arrows.
 */
function findStrayHeadings({ phases = [], arrows, lanes }) {
  return phases.flatMap(({ phase, heading }) => {
    const { x1, y1 } = arrows.find(({ arrow }) => phase.broadcastIds.includes(arrow.id));
    const nearestLane = least(lanes.ys, (y) => Math.abs(y - heading.y - heading.height / 2));
    const isAtStart = heading.x - 3 <= x1 && x1 <= heading.x + heading.width + 1;
    return nearestLane === y1 && isAtStart ? [] : `${phase.key} is not at its sender`;
  });
}

/**
 * Checks the timeline at the run's current position: its counts of promises and votes are true, its
 * headings are at their senders, and no texts overlap. Returns how many such counts it checked.
 */
export function checkPhases(run, about) {
  const state = run.state();
  const messages = run.model('messages');
  const ballots = run.model('ballots');
  // A phase that goes on in a later column is counted in full only there.
  const columnTallies = new Map(
    (ballots.columns?.columns ?? [])
      .filter(({ key }) => /^(prepare|accept) /.test(key))
      .map(({ key, tally }) => [key.split(' ', 2).join(' '), tally]),
  );
  const lastTallies = [...columnTallies].flatMap(([key, tally]) => (tally ? { key, tally } : []));
  const isOnlySlot =
    getHighestSlot(state.snapshot) === messages.openSlot &&
    state.snapshot.facts.instances.size === 1;
  const checked = [...messages.phases, ...(isOnlySlot ? lastTallies : [])];
  const layouts = [messages, ballots].flatMap((model) =>
    PICTURES.map((picture) => layOutSandboxTimeline(run.session, picture, model)),
  );
  const found = [
    ...findFalseTallies(state, messages.openSlot, checked),
    ...layouts.flatMap(findOverlaps),
    ...layouts.flatMap(findStrayHeadings),
  ];
  expect(found, `${about}, at event ${state.eventIndex}`).toEqual([]);
  return checked.length;
}
