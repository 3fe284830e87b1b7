import { formatThousands } from '#protocols/shared/ruleText';
import { formatMs } from '../../../design-system/formatMs';
import { useProtocolTerms } from '../../../hooks/useVocabulary';
import type { ComparisonSide } from './BranchComparison';
import { getBranchCostsAt } from './compareBranches';
import { DifferenceMark } from './DifferenceMark';

/** Messages, commands and time of each branch up to the selected time. */
export function BranchCostTable({ sides }: { sides: readonly [ComparisonSide, ComparisonSide] }) {
  const [a, b] = sides.map(({ branch, eventIndex }) => getBranchCostsAt(branch, eventIndex)) as [
    Cost,
    Cost,
  ];
  const { decided } = useProtocolTerms();
  const hasCalls = a.calls + b.calls > 0;
  return (
    <table className="branch-comparison-costs">
      <thead>
        <tr>
          <td />
          {sides.map(({ name }, i) => (
            <th key={i === 0 ? 'shown' : 'other'} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <Row
          name="Messages between servers"
          a={formatThousands(a.messages)}
          b={formatThousands(b.messages)}
        />
        <Row
          name={`Commands ${decided}`}
          a={formatThousands(a.commands)}
          b={formatThousands(b.commands)}
        />
        {hasCalls && <Row name="Commands answered" a={formatAnswered(a)} b={formatAnswered(b)} />}
        <Row name="Time of the last event" a={formatMs(a.time)} b={formatMs(b.time)} />
      </tbody>
    </table>
  );
}

type Cost = ReturnType<typeof getBranchCostsAt>;

const formatAnswered = ({ answered, calls }: Cost) => `${answered} of ${calls}`;

function Row({ name, a, b }: { name: string; a: string; b: string }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{a}</td>
      <td>
        {b} {a !== b && <DifferenceMark />}
      </td>
    </tr>
  );
}
