import type { RolePseudocode } from '../../paxos/pseudocode';
import type { Snapshot } from '../../scenario/run';
import { getProtocolInternals } from './protocolInternals';

export type { RolePseudocode } from '../../paxos/pseudocode';
export { getExecutedLines } from '../../paxos/pseudocode';

export const getPseudocode = (protocol: Snapshot['protocol']): readonly RolePseudocode[] =>
  getProtocolInternals(protocol).pseudocode;
