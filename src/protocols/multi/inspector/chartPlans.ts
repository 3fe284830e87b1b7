import type { ChartPlan, ChartPlans } from '../../shared/chartPlan.ts';
import { LOG_ACCEPTOR_PLAN, placeTwoWayPair } from '../../shared/sharedChartPlans.ts';

const leader: ChartPlan = {
  source: 'src/protocols/multi/leader.ts',
  words: {
    'is alone': 'no leader\nis heard',
    'second miss in a row': 'no leader\nis heard',
    'completes a majority that hears no leader': 'no leader\nis heard',
    'ballot > any seen': 'higher\nballot',
    'no majority promises': 'no majority',
    'no majority answers': 'no majority\nanswers',
    'abandon the election': 'far behind',
    lead: 'majority\npromised',
    propose: 'new request',
    decide: 'majority accepted',
    BACKOFF: 'timeout',
  },
  loops: { leading: ['propose', 'decide'] },
  across: {
    states: {
      following: { at: [0, 0] },
      electing: { at: [15.6, 0] },
      leading: { at: [28.4, 0] },
      'backing off': { at: [21.6, -7.6], discs: 'above' },
    },
    frame: '11.2,-5.7 34.2,3.6',
    routes: {
      'following > electing': {
        points: '0,-0.4 15.6,-0.4',
        label: 'above',
        labelAt: [7.3, -0.4],
        wraps: true,
      },
      'electing > following': { points: '15.6,0.4 0,0.4', label: 'below', labelAt: [7.3, 0.4] },
      'leading > following': { points: '28.4,0 35.2,0 35.2,-6.8 -1,-6.8 -1,0', label: 'above' },
      'frame > following': { points: '11.2,-4.4 1,-4.4 1,0', label: 'above' },
      'frame > electing': { points: '15.6,-5.7 15.6,0', label: 'right', wraps: true },
      'frame > backing off': { points: '32.4,-5.7 32.4,-7.6 21.6,-7.6', label: 'above' },
      'backing off > electing': { points: '21.6,-7.6 15.6,-7.6 15.6,0', label: 'right' },
    },
  },
  down: {
    states: {
      following: { at: [0, 0], discs: 'right' },
      electing: { at: [0, 7.4], discs: 'right' },
      leading: { at: [0, 12.6], discs: 'below' },
      'backing off': { at: [0, 19.4], discs: 'right' },
    },
    frame: '-5.4,4.8 15.8,16.1',
    routes: {
      'following > electing': { points: '1.6,0 1.6,7.4', label: 'right', labelAt: [1.6, 2.9] },
      'electing > following': { points: '0,7.4 0,0', labelAt: [0, 2.9] },
      'electing > leading': { label: 'right', labelAt: [0, 9.7] },
      'leading > following': {
        points: '0,12.6 -9.8,12.6 -9.8,-0.4 0,-0.4',
        label: 'above',
        labelAt: [-6.6, -0.4],
        wraps: true,
      },
      'frame > following': {
        points: '-5.4,7.4 -8.8,7.4 -8.8,0.4 0,0.4',
        label: 'below',
        labelAt: [-7.4, 7.4],
        wraps: true,
      },
      'frame > electing': {
        points: '-5.4,9.6 -1.8,9.6 -1.8,7.4',
        label: 'left',
        labelAt: [-5.4, 9.6],
        wraps: true,
      },
      'frame > backing off': { points: '0,16.1 0,19.4', label: 'right', labelAt: [0, 17] },
      'backing off > electing': {
        points: '0,19.4 -8.4,19.4 -8.4,7.4 0,7.4',
        label: 'above',
        labelAt: [-5.9, 19.4],
      },
    },
  },
};

const learner: ChartPlan = {
  source: 'src/protocols/multi/learner.ts',
  words: {
    'leaves no hole': 'every hole\nis filled',
    'learn and execute': 'a decision\nskips a slot',
  },
  ...placeTwoWayPair('in order', 'hole'),
};

const acceptor: ChartPlan = { source: 'src/protocols/multi/acceptor.ts', ...LOG_ACCEPTOR_PLAN };

export const chartPlans: ChartPlans = { leader, acceptor, learner };
