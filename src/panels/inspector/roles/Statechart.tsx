import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactElement,
  type SVGProps,
  useMemo,
} from 'react';
import type { RoleView } from '../../../session/views/roleViews';
import { getChartBounds } from './chartBounds';
import { LABEL_LINE_HEIGHT, placeEdgeLabels } from './edgeLabels';
import { formatMachineEvent, formatMove, formatState, formatTransition } from './statechartLabels';
import { layoutStatechart, STATE_NODE_SIZE, type StatechartEdge } from './statechartLayout';
import { useChartText } from './useChartText';
import './statechart.css';

/** The list of one state's transitions that goes with a chart. A click on a state lists that one. */
interface StateListing {
  readonly state: string;
  onList(state: string): void;
}

interface StatechartProps {
  readonly view: RoleView;
  readonly listing?: StateListing;
}

/** A role's state machine, with the current state and the transitions just taken. */
export function Statechart({ view, listing }: StatechartProps): ReactElement {
  const { machine, state, taken } = view;
  const { chart, used } = machine;
  const text = useChartText();
  const layout = useMemo(() => layoutStatechart(machine), [machine]);
  const labels = useMemo(() => placeEdgeLabels(layout), [layout]);
  const bounds = useMemo(() => getChartBounds(layout, labels), [layout, labels]);
  const isTaken = ({ transitions }: StatechartEdge): boolean =>
    transitions.some((transition) => taken.includes(transition));
  const isTakenOn = ({ transitions }: StatechartEdge, label: string): boolean =>
    transitions.some((one) => taken.includes(one) && formatMachineEvent(one.event) === label);
  const describe = (edge: StatechartEdge): string =>
    `${formatMove(edge)}: ${edge.transitions.map((one) => formatTransition(one, used)).join('; ')}`;
  const now = state ? `, now ${formatState(state)}` : '';
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG diagram with buttons in it
    <svg
      className="chart"
      viewBox={`${bounds.x} ${bounds.y} ${bounds.width} ${bounds.height}`}
      style={{ '--chart-width': bounds.width } as CSSProperties}
      role="group"
      aria-label={text(`Statechart of the ${chart.role}${now}`)}
    >
      {layout.edges.map((edge) => (
        <g key={edge.id} className="chart-edge" data-taken={isTaken(edge) || undefined}>
          <title>{text(describe(edge))}</title>
          <path className="chart-line" d={edge.path} />
          <path
            className="chart-tip"
            d="M0 0L-7 -3.5L-7 3.5Z"
            transform={`translate(${edge.tip.x} ${edge.tip.y}) rotate(${edge.tip.angle})`}
          />
        </g>
      ))}
      {labels.map(({ edge, lines, box }) => (
        <text key={edge.id} className="chart-label">
          {lines.map((line, i) => (
            <tspan
              key={line}
              data-taken={isTakenOn(edge, line) || undefined}
              x={box.x + box.width / 2}
              y={box.y + (i + 0.5) * LABEL_LINE_HEIGHT}
            >
              {text(line)}
            </tspan>
          ))}
        </text>
      ))}
      {layout.nodes.map(({ state: name, x, y }) => (
        <g
          key={name}
          className="chart-node"
          data-present={name === state || undefined}
          data-moved={(name === state && taken.length > 0) || undefined}
          {...(listing && getButtonProps(name, listing))}
        >
          <rect
            x={x - STATE_NODE_SIZE.width / 2}
            y={y - STATE_NODE_SIZE.height / 2}
            width={STATE_NODE_SIZE.width}
            height={STATE_NODE_SIZE.height}
            rx={STATE_NODE_SIZE.height / 2}
          />
          <text x={x} y={y}>
            {text(formatState(name))}
          </text>
        </g>
      ))}
    </svg>
  );
}

/** SVG has no button element. */
function getButtonProps(name: string, { state, onList }: StateListing): SVGProps<SVGGElement> {
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onList(name);
  }
  return {
    role: 'button',
    tabIndex: 0,
    'aria-pressed': name === state,
    onClick: () => onList(name),
    onKeyDown,
  };
}
