import { formatServers } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';

interface QuorumName {
  /** The short label on the quorum's outline, such as "majority" or "2 of 5". */
  readonly word: string;
  readonly name: string;
}

/**
 * Returns the label and accessible name for a group of outlined servers. An author can outline any
 * servers, so a group that is not a majority is labelled with its size, such as "2 of 5".
 */
export function nameQuorum(servers: readonly Address[], acceptors: readonly Address[]): QuorumName {
  const count = acceptors.filter((one) => servers.includes(one)).length;
  const isMajority = 2 * count > acceptors.length;
  if (isMajority) return { word: 'majority', name: `Majority of ${formatServers(servers)}` };
  const word = `${count} of ${acceptors.length}`;
  return { word, name: `${word}: ${formatServers(servers)}` };
}
