import { Minus, Plus } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { Panel } from '../../page/components/Panel';
import { getLegendEntries } from '../../session/selectors/legendEntries';
import { getCausalHistory } from '../../trace-import/causes';
import {
  ANONYMOUS_PROPOSER,
  formatImportedBallot,
  formatLineReference,
  getPeerName,
  type ImportedTrace,
} from '../../trace-import/trace';
import { InlineMessageIcon } from '../../ui/InlineMessageIcon';
import { TraceStepIcon } from './TraceStepIcon';
import type { CheckedRun } from './traceState';
import {
  formatStepLabel,
  getConflictingSteps,
  getTraceArrows,
  type TraceArrow,
  VISIBLE_LINE_RADIUS,
} from './traceViewModel';

/** Pixel width of a line's column at each zoom level. */
const COLUMN_WIDTHS = [9, 16, 26, 60] as const;
const DEFAULT_ZOOM = 2;
const LANE_HEIGHT = 48;
const HEADER_HEIGHT = 28;

interface Props {
  readonly run: CheckedRun;
  /** Zero-based. */
  readonly selectedStep: number;
  onSelect(step: number): void;
}

const yOf = (lane: number) => HEADER_HEIGHT + (lane - 0.5) * LANE_HEIGHT;

/** Steps without a named peer get an extra lane at the end. */
function getLaneNames(trace: ImportedTrace): readonly string[] {
  const unnamed = trace.steps.some(({ peer }) => peer === ANONYMOUS_PROPOSER);
  return unnamed ? [...trace.names, getPeerName(trace, ANONYMOUS_PROPOSER)] : trace.names;
}

function laneOf(trace: ImportedTrace, peer: number): number {
  return peer === ANONYMOUS_PROPOSER ? trace.peers + 1 : peer;
}

/**
 * A lane for each peer, a column for each line of the file, and an arrow from each send to its
 * receipt.
 */
export function TraceTimeline({ run, selectedStep, onSelect }: Props) {
  const { trace } = run;
  const arrows = useMemo(() => getTraceArrows(trace), [trace]);
  const first = Math.max(0, selectedStep - VISIBLE_LINE_RADIUS);
  const end = Math.min(trace.steps.length, selectedStep + VISIBLE_LINE_RADIUS + 1);
  const lanes = useMemo(() => getLaneNames(trace), [trace]);
  const longest = Math.max(...lanes.map((name) => name.length));
  const [zoom, setZoom] = useState<number>(DEFAULT_ZOOM);
  const column = COLUMN_WIDTHS[zoom] ?? COLUMN_WIDTHS[DEFAULT_ZOOM];
  const highlighted = useMemo(
    () =>
      new Set([
        ...getCausalHistory(trace, selectedStep),
        ...getConflictingSteps(run, selectedStep),
      ]),
    [trace, run, selectedStep],
  );
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = scroller.current;
    if (box) box.scrollLeft = (selectedStep - first + 0.5) * column - box.clientWidth / 2;
  }, [selectedStep, first, column]);
  const width = (end - first) * column;
  const height = yOf(lanes.length + 0.5);
  const isVisible = ({ sent, received }: TraceArrow) =>
    (received ?? sent ?? 0) >= first && (sent ?? received ?? 0) < end;
  return (
    <Panel
      name="Timeline"
      fixed
      tools={
        <>
          <Legend protocol={trace.protocol} />
          <Zoom zoom={zoom} onZoom={setZoom} />
        </>
      }
    >
      <div className="foreign-diagram">
        <div className="foreign-names" aria-hidden="true" style={{ width: `${longest + 2}ch` }}>
          {lanes.map((name, i) => (
            <span key={name} style={{ top: yOf(i + 1) }}>
              {name}
            </span>
          ))}
        </div>
        <div ref={scroller} className="foreign-scroll">
          {/* biome-ignore lint/a11y/useSemanticElements: HTML elements cannot be used inside SVG */}
          <svg
            width={width}
            height={height}
            viewBox={`${first * column} 0 ${width} ${height}`}
            role="group"
            aria-label={describeTrace(run)}
          >
            <rect
              className="foreign-here"
              x={selectedStep * column}
              width={column}
              height={height}
            />
            {lanes.map((name, i) => (
              <path
                key={name}
                className="foreign-lane"
                d={`M${first * column},${yOf(i + 1)}h${width}`}
              />
            ))}
            {arrows.filter(isVisible).map((arrow) => (
              <Arrow
                key={`${arrow.sent}/${arrow.received}`}
                trace={trace}
                arrow={arrow}
                column={column}
                isHighlighted={
                  isEndHighlighted(highlighted, arrow.sent) &&
                  isEndHighlighted(highlighted, arrow.received)
                }
              />
            ))}
            <Marks
              run={run}
              first={first}
              end={end}
              column={column}
              highlighted={highlighted}
              selectedStep={selectedStep}
              onSelect={onSelect}
            />
          </svg>
        </div>
      </div>
    </Panel>
  );
}

