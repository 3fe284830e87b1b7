import {
  COMPARED_VARIANTS,
  type ComparedVariant,
  type ComparisonResult,
  usesVariant,
} from '#engine/session/sandbox/compareProtocols';
import { getInspector } from '#protocols/registry/inspectors';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { useSession } from '../../hooks/useSession';
import { formatDuration } from './formatCounters';

const TOPICS = ['Roles', 'Threads', 'Reconfiguration', 'An election begins'];

/** A protocol is represented by its first variant. */
const COLUMNS = PROTOCOL_NAMES.flatMap((protocol) => {
  const { design } = getInspector(protocol);
  const variant = COMPARED_VARIANTS.find((one) => one.protocol === protocol);
  return design && variant ? [{ design, variant }] : [];
});

/** Contrasts how the protocols are structured, with figures from this run. */
export function DesignComparisonTable({
  results,
}: {
  readonly results: ReadonlyMap<ComparedVariant, ComparisonResult>;
}) {
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const cellsByColumn = COLUMNS.map(({ design, variant }) => {
    const result = results.get(variant);
    if (!result) return [];
    const { preemption } = usesVariant(cluster, variant) ? cluster : variant;
    const cells = design.describe(result.roleActivity, preemption);
    const { firstElection } = result;
    const first =
      firstElection === null ? 'never so far' : `first at ${formatDuration(firstElection)}`;
    return [
      cells.roles,
      cells.threads,
      cells.reconfiguration,
      `${cells.electionTrigger}: ${first}`,
    ];
  });
  return (
    <table className="compare-table compare-questions" aria-label="One class, or separate roles">
      <thead>
        <tr>
          <th scope="col">As seen in this run</th>
          {COLUMNS.map(({ design, variant }) => (
            <th key={variant.protocol} scope="col">
              {design.heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {TOPICS.map((topic, row) => (
          <tr key={topic}>
            <th scope="row">{topic}</th>
            {COLUMNS.map(({ variant }, column) => (
              <td key={variant.protocol}>{cellsByColumn[column]?.[row] ?? '…'}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
