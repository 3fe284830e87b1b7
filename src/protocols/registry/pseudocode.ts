import type { ProtocolName } from '../api/settings';
import { BASIC_PSEUDOCODE } from '../basic/pseudocode';
import { MULTI_PSEUDOCODE } from '../multi/pseudocode';
import { PMMC_PSEUDOCODE } from '../pmmc/pseudocode';
import type { RolePseudocode } from '../shared/pseudocode';

/** Apart from the inspectors, so that a lesson does not download those. */
const PSEUDOCODE: Readonly<Record<ProtocolName, readonly RolePseudocode[]>> = {
  basic: BASIC_PSEUDOCODE,
  multi: MULTI_PSEUDOCODE,
  pmmc: PMMC_PSEUDOCODE,
};

export const getPseudocode = (protocol: ProtocolName): readonly RolePseudocode[] =>
  PSEUDOCODE[protocol];
