import { PROTOCOL_NAMES } from '../src/protocols/registry/protocols.ts';
import { measureLateEventCost } from './callScaling.ts';
import { printReport } from './report.ts';
import { measureSyncCost } from './syncCost.ts';

// `npm run bench -- calls`: checks that an event costs no more after thousands of client calls, and
// compares the two ways in which Multi-Paxos can sync.

printReport([
  ...PROTOCOL_NAMES.flatMap((protocol) => measureLateEventCost(protocol)),
  ...measureLateEventCost('multi', true),
  ...measureSyncCost(),
]);
