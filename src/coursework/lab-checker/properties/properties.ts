import {
  acceptGuardProperty,
  keepsPromisesProperty,
  reportsLatestVoteProperty,
} from './acceptorProperties';
import {
  agreementProperty,
  chosenIsAdoptedProperty,
  decidedIsChosenProperty,
} from './agreementProperties';
import type { ImportedProperty } from './property';
import {
  adoptsHighestVoteProperty,
  oneValuePerBallotProperty,
  promiseQuorumProperty,
  uniqueBallotsProperty,
} from './proposerProperties';

/**
 * Causes come before effects. This is the reporting order when one line violates several
 * properties.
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
