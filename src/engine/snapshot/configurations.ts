import type { MembershipConfiguration } from '#protocols/api/protocol';
import { getConfigurations } from '#protocols/registry/members';
import { formatList } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../scenario/run';

/** A change of acceptors or leaders that takes effect at a slot. */
export interface ConfigurationChange {
  readonly slot: number;
  /** For example, "from here on S1, S2 and S4 vote, and S1 leads". */
  readonly description: string;
}

/** All changes known to any server, in log order. */
export function getConfigurationChanges({ world }: Snapshot): readonly ConfigurationChange[] {
  const configurations = getConfigurations(world);
  return configurations.slice(1).map((next, i) => {
    const before = configurations[i] as MembershipConfiguration;
    return {
      slot: next.since,
      description: describeChange(before, next),
    };
  });
}

/**
 * The latest configuration in the log, whether or not it is in effect yet. Null if the protocol has
 * no reconfiguration.
 */
export const getLatestConfiguration = ({ world }: Snapshot): MembershipConfiguration | null =>
  getConfigurations(world).at(-1) ?? null;

function describeChange(
  before: MembershipConfiguration,
  { acceptors, leaders }: MembershipConfiguration,
): string {
  const vote = acceptors.length === 1 ? 'votes' : 'vote';
  const lead = leaders.length === 1 ? 'leads' : 'may lead';
  const isNew = leaders.join() !== before.leaders.join();
  const who = isNew ? `, and ${formatList(leaders.map(formatAddress))} ${lead}` : '';
  return `from here on ${formatList(acceptors.map(formatAddress))} ${vote}${who}`;
}
