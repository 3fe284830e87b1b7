import type { SafetyProperty } from '../../api/properties/property.ts';
import { noInventionProperty } from './acceptors.ts';
import { PEER_PROPERTIES } from './peer.ts';
import { PROPOSER_PROPERTIES } from './proposers.ts';
import { REPLICA_PROPERTIES } from './replica.ts';

export const BASIC_INVARIANTS: readonly SafetyProperty[] = [
  noInventionProperty,
  ...PROPOSER_PROPERTIES,
  ...PEER_PROPERTIES,
  ...REPLICA_PROPERTIES,
];
