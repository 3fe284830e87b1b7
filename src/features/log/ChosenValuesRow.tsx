import { useSession } from '../../page/hooks/useSession';
import { formatBallot } from '../../paxos/ballot';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { ChosenValue } from '../../session/selectors/inspector';
import { getSlotFacts } from '../../session/selectors/inspector';
import { microsToMs } from '../../sim/time';
import { FROZEN_COLUMN_COUNT, getColumnInsetStyle } from './gridLayout';
import { LogCellValue } from './LogCellValue';
import { getRowAriaProps, type LogRowProps } from './rowProps';
import { truncateLongValue } from './truncateLongValue';

/** The chosen value of each slot: a global fact that no server can see. */
export function ChosenValuesRow({ row, columns, count, terms, roving }: LogRowProps) {
  const facts = useSession((state) => state.snapshot.facts);
  return (
    <div className="log-row log-observer" {...getRowAriaProps(row)}>
      <div className="log-frozen" role="presentation">
        <div
          className="log-name"
          title={`A value is ${terms.chosen} as soon as a majority ${terms.accepted} it at one ballot. No server sees this; you do.`}
          {...roving.props(row, 0, terms.chosen, { role: 'rowheader', span: FROZEN_COLUMN_COUNT })}
        >
          <span className="log-star">★</span> {terms.chosen}
        </div>
      </div>
      <div
        className="log-lane"
        role="presentation"
        style={{ inlineSize: `calc(var(--log-column) * ${count})` }}
      >
        {columns.map((column) => {
          const seq = terms.first + column;
          const { chosen } = getSlotFacts(facts, seq);
          const name = describeChosen(terms, seq, chosen);
          return (
            <div
              key={seq}
              className="log-fact"
              title={name}
              data-seq={seq}
              data-broken={distinctValues(chosen).length > 1 || undefined}
              style={getColumnInsetStyle(column)}
              {...roving.props(row, FROZEN_COLUMN_COUNT + column, name)}
            >
              <Chosen chosen={chosen} />
            </div>
          );
        })}
      </div>
    </div>
  );
}

function Chosen({ chosen }: { chosen: readonly ChosenValue[] }) {
  const [first] = chosen;
  if (!first) return <span className="log-dot">·</span>;
  const several = distinctValues(chosen);
  return (
    <>
      <span className="log-value">
        {several.length > 1 && '⚠'}
        {several.map((value) => (
          <LogCellValue key={value} value={value} />
        ))}
      </span>
      <span className="log-ballot">{formatBallot(first.ballot)}</span>
    </>
  );
}

const distinctValues = (chosen: readonly ChosenValue[]) => [
  ...new Set(chosen.map(({ value }) => value)),
];

/** For example, "slot 3, chosen x at 1.S1, 230 ms". */
function describeChosen(
  words: ProtocolLabels,
  seq: number,
  chosen: readonly ChosenValue[],
): string {
  const descriptions = distinctValues(chosen).map((value) => {
    const { ballot, at } = chosen.find((choice) => choice.value === value) as ChosenValue;
    return `${words.chosen} ${truncateLongValue(value)} at ${formatBallot(ballot)}, ${Math.round(microsToMs(at))} ms`;
  });
  return `${words.position} ${seq}, ${descriptions.join('; ') || `nothing ${words.chosen}`}`;
}
