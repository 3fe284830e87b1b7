import type { CSSProperties, ReactElement } from 'react';
import type { RoleChart, RoleView } from '../../../session/views/roleViews';
import type { StatechartTransition } from '../../../session/views/statecharts';
import {
  formatActions,
  formatGuard,
  formatMachineEvent,
  formatMove,
  formatState,
  formatTransition,
} from './statechartLabels';
import { useChartText } from './useChartText';
import './stateRow.css';

interface StateRowProps {
  readonly view: RoleView;
  /** Of the button that opens the full chart. */
  readonly label: string;
  /** Plain words that replace the transition's event and guard. */
  readonly reason?: string | null;
  /** Whether its chart is open; undefined where that opens as a dialog. */
  readonly isOpen?: boolean | undefined;
  onOpen(): void;
}

/** A role's states in one row, with the current one and the transition just taken. */
export function StateRow({ view, label, reason, isOpen, onOpen }: StateRowProps): ReactElement {
  const { machine, state, note, main } = view;
  const { states, used } = machine;
  const text = useChartText();
  const guard = main && formatGuard(main, used);
  const [from, to] = main ? [states.indexOf(main.from), states.indexOf(main.to)] : [-1, -1];
  const names = states.map((name) => text(formatState(name)));
  const size = { '--count': names.length, '--letters': names.join('').length };
  return (
    <div className="state-row" data-role={machine.chart.role} data-moved={main ? '' : undefined}>
      <p className="state-row-head">
        <button
          type="button"
          className="state-row-name"
          title="Show its statechart"
          aria-expanded={isOpen}
          onClick={onOpen}
        >
          {label}
        </button>
        {note && <span className="state-row-note">{note}</span>}
        {main && (
          <span
            className="state-row-transition"
            title={text(`${formatMove(main)}: ${formatTransition(main, used)}`)}
          >
            {reason ? (
              text(reason)
            ) : (
              <>
                {text(formatMachineEvent(main.event))}
                {guard && <b>{text(` [${guard}]`)}</b>}
                {!main.guard && text(formatActions(main))}
              </>
            )}
          </span>
        )}
      </p>
      <ol
        className="state-row-states"
        data-long={states.length > 3 || undefined}
        style={size as CSSProperties}
      >
        {states.map((name, i) => (
          <li
            key={name}
            aria-current={name === state || undefined}
            data-left={(i === from && from !== to) || undefined}
            data-arrow={getArrowInto(machine, i, main)}
            style={getColumns(i, i)}
          >
            {names[i]}
          </li>
        ))}
        {main && to !== from + 1 && (
          <li
            className="state-row-jump"
            aria-hidden="true"
            data-direction={from === to ? 'loop' : from < to ? 'right' : 'left'}
            style={getColumns(from, to)}
          />
        )}
      </ol>
    </div>
  );
}

/** The arrow from the previous state in the row, if the machine has such a transition. */
function getArrowInto(
  { states, used }: RoleChart,
  index: number,
  taken: StatechartTransition | null,
): 'taken' | 'possible' | undefined {
  const joins = ({ from, to }: StatechartTransition): boolean =>
    from === states[index - 1] && to === states[index];
  if (taken && joins(taken)) return 'taken';
  return [...used].some(joins) ? 'possible' : undefined;
}

/** A state spans two columns, so a grid line runs through its middle and nothing is measured. */
function getColumns(from: number, to: number): CSSProperties {
  const [start, end] =
    from === to
      ? [3 * from + 1, 3 * from + 3]
      : [3 * Math.min(from, to) + 2, 3 * Math.max(from, to) + 2];
  return { '--from': start, '--to': end } as CSSProperties;
}
