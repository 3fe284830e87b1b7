import type { SafetyProperty } from '../../api/properties/property';
import { noInventionProperty } from './acceptors';
import { PEER_PROPERTIES } from './peer';
import { PROPOSER_PROPERTIES } from './proposers';
import { REPLICA_PROPERTIES } from './replica';

export const BASIC_INVARIANTS: readonly SafetyProperty[] = [
  noInventionProperty,
  ...PROPOSER_PROPERTIES,
  ...PEER_PROPERTIES,
  ...REPLICA_PROPERTIES,
];
