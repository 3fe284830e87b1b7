import type { CSSProperties, ReactElement } from 'react';
import type { Point } from '../../lib/geometry';
import type { StripRole } from '../../session/views/stripRoles';
import { describeMark } from '../inspector/roles/discMarks';
import { formatState } from '../inspector/roles/statechartLabels';
import { useChartText } from '../inspector/roles/useChartText';
import { type DiscOptions, useDiscs } from '../inspector/roles/useDiscs';
import { layoutRow, ROW_HEIGHT, type RowOptions } from './layoutRow';
import { getRowArrows } from './rowArrows';
import './stateRow.css';

interface StateRowProps extends DiscOptions {
  readonly view: StripRole;
  readonly options: RowOptions;
}

/** The order is for the line that has only the occupied states, each followed by its discs */
const getPlace = ({ x, y }: Point): CSSProperties =>
  ({ '--x': x, '--y': y, order: Math.round(100 * x) }) as CSSProperties;

/** A role's machine in one row, with the servers on its states and the transition just taken. */
export function StateRow({ view, options, ...discOptions }: StateRowProps): ReactElement {
  const text = useChartText();
  const { discs, isSliding, getStateProps, getMarkProps } = useDiscs(view, discOptions);
  const { width, states, marks } = layoutRow(view, discs, discOptions.subject.server, options);
  return (
    <div className="state-row-machine" style={{ '--machine-width': width } as CSSProperties}>
      {/* A loop reaches one em beyond either end. */}
      <svg viewBox={`-1 -0.2 ${width + 2} ${ROW_HEIGHT}`} aria-hidden="true">
        {getRowArrows(view, states).map(({ id, isTaken, path, tip }) => (
          <g key={id} className="state-row-arrow" data-taken={isTaken}>
            <path d={path} />
            <polygon
              points="0,0 -0.45,-0.23 -0.45,0.23"
              transform={`translate(${tip.x} ${tip.y}) rotate(${tip.angle})`}
            />
          </g>
        ))}
      </svg>
      <ol>
        {states.map(({ name, isDetour, ...box }) => (
          <li
            key={name}
            className="state-row-state"
            aria-current={name === view.state || undefined}
            data-detour={isDetour}
            style={{ ...getPlace(box), '--state-width': box.width } as CSSProperties}
            {...getStateProps(name)}
          >
            <span>{text(formatState(name))}</span>
          </li>
        ))}
      </ol>
      <div data-sliding={isSliding}>
        {marks.map((mark) => (
          <span
            key={mark.key}
            title={text(describeMark(mark))}
            style={getPlace(mark)}
            {...getMarkProps(mark)}
          >
            <span>{mark.text}</span>
          </span>
        ))}
      </div>
    </div>
  );
}
