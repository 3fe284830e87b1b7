import type { Address } from '#simulator/address';
import { majoritySize } from '../shared/quorum.ts';
import type { PmmcConfiguration } from './configuration.ts';

/**
 * Whether a majority of the acceptors has replied. As in the PMMC paper, that is so when fewer than
 * half of them remain in `waitfor`.
 */
export function hasMajorityReplied(
  { acceptors }: PmmcConfiguration,
  waitfor: readonly Address[],
): boolean {
  return 2 * waitfor.length < acceptors.length;
}

export function getReplyTally({ acceptors }: PmmcConfiguration, waitfor: readonly Address[]) {
  return { count: acceptors.length - waitfor.length, majority: majoritySize(acceptors.length) };
}
