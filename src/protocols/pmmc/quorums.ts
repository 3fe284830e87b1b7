import type { Address } from '#simulator/address';
import { majoritySize } from '../shared/quorum.ts';
import type { PmmcConfiguration } from './configuration.ts';

/** The paper's test: fewer than half of the acceptors remain in `waitfor`. */
export function hasMajorityReplied(
  { acceptors }: PmmcConfiguration,
  waitfor: readonly Address[],
): boolean {
  return 2 * waitfor.length < acceptors.length;
}

export function getReplyTally({ acceptors }: PmmcConfiguration, waitfor: readonly Address[]) {
  return { count: acceptors.length - waitfor.length, majority: majoritySize(acceptors.length) };
}
