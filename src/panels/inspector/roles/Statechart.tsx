import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactElement,
  type SVGProps,
  useMemo,
} from 'react';
import type { RoleView } from '../../../session/views/roleViews';
import { compareMarks, getDiscMarks } from './discMarks';
import { LABEL_LINE_HEIGHT, placeEdgeLabels } from './edgeLabels';
import { placeLoopLabels } from './loopLabels';
import { formatMachineEvent, formatMove, formatState, formatTransition } from './statechartLabels';
import {
  type ChartShape,
  layoutStatechart,
  STATE_NODE_SIZE,
  type StatechartEdge,
} from './statechartLayout';
import { useChartText } from './useChartText';
import { type DiscOptions, useDiscs } from './useDiscs';
import './statechart.css';

/** The list of one state's transitions that goes with a chart. A click on a state lists that one. */
interface StateListing {
  readonly state: string;
  onList(state: string): void;
}

const DISC = { radius: 9.5, ring: 11.3, pitch: 21.5, y: 9, capacity: 4 };
const NAME_Y = -12;

interface StatechartProps extends DiscOptions {
  readonly shape: ChartShape;
  readonly view: RoleView;
  readonly listing?: StateListing;
}

/** A role's state machine, with the servers on its states and the transitions just taken. */
export function Statechart({
  view,
  shape,
  listing,
  ...discOptions
}: StatechartProps): ReactElement {
  const { machine, state, taken } = view;
  const { chart, used } = machine;
  const text = useChartText();
  const layout = useMemo(() => layoutStatechart(machine, shape), [machine, shape]);
  const labels = useMemo(() => placeEdgeLabels(layout), [layout]);
  const { discs, isSliding, getStateProps, getMarkProps } = useDiscs(view, discOptions);
  const marks = layout.nodes.flatMap((node) =>
    getDiscMarks(discs, node.state, discOptions.subject.server, DISC.capacity).map((mark) => ({
      ...mark,
      x: node.x + mark.offset * DISC.pitch,
      y: node.y + DISC.y,
    })),
  );
  const isOccupied = (name: string): boolean => discs.some((disc) => disc.state === name);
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
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      style={{ '--chart-width': layout.width } as CSSProperties}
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
      {placeLoopLabels(layout, taken).map(({ edge, takenEvent, rest, box }) => (
        <g key={edge.id}>
          <title>{text(describe(edge))}</title>
          <text
            className="chart-label"
            data-loop
            x={box.x + box.width / 2}
            y={box.y + box.height / 2}
          >
            {takenEvent && <tspan data-taken>{text(takenEvent)}</tspan>}
            <tspan>{text(rest)}</tspan>
          </text>
        </g>
      ))}
      {layout.nodes.map(({ state: name, x, y }) => (
        <g
          key={name}
          className="chart-node"
          {...getStateProps(name)}
          {...(listing && getButtonProps(name, listing))}
        >
          <rect
            x={x - STATE_NODE_SIZE.width / 2}
            y={y - STATE_NODE_SIZE.height / 2}
            width={STATE_NODE_SIZE.width}
            height={STATE_NODE_SIZE.height}
            rx={9}
          />
          <text x={x} y={isOccupied(name) ? y + NAME_Y : y}>
            {text(formatState(name))}
          </text>
        </g>
      ))}
      <g data-sliding={isSliding}>
        {marks.sort(compareMarks).map((mark) => (
          <g
            key={mark.key}
            style={{ transform: `translate(${mark.x}px, ${mark.y}px)` }}
            {...getMarkProps(mark)}
          >
            <circle className="chart-ring" r={DISC.ring} />
            <circle className="chart-disc" r={DISC.radius} />
            <text>{mark.text}</text>
          </g>
        ))}
      </g>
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
