/*
 * Finds a fixed position for each client in the cluster diagram. The position is outside the ring
 * of servers, near the server that the client contacts first.
 */

import { cross, range, sort } from 'd3-array';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  getGap,
  growBox,
  isInHull,
  pathCrossesBox,
} from './geometry.ts';
import { CLIENT, type ClientBox, MARGIN, type NodeLayout, WAITING_CLIENT } from './nodeLayout.ts';
import { createCutOffTest } from './partitionLine.ts';
import { MAX_DISC_TEXT_HEIGHT, REQUEST_ROOM } from './placeTexts.ts';
import { SANDBOX_SIDES } from './routeArrows.ts';
import { getLinkLine, getStraightRoute } from './routes.ts';

/**
 * The maximum number of clients that are each placed next to a server. If there are more, all
 * clients are placed in a row.
 */
const MAX_SEATS = 2;
const GRID_STEP = 0.5;
const CLEARANCE = 0.5;
const ROUTE_CLEARANCE = 0.2;
/**
 * The gap that a client should keep from an arrow's path, in em, to leave space for that arrow's
 * label.
 */
const PILL_CLEARANCE = 1;
const WIRE_LENGTH = 5;
/**
 * The height, in em, to keep free below the first server, for the line of a partition that cuts
 * this server off.
 */
const LINE_ROOM = 2;
/**
 * The penalties used to compare the possible positions of a client. A penalty of 1 is as bad as the
 * link to the client's server being 1 em too long or too short.
 */
const COST = {
  offAxis: 0.3,
  acrossLine: 8,
  blockedWire: 6,
  nearRoute: 2,
  crowding: 3,
  /**
   * The penalty for placing the first client below its server. The top corners are preferred,
   * because they leave more space for a partition's line to bend around the client.
   */
  firstBelow: 4,
  nearStranger: 0.25,
} as const;

/**
 * Returns the layout with each client moved next to the server that it contacts first. If any
 * client finds no free position, the layout is returned unchanged.
 * @param homes for each client, the index of its server
 */
export function seatClients(layout: NodeLayout, homes: readonly number[]): NodeLayout {
  if (homes.length === 0 || homes.length > MAX_SEATS) return layout;
  const seats: CenteredBox[] = [];
  // The usual partition cuts off the first client with its server.
  const canCutSquarely = createCutOffTest(homes[0] as number, layout, false);
  const canCutOff = createCutOffTest(homes[0] as number, layout, true);
  function getSides(seat: CenteredBox): [CenteredBox[], CenteredBox[]] {
    const all = [...seats, seat];
    return [
      all.filter((_, i) => homes[i] === homes[0]),
      all.filter((_, i) => homes[i] !== homes[0]),
    ];
  }
  for (const index of homes) {
    const home = layout.servers[index] as CenteredBox;
    const free = listSeats(home, layout, seats, homes[0] === 0);
    const near = free.filter((one) => getGap(one, [home]) < 3 * WIRE_LENGTH);
    const seat =
      near.find((one) => canCutSquarely(getSides(one))) ??
      near.find((one) => canCutOff(getSides(one))) ??
      free[0];
    if (!seat) return layout;
    seats.push(seat);
  }
  const clients = seats.map(({ x, y }, i): ClientBox => ({ ...CLIENT, x, y, first: i, last: i }));
  return { ...layout, clients };
}

/** Returns the free positions for a client whose server has the box `home`, best first. */
function listSeats(
  home: CenteredBox,
  { bounds, servers, lines = [] }: NodeLayout,
  taken: readonly CenteredBox[],
  expectsLevelLine: boolean,
): readonly CenteredBox[] {
  const first = servers[0] as CenteredBox;
  const strangers = servers.filter((server) => server !== home);
  const texts = lines.map((line, i) =>
    servers[i] === home && line.side !== 0 ? { ...line, height: MAX_DISC_TEXT_HEIGHT } : line,
  );
  const obstacles = [...strangers, ...texts, ...taken];
  const neighbours = [...servers, ...lines.filter((_, i) => servers[i] !== home)];
  const rim = servers.map((server, i) =>
    getStraightRoute(server, servers.at(i - 1) as CenteredBox, SANDBOX_SIDES[0], bounds),
  );

  function getCost(seat: CenteredBox): number {
    const gap = getGap(seat, [home]);
    const offAxis = Math.min(Math.abs(seat.x - home.x), Math.abs(seat.y - home.y));
    const wire = getLinkLine(seat, home);
    const isAboveLine = seat.y - seat.height / 2 < first.y + first.height / 2 + LINE_ROOM;
    const isAcrossLine = expectsLevelLine && isAboveLine !== (home === first);
    return (
      Math.abs(gap - WIRE_LENGTH) +
      (obstacles.some((box) => pathCrossesBox(wire, box)) ? COST.blockedWire : 0) +
      (rim.some((route) => pathCrossesBox(route, growBox(seat, PILL_CLEARANCE)))
        ? COST.nearRoute
        : 0) +
      COST.crowding * Math.max(0, REQUEST_ROOM + CLEARANCE - getGap(seat, neighbours)) +
      (taken.length === 0 && seat.y > home.y + CLEARANCE ? COST.firstBelow : 0) +
      COST.offAxis * offAxis +
      COST.nearStranger * Math.max(0, gap - getGap(seat, strangers)) +
      (isAcrossLine ? COST.acrossLine : 0)
    );
  }
  function isBetweenServers(seat: CenteredBox): boolean {
    const row = servers.filter((server) => centeredBoxesOverlap({ ...seat, x: server.x }, server));
    return row.some(({ x }) => x < seat.x) && row.some(({ x }) => x > seat.x);
  }
  function isFree(seat: CenteredBox): boolean {
    const room = growBox(seat, CLEARANCE);
    return (
      getGap(seat, [home]) > REQUEST_ROOM &&
      !obstacles.some((box) => centeredBoxesOverlap(room, box)) &&
      !rim.some((route) => pathCrossesBox(route, growBox(seat, ROUTE_CLEARANCE))) &&
      !isInHull(servers, seat) &&
      !isBetweenServers(seat)
    );
  }

  const { width, height } = WAITING_CLIENT;
  const xs = listSteps(home.x, MARGIN + width / 2, bounds.width);
  const ys = listSteps(home.y, MARGIN + height / 2, bounds.height);
  const seats = cross(xs, ys, (x, y) => ({ x, y, width, height }));
  // Round the costs, so that the left of two mirrored positions wins despite floating-point errors.
  return sort(seats.filter(isFree), (seat) => Math.round(100 * getCost(seat)));
}

/**
 * Returns the grid coordinates along one axis at which a client may be placed. The grid passes
 * through `origin`, the server's coordinate, so that the link to the server can be exactly
 * horizontal or vertical.
 */
const listSteps = (origin: number, margin: number, length: number): readonly number[] =>
  range(origin % GRID_STEP, length - margin, GRID_STEP).filter((step) => step >= margin);
