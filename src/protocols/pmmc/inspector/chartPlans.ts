import type { ChartPlan, ChartPlans, Route } from '../../shared/chartPlan.ts';
import { LOG_ACCEPTOR_PLAN } from '../../shared/sharedChartPlans.ts';

const replica: ChartPlan = {
  source: 'src/protocols/pmmc/replica.ts',
  words: { REQUEST: 'new request', DECISION: 'new decision' },
  loops: { serving: ['take the request', 'perform and propose'] },
  across: { states: { serving: { at: [0, 0] } } },
  down: { states: { serving: { at: [0, 0], discs: 'below' } } },
};

/**
 * Returns the state chart's arrows into and out of the leader's states "waiting" and "backing off".
 * A preempted leader uses only one of the two, depending on its policy, so they share one position
 * and the same routes.
 */
const routeDetour = (into: Route, back: Route): Record<string, Route> => ({
  'frame > waiting': into,
  'frame > backing off': into,
  'waiting > scouting': back,
  'backing off > scouting': back,
});

const leader: ChartPlan = {
  source: 'src/protocols/pmmc/leader.ts',
  words: {
    'take over': 'majority\npromised',
    'ballot > own': 'higher\nballot',
    'a higher ballot of its own': 'own higher ballot',
    'its rival is not in the configuration': 'rival is gone',
    'second miss in a row': 'rival is gone',
    'its rival waits for it': 'rival waits too',
    BACKOFF: 'timeout',
  },
  across: {
    states: {
      scouting: { at: [0, 0] },
      active: { at: [12.6, 0] },
      waiting: { at: [8.4, -5.4], discs: 'above' },
      'backing off': { at: [8.4, -5.4], discs: 'above' },
    },
    frame: '-6,-3.5 17,3.6',
    routes: {
      'frame > scouting': { points: '0.6,-3.5 0.6,0', label: 'right', labelAt: [0.6, -2.5] },
      ...routeDetour(
        {
          points: '15.6,-3.5 15.6,-5.4 8.4,-5.4',
          label: 'above',
          labelAt: [14.2, -5.4],
          wraps: true,
        },
        { points: '8.4,-5.4 -1.8,-5.4 -1.8,0', label: 'above', labelAt: [0, -5.4] },
      ),
    },
  },
  down: {
    states: {
      scouting: { at: [0, 0] },
      active: { at: [0, 5] },
      waiting: { at: [0, 10.6] },
      'backing off': { at: [0, 10.6] },
    },
    frame: '-9.8,-3.6 11,6.8',
    routes: {
      'frame > scouting': { points: '1.6,-3.6 1.6,0', label: 'right' },
      ...routeDetour(
        { points: '0,6.8 0,10.6' },
        { points: '0,10.6 13,10.6 13,0 0,0', label: 'below', labelAt: [8.8, 10.6] },
      ),
    },
  },
};

/**
 * Returns the state chart's layout for a scout or a commander. Each waits for a majority, and then
 * ends in one of three states: `success`, preempted or stopped.
 */
const placeEnds = (success: string): Pick<ChartPlan, 'across' | 'down'> => ({
  across: {
    states: {
      waiting: { at: [0, 0] },
      [success]: { at: [12.6, 0] },
      preempted: { at: [12.6, -4.2] },
      stopped: { at: [12.6, -8.4] },
    },
    routes: {
      'waiting > preempted': { points: '1,0 1,-4.2 12.6,-4.2', label: 'above' },
      'waiting > stopped': { points: '-1,0 -1,-8.4 12.6,-8.4', label: 'above' },
    },
  },
  down: {
    states: {
      waiting: { at: [0, 0] },
      [success]: { at: [0, 8] },
      preempted: { at: [12.6, 4.6], discs: 'below' },
      stopped: { at: [12.6, 0], discs: 'below' },
    },
    routes: { 'waiting > preempted': { points: '1.6,0 1.6,4.6 12.6,4.6', label: 'above' } },
  },
});

const ENDS = { 'report preempted': 'higher ballot', 'stop asking': 'no longer\nneeded' };

const scout: ChartPlan = {
  source: 'src/protocols/pmmc/scout.ts',
  words: { ...ENDS, 'completes a majority': 'majority\npromised' },
  ...placeEnds('adopted'),
};

const commander: ChartPlan = {
  source: 'src/protocols/pmmc/commander.ts',
  words: { ...ENDS, 'completes a majority': 'majority\naccepted' },
  ...placeEnds('decided'),
};

const acceptor: ChartPlan = { source: 'src/protocols/pmmc/acceptor.ts', ...LOG_ACCEPTOR_PLAN };

const lease: ChartPlan = {
  source: 'src/protocols/pmmc/lease.ts',
  words: {
    'ask for the lease': 'lease timer',
    'back off': 'no majority',
    'take the lease': 'majority granted',
    'lease runs out': 'runs out',
    RECONFIGURED: 'acceptors\nchanged',
  },
  down: {
    states: { idle: { at: [0, 0] }, asking: { at: [0, 5] }, holding: { at: [0, 9.6] } },
    frame: '-9.9,3.1 6.4,11.3',
    routes: {
      'idle > asking': { points: '-1,0 -1,5', labelAt: [-1, 2.1] },
      'asking > idle': { points: '1,5 1,0', label: 'right', labelAt: [1, 2.1] },
      'asking > holding': { points: '-1,5 -1,9.6' },
      'holding > asking': { points: '1,9.6 1,5', label: 'right' },
      'holding > idle': { points: '0,9.6 8.6,9.6 8.6,0 0,0', label: 'above', labelAt: [6.4, 0] },
      'frame > idle': {
        points: '6.4,5 8.6,5 8.6,0 0,0',
        label: 'above',
        labelAt: [6.4, 0],
        wraps: true,
      },
    },
  },
};

export const chartPlans: ChartPlans = { replica, leader, scout, commander, acceptor, lease };
