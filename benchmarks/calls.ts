import { PROTOCOL_NAMES } from '../src/protocols/registry';
import { measureLateEventCost } from './callScaling';
import { printReport } from './report';

// `npm run bench:calls`: checks that an event costs no more after thousands of client calls.

printReport([
  ...PROTOCOL_NAMES.flatMap((protocol) => measureLateEventCost(protocol)),
  ...measureLateEventCost('multi', true),
]);
