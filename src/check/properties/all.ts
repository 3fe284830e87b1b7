import { PEER_PROPERTIES } from '../../protocols/basic/invariants/peer';
import { LOG_PROPERTIES } from '../../protocols/multi/invariants/logs';
import { PMMC_PROPERTIES } from '../../protocols/pmmc/invariants/properties';
import { GC_PROPERTIES } from './garbageCollection';
import { KEY_VALUE_PROPERTIES } from './keyValue';
import { LEADER_BASED_PROPERTIES } from './leaderBased';
import type { SafetyProperty } from './property';
import { SINGLE_DECREE_PROPERTIES } from './singleDecree';

/** `docs/rules.md` lists these with their sources. */
export const SAFETY_PROPERTIES: readonly SafetyProperty[] = [
  ...SINGLE_DECREE_PROPERTIES,
  ...PEER_PROPERTIES,
  ...LEADER_BASED_PROPERTIES,
  ...LOG_PROPERTIES,
  ...GC_PROPERTIES,
  ...PMMC_PROPERTIES,
  ...KEY_VALUE_PROPERTIES,
];
