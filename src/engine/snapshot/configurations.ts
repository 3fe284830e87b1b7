import { range } from 'd3-array';
import { type BallotVotes, getSlotFacts } from '#protocols/api/historyVariables';
import type { MembershipConfiguration } from '#protocols/api/protocol';
import { getConfigurations } from '#protocols/registry/members';
import { formatList } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';

/** A change of acceptors or leaders that takes effect at a slot. */
export interface ConfigurationChange {
  readonly slot: number;
  /** A description of the change, such as "from here on S1, S2 and S4 vote, and S1 leads". */
  readonly description: string;
}

/** Returns all membership changes that any server knows of, in log order. */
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

/** A value that is chosen in a slot, and the configuration whose majority has chosen it. */
export interface ConfiguredChoice {
  readonly choice: BallotVotes;
  readonly configuration: MembershipConfiguration;
  /**
   * Whether the value was chosen by a different configuration than the one that the log assigns to
   * this slot. Only a bug can cause that.
   */
  readonly isForeign: boolean;
}

/**
 * Returns the values chosen in a slot, each with the configuration whose acceptors chose it. The
 * list is empty if the protocol has no reconfiguration.
 */
export function listConfiguredChoices(
  { world, facts }: Snapshot,
  slot: number,
): readonly ConfiguredChoice[] {
  const configurations = getConfigurations(world);
  const own = configurations.findLast(({ since }) => since <= slot);
  if (!own) return [];
  return getSlotFacts(facts, slot).chosen.flatMap((choice) => {
    const hasVoters = ({ acceptors }: MembershipConfiguration): boolean =>
      choice.acceptors.every((voter) => acceptors.includes(voter));
    const configuration = hasVoters(own) ? own : configurations.findLast(hasVoters);
    return configuration ? { choice, configuration, isForeign: configuration !== own } : [];
  });
}

/**
 * The number of slots after each membership change that are searched for a value chosen by the
 * wrong configuration. Only slots that were in flight during the change can have two sets of
 * acceptors.
 */
const SLOTS_IN_FLIGHT = 10;

/**
 * Whether the acceptors of one configuration have chosen a value in a slot that belongs to another
 * configuration.
 */
export const hasSlotWithTwoSets = (snapshot: Snapshot): boolean =>
  getConfigurationChanges(snapshot)
    .flatMap(({ slot }) => range(slot, slot + SLOTS_IN_FLIGHT))
    .some((slot) => listConfiguredChoices(snapshot, slot).some(({ isForeign }) => isForeign));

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
