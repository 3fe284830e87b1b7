import type { ReactNode } from 'react';
import { useSession } from '../../page/hooks/useSession';
import type { PreemptionPolicy } from '../../paxos/preemption';
import { formatList } from '../../paxos/ruleText';
import { PROTOCOL_TRAITS } from '../../session/selectors/protocolLabels';
import type { RoleActivity } from '../../session/selectors/roleActivity';
import { formatAddress } from '../../sim/address';
import {
  COMPARED_VARIANTS,
  type ComparedVariant,
  type ComparisonResult,
  usesVariant,
} from './compareProtocols';
import { formatDuration } from './formatCounters';

interface ComparisonTopic {
  readonly title: string;
  lab(stats: RoleActivity): ReactNode;
  pmmc(stats: RoleActivity, preemption: PreemptionPolicy): ReactNode;
}

const pluralize = (count: number, one: string) => `${count} ${count === 1 ? one : `${one}s`}`;

/**
 * The CS 505 lecture slides contrast the lab's single class with PMMC. Each cell is filled in from
 * this run.
 */
const TOPICS: readonly ComparisonTopic[] = [
  {
    title: 'Roles',
    lab: ({ voters }) => `one class: each of ${pluralize(voters.length, 'server')} is everything`,
    pmmc: ({ serversByRole: { replica, leader, acceptor } }) =>
      `${pluralize(replica, 'replica')}, ${pluralize(leader, 'leader')}, ${pluralize(acceptor, 'acceptor')}`,
  },
  {
    title: 'Threads',
    lab: ({ scouts, commanders }) =>
      `none: its leaders counted promises for ${pluralize(scouts, 'ballot')} and votes for ${pluralize(commanders, 'slot')} themselves`,
    pmmc: ({ scouts, commanders }) =>
      `${pluralize(scouts, 'scout')} and ${pluralize(commanders, 'commander')}, each for one ballot`,
  },
  {
    title: 'Reconfiguration',
    lab: ({ voters }) => `none: ${formatList(voters.map(formatAddress))} vote in every slot`,
    pmmc: ({ reconfigurations, voters }) =>
      `${reconfigurations === 0 ? 'by a command in the log; none so far' : pluralize(reconfigurations, 'change')}: ${formatList(voters.map(formatAddress))} vote`,
  },
  {
    title: 'An election begins',
    lab: ({ firstElection }) => `when heartbeats are missed: ${firstAt(firstElection)}`,
    pmmc: ({ firstElection }, preemption) =>
      `at once, and when ${preemption === 'wait' ? 'the leader answers no ping' : 'a leader was preempted'}: ${firstAt(firstElection)}`,
  },
];

const firstAt = (at: number | null) =>
  at === null ? 'never so far' : `first at ${formatDuration(at)}`;

const LEADER_VARIANTS = COMPARED_VARIANTS.filter(
  ({ protocol }) => PROTOCOL_TRAITS[protocol].hasLeader,
);
const LAB = LEADER_VARIANTS.find(
  ({ protocol }) => !PROTOCOL_TRAITS[protocol].hasSeparateRoles,
) as ComparedVariant;
const PMMC = LEADER_VARIANTS.find(
  ({ protocol }) => PROTOCOL_TRAITS[protocol].hasSeparateRoles,
) as ComparedVariant;

export function LabVersusPmmcTable({
  results,
}: {
  readonly results: ReadonlyMap<ComparedVariant, ComparisonResult>;
}) {
  const { preemption } = useSession(({ scenario: { cluster } }) =>
    usesVariant(cluster, PMMC) ? cluster : PMMC,
  );
  const [lab, pmmc] = [results.get(LAB)?.roleActivity, results.get(PMMC)?.roleActivity];
  return (
    <table className="compare-table compare-questions" aria-label="One class, or roles apart">
      <thead>
        <tr>
          <th scope="col">As seen in this run</th>
          <th scope="col">The lab: one class</th>
          <th scope="col">PMMC: roles apart</th>
        </tr>
      </thead>
      <tbody>
        {TOPICS.map((topic) => (
          <tr key={topic.title}>
            <th scope="row">{topic.title}</th>
            <td>{lab ? topic.lab(lab) : '…'}</td>
            <td>{pmmc ? topic.pmmc(pmmc, preemption) : '…'}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
