import { formatServers } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';

interface QuorumName {
  /** What its frame says. */
  readonly word: string;
  readonly name: string;
}

/** An author may frame any servers, such as a quorum that is too small. */
export function nameQuorum(servers: readonly Address[], acceptors: readonly Address[]): QuorumName {
  const count = acceptors.filter((one) => servers.includes(one)).length;
  const isMajority = 2 * count > acceptors.length;
  if (isMajority) return { word: 'majority', name: `Majority of ${formatServers(servers)}` };
  const word = `${count} of ${acceptors.length}`;
  return { word, name: `${word}: ${formatServers(servers)}` };
}
