import {
  acceptGuardProperty,
  keepsPromisesProperty,
  reportsLatestVoteProperty,
} from './acceptorProperties.ts';
import {
  agreementProperty,
  chosenIsAdoptedProperty,
  decidedIsChosenProperty,
} from './agreementProperties.ts';
import type { ImportedProperty } from './property.ts';
import {
  adoptsHighestVoteProperty,
  oneValuePerBallotProperty,
  promiseQuorumProperty,
  uniqueBallotsProperty,
} from './proposerProperties.ts';

/**
 * The properties that imported traces are checked for, with causes listed before their effects.
 * This is the reporting order when one line violates several properties.
 */
export const IMPORTED_PROPERTIES: readonly ImportedProperty[] = [
  keepsPromisesProperty,
  acceptGuardProperty,
  reportsLatestVoteProperty,
  uniqueBallotsProperty,
  oneValuePerBallotProperty,
  promiseQuorumProperty,
  adoptsHighestVoteProperty,
  decidedIsChosenProperty,
  chosenIsAdoptedProperty,
  agreementProperty,
];
