import { getTextWidth } from '../textWidth';
import { BASELINE, type ToPixels } from './LabelText';
import type { TimelineLayout } from './layout';
import { getCrossPoints } from './paths';

interface LanesProps {
  readonly layout: TimelineLayout;
  /** The widths of the plot and of the names left of it, in em. */
  readonly width: number;
  readonly nameWidth: number;
  /** Later steps are being uncovered. */
  readonly revealAfter: number | undefined;
  readonly px: ToPixels;
}

/** Without a label, a shorter bar would not be recognized. */
const MIN_PAST_WAIT_WIDTH = 2;
const WAIT_HEIGHT = 0.6;
/** Separates one wait from the next. */
const WAIT_INSET = 0.08;

/** Everything behind the messages: lanes, spans, waits, markers and the axis. */
export function Lanes({ layout, width, nameWidth, revealAfter = -1, px }: LanesProps) {
  const { model, lanes, ticks, xOf } = layout;
  const line = (lane: number, from: number, to: number) =>
    `M${px(from)} ${px(lanes.yOf(lane))}H${px(to)}`;
  const labelledNotes = new Set(layout.labels.map(({ request }) => request.note));
  const waits = model.waits?.filter(
    ({ from, to, isPast }) => !isPast || xOf(to.step) - xOf(from.step) >= MIN_PAST_WAIT_WIDTH,
  );
  const axisY = px(lanes.bottom + 0.6 + BASELINE);
  const hasTicks = ticks.length > 0;
  const caption = [hasTicks || model.contest ? '' : 'time →', model.footnote]
    .filter(Boolean)
    .join(' · ');
  const axisEnd = width - getTextWidth(caption) - 1;
  return (
    <>
      <path
        className="timeline-lane"
        d={model.lanes.map(({ id }) => line(id, 0, width)).join('')}
      />
      {model.spans.map(({ lane, kind, from, to }) => {
        const d = line(lane, xOf(from.step), to ? xOf(to.step) : width);
        return (
          <g
            key={`${lane} ${kind} ${from.step}`}
            className="timeline-span"
            data-kind={kind}
            data-earlier={(from.step <= revealAfter && !to) || undefined}
          >
            <path d={d} />
            {(kind === 'crashed' || kind === 'paused') && <path d={d} />}
          </g>
        );
      })}
      {waits?.map((wait, i) => (
        <rect
          // biome-ignore lint/suspicious/noArrayIndexKey: waits have no identity
          key={i}
          className="timeline-wait"
          data-status={wait.status}
          data-past={wait.isPast || undefined}
          data-earlier={wait.from.step <= revealAfter || undefined}
          x={px(xOf(wait.from.step) + WAIT_INSET)}
          y={px(lanes.yOf(wait.lane) - WAIT_HEIGHT / 2)}
          width={px(Math.max(0, xOf(wait.to.step) - xOf(wait.from.step) - 2 * WAIT_INSET))}
          height={px(WAIT_HEIGHT)}
          rx={px(WAIT_HEIGHT / 2)}
        />
      ))}
      {/* Dashes show that a bar began earlier. */}
      <path
        className="timeline-break"
        d={waits
          ?.map(({ lane, from }) => (from.step < model.firstStep ? line(lane, 0.3, 2.3) : ''))
          .join('')}
      />
      {model.lanes.map(({ id, name, roles }) => (
        <text
          key={id}
          className="timeline-name"
          x={px(0.2 - nameWidth)}
          y={px(lanes.yOf(id) + 0.42)}
        >
          {name}
          {roles && <tspan className="timeline-roles">{` ${roles}`}</tspan>}
        </text>
      ))}
      {model.markers.map(({ kind, at, tooltip }) => (
        <path
          key={`${kind} ${at.step}`}
          className="timeline-marker"
          data-kind={kind}
          data-step={at.step}
          d={`M${px(xOf(at.step))} 0V${px(lanes.bottom)}`}
        >
          {tooltip && <title>{tooltip}</title>}
        </path>
      ))}
      {model.notes.map((note, i) => {
        const { lane, at, isCrash, span } = note;
        const [x, y] = [px(xOf(at.step)), px(lanes.yOf(lane))];
        const key = `note ${i}`;
        // In a diagram with a focus, a dot without its label would only puzzle.
        const isUnlabelled = model.focusStep !== undefined && !labelledNotes.has(note);
        if (span || note.mark || (isUnlabelled && !isCrash)) return null;
        return isCrash ? (
          <polyline
            key={key}
            className="timeline-cross"
            data-step={at.step}
            points={getCrossPoints(x, y, px(0.42))}
          />
        ) : (
          <circle
            key={key}
            className="timeline-dot"
            data-step={at.step}
            cx={x}
            cy={y}
            r={px(0.22)}
          />
        );
      })}
      <g className="timeline-axis">
        {ticks
          .filter(({ x, text }) => x + getTextWidth(text) < axisEnd)
          .map(({ x, text }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: ticks have no identity
            <text key={i} transform={`translate(${px(x - 0.3)})`} y={axisY}>
              {text}
            </text>
          ))}
        <text x={hasTicks ? px(width) : 0} y={axisY} textAnchor={hasTicks ? 'end' : 'start'}>
          {caption}
        </text>
      </g>
    </>
  );
}