/** An arrow's unlogged end (null) is highlighted along with its other end. */
const isEndHighlighted = (highlighted: ReadonlySet<number>, step: number | null) =>
  step === null || highlighted.has(step);

function Legend({ protocol }: Pick<ImportedTrace, 'protocol'>) {
  return (
    <ul className="foreign-legend" aria-label="Legend">
      {getLegendEntries(protocol, { clerks: false, heartbeats: false }).map(({ sign, label }) => (
        <li key={sign}>
          <InlineMessageIcon sign={sign} /> {label}
        </li>
      ))}
    </ul>
  );
}

function Zoom({ zoom, onZoom }: { readonly zoom: number; onZoom(zoom: number): void }) {
  return (
    <div className="foreign-zoom">
      <button
        type="button"
        className="button button-plain"
        aria-label="Zoom out"
        disabled={zoom === 0}
        onClick={() => onZoom(zoom - 1)}
      >
        <Minus size={14} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button button-plain"
        aria-label="Zoom in"
        disabled={zoom === COLUMN_WIDTHS.length - 1}
        onClick={() => onZoom(zoom + 1)}
      >
        <Plus size={14} aria-hidden="true" />
      </button>
    </div>
  );
}

interface MarksProps extends Props {
  readonly first: number;
  readonly end: number;
  readonly column: number;
  /** The steps that led to the selected line. */
  readonly highlighted: ReadonlySet<number>;
}

/** In narrower columns, icons are smaller and fewer lines are numbered. */
const MIN_WIDE_COLUMN = 20;

/** An icon for each line, in the lane of the peer that logged it. */
function Marks(props: MarksProps) {
  const { run, first, end, column, highlighted, selectedStep, onSelect } = props;
  const { trace, checkResult } = run;
  const broken = new Set(
    [...checkResult.violations, ...checkResult.possibleViolations].map(({ step }) => step),
  );
  const numbered = column < MIN_WIDE_COLUMN ? 10 : 5;
  return trace.steps.slice(first, end).map((step, i) => {
    const index = first + i;
    const isBroken = broken.has(index);
    const name = `${formatLineReference(trace, step.line)}: ${formatStepLabel(trace, step)}`;
    const [x, y] = [(index + 0.5) * column, yOf(laneOf(trace, step.peer))];
    return (
      // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
      <g
        key={step.line}
        className="foreign-mark"
        role="button"
        tabIndex={index === selectedStep ? 0 : -1}
        aria-label={name}
        data-broken={isBroken || undefined}
        data-lit={highlighted.has(index) || undefined}
        onClick={() => onSelect(index)}
        onKeyDown={(event) => event.key === 'Enter' && onSelect(index)}
      >
        <title>{name}</title>
        <rect
          className="foreign-hit"
          x={index * column}
          y={y - LANE_HEIGHT / 2}
          width={column}
          height={LANE_HEIGHT}
        />
        <g transform={`translate(${x} ${y})`}>
          <TraceStepIcon step={step} isBroken={isBroken} size={column < MIN_WIDE_COLUMN ? 8 : 12} />
          {column > 50 && (
            <text className="foreign-number" y={22}>
              {step.ballot && formatImportedBallot(step.ballot)}
            </text>
          )}
        </g>
        {(index % numbered === 0 || (isBroken && column > MIN_WIDE_COLUMN)) && !trace.isMerged && (
          <text className="foreign-number" x={x} y={16}>
            {step.line}
          </text>
        )}
      </g>
    );
  });
}

interface ArrowProps {
  readonly trace: ImportedTrace;
  readonly arrow: TraceArrow;
  readonly column: number;
  readonly isHighlighted: boolean;
}

/** A message with only one logged end is a short stub pointing towards the other. */
function Arrow({ trace, arrow: { sent, received, step }, column, isHighlighted }: ArrowProps) {
  const xOf = (stepIndex: number) => (stepIndex + 0.5) * column;
  const from = laneOf(trace, step.from ?? ANONYMOUS_PROPOSER);
  const to = laneOf(trace, step.to ?? ANONYMOUS_PROPOSER);
  const stub = Math.sign(to - from) * LANE_HEIGHT * 0.35;
  const start =
    sent === null ? [xOf(received ?? 0) - column / 2, yOf(to) - stub] : [xOf(sent), yOf(from)];
  const end =
    received === null ? [xOf(sent ?? 0) + column / 2, yOf(from) + stub] : [xOf(received), yOf(to)];
  return (
    <path
      className="foreign-arrow"
      data-act={step.act}
      data-lit={isHighlighted || undefined}
      data-half={sent === null || received === null || undefined}
      d={`M${start}L${end}`}
    />
  );
}

function describeTrace({ trace, checkResult }: CheckedRun): string {
  const first = checkResult.violations[0];
  const of = `${trace.steps.length} ${trace.unit}s of ${trace.names.join(', ')}`;
  return first ? `${of}; ${formatLineReference(trace, first.line)} breaks ${first.property}` : of;
}
