import type { RolePseudocode } from '../../paxos/pseudocode';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';

export type { RolePseudocode } from '../../paxos/pseudocode';
export { getExecutedLines } from '../../paxos/pseudocode';

export const getPseudocode = (protocol: Snapshot['protocol']): readonly RolePseudocode[] =>
  getProtocol(protocol).internals.pseudocode;
