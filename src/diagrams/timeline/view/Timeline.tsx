import { memo, type ReactNode, useMemo, useRef, useState } from 'react';
import { STAR_REASON } from '../../../ui/reasonProps';
import { useElementSize } from '../../../ui/useElementSize';
import { useRecycledKeys } from '../../../ui/useRecycledKeys';
import { getPace } from '../../pace';
import { PANEL_RADIUS } from '../../panelSizes';
import type { SharedRows } from '../../rowScale';
import { useDiagramSize } from '../../useDiagramSize';
import type { FitToPage, Spacing } from '../layout/axis/layoutOptions';
import { getPanelHeight } from '../layout/bands/placeBands';
import { holdBackColumns } from '../layout/columns/holdBackColumns';
import { listTargets } from '../layout/findTarget';
import { measurePlot } from '../layout/geometry/geometry';
import {
  getShownStep,
  getTravelState,
  type Hop,
  type TimelineMotion,
} from '../layout/geometry/motion';
import type { LabelRequest } from '../layout/labels/labelRequests';
import { liesOnNothing } from '../layout/labels/placement';
import { layoutTimeline, type TimelineLayout } from '../layout/layout';
import { placeStars, STAR_RADIUS } from '../layout/phases/placeStars';
import { type Tokens as PlacedTokens, placeTokens } from '../layout/placeTokens';
import { getArrowLook, getArrowTone, getText, type TimelineArrow } from '../types/marks';
import { getTargetKey, type TimelineTarget } from '../types/targets';
import type { TimelineModel } from '../types/timelineModel';
import { ArrowView } from './ArrowView';
import { BandView } from './BandView';
import { ClosingRound } from './ClosingRound';
import { ColumnPanels } from './columns/ColumnPanels';
import { Columns, type GetTargetProps } from './columns/Columns';
import { createToPixels, LabelText } from './LabelText';
import { Lanes } from './Lanes';
import { getArrowPoints } from './paths';
import { RoundMarks } from './RoundMarks';
import { TimerProgress } from './TimerProgress';
import { Tokens, type TokensHandle } from './Tokens';
import { useKeptFocus } from './useKeptFocus';
import { useSlidingLayout } from './useSlidingLayout';
import type { TimelinePointerProps } from './useTimelinePointer';
import { findTargetKey, useTimelinePointer } from './useTimelinePointer';
import '../../../ui/badges.css';
import './timeline.css';

export interface TimelineClickProps extends TimelinePointerProps {
  /** Controls that are laid over a lane's name. */
  renderLaneControls?(lane: number): ReactNode;
}

/** Where everything is, for what is laid over the timeline. */
export interface TimelineDrawing extends PlacedTokens {
  readonly layout: TimelineLayout;
  readonly hop: Hop | null;
  /** The size of an em in px, and the width of the names in em. */
  readonly fontSize: number;
  readonly nameWidth: number;
  readonly getAction: TimelinePointerProps['getAction'];
}

interface TimelineProps extends TimelineClickProps {
  readonly renderOverlay?: ((drawing: TimelineDrawing) => ReactNode) | undefined;
  readonly model: TimelineModel;
  /** Moves the messages in flight. Without it they rest. */
  readonly motion?: TimelineMotion;
  /** In an imported trace, a pending message is not in flight but logged at one end only. */
  readonly hidesTokens?: boolean;
  /** Puts the lanes on the rows of a log to the right, into which they run. */
  readonly rows?: SharedRows | undefined;
  readonly density: 'presentation' | 'compact';
  /** The accessible name and description. */
  readonly name: string;
  readonly description?: string;
  /** The size to draw for while the container has none. */
  readonly unmeasuredSize?: typeof UNMEASURED;
  readonly spacing?: Spacing;
  /** 0 fits the whole model. */
  readonly zoom?: number;
  readonly timeRange?: readonly [from: number, to: number];
  readonly fitToPage?: FitToPage | undefined;
  /** The ids of the arrows to draw with more weight, and with a label even if they are past. */
  readonly emphasized?: ReadonlySet<number>;
}

/** The size of a slide, for a handout that stays hidden until it is printed. */
const UNMEASURED = { width: 1184, height: 446, em: 17 };
const PROBE_WIDTH_EM = 10;
const MAX_STRETCH = 4;
/** One for the hovered message and one for the selected. More would cover the diagram. */
const MAX_EXTRA_LABELS = 2;

const LANE_REASONS = {
  active: 'has a ring, because it is proposing or acting as the leader.',
  crashed: 'has crashed, so messages to it are lost. Only what is on its disk survives.',
} as const;

/** A message is named while it travels, and a timer while it runs. All else waits for its event. */
function isWaiting({ kind, arrow, wait, step }: LabelRequest, hop: Hop | null): boolean {
  if (kind === 'arrow' && arrow) return getTravelState(arrow, hop) === 'unsent';
  if (kind === 'drop' && arrow) return getTravelState(arrow, hop) !== 'ended';
  const start = wait?.status === 'running' ? wait.from.step : Math.floor(step);
  return start > getShownStep(hop);
}

/** A sequence diagram that fills its container: a lane per server, with arrows or columns. */
export const Timeline = memo(function Timeline(props: TimelineProps) {
  const { model, density, spacing = 'even', zoom = 1, timeRange, fitToPage, emphasized } = props;
  const [containerRef, measured] = useDiagramSize('timeline', props.rows);
  const [probeRef, probe] = useElementSize<HTMLSpanElement>();
  const svgRef = useRef<SVGSVGElement>(null);
  const [focusedKey, setFocusedKey] = useState<string | null>(null);
  useKeptFocus(svgRef);
  const isMeasured = measured.width > 0 && measured.height > 0 && probe.width > 0;
  const box = isMeasured
    ? { ...measured, em: probe.width / PROBE_WIDTH_EM }
    : (props.unmeasuredSize ?? UNMEASURED);
  const { width, height } = box;
  const { fontSize, nameWidth, plotWidth } = measurePlot(
    box,
    model.lanes,
    density,
    props.rows?.fontSize,
    props.rows?.pictureWidth,
  );
  const laneScale = props.rows?.scale;
  const target = useMemo(
    () =>
      layoutTimeline(model, {
        width: plotWidth,
        height: height / fontSize,
        maxStretch: MAX_STRETCH,
        spacing,
        zoom,
        timeRange,
        laneScale,
        nameWidth,
        fitToPage,
      }),
    [model, plotWidth, nameWidth, height, fontSize, spacing, zoom, timeRange, laneScale, fitToPage],
  );
  const { motion, hidesTokens } = props;
  const hop = motion?.hop ?? null;
  const isWatched = getPace(motion?.speed ?? 0, hop !== null) === 'watched';
  // On an axis of time, every event changes the scale, and the ticks do not slide.
  const slidesAnyMove = isWatched && spacing === 'even';
  const layout = useSlidingLayout(
    target,
    model.plan,
    motion?.hops ?? null,
    slidesAnyMove,
    isMeasured,
  );
  const shownStep = getShownStep(hop);
  const { tokens, labels } = useMemo(
    () => (hidesTokens ? { tokens: [], labels: layout.labels } : placeTokens(layout, hop)),
    [layout, hop, hidesTokens],
  );
  const tokensRef = useRef<TokensHandle>(null);
  const px = createToPixels(fontSize);
  const stars = placeStars(layout);
  const hasPlainPanel = layout.bands.length === 0 && !layout.columns;

  const arrowKeys = useRecycledKeys(
    layout.arrows.map(({ arrow }) => arrow.id),
    svgRef,
  );
  const labelKeys = useRecycledKeys(
    labels.map(({ request }) => request.key),
    svgRef,
  );

  const clickable = listTargets(layout).filter(
    (one) => (one.kind === 'arrow' && props.onArrowSelect) || props.getAction?.(one),
  );
  const clickableKeys = clickable.map(getTargetKey);
  const getArrowKey = ({ id }: TimelineArrow): string => getTargetKey({ kind: 'arrow', id });
  const isArrowClickable = (arrow: TimelineArrow): boolean =>
    clickableKeys.includes(getArrowKey(arrow));
  const pointer = useTimelinePointer(props, {
    layout,
    svg: svgRef,
    tokens: tokensRef,
    fontSize,
    nameWidth,
    plotWidth,
    clickable,
  });
  const tabStop = clickableKeys.find((key) => key === focusedKey) ?? clickableKeys.at(-1);
  const getTargetProps: GetTargetProps = (one: TimelineTarget | null, name, description) => {
    const key = one && getTargetKey(one);
    const isClickable = key !== null && clickableKeys.includes(key);
    return {
      'aria-label': name,
      'aria-description': description || undefined,
      'data-target': key ?? undefined,
      'data-arrow': one?.kind === 'arrow' ? one.id : undefined,
      ...(isClickable ? { role: 'button', tabIndex: key === tabStop ? 0 : -1 } : { role: 'img' }),
    };
  };
  const labelledIds = new Set(
    labels.flatMap(({ request }) => (request.kind === 'arrow' ? request.arrow?.id : [])),
  );
  const extraLabels = layout.placeExtraLabels(
    [...(emphasized ?? [])]
      .filter((id) => !labelledIds.has(id) && model.focusStep !== undefined)
      .slice(0, MAX_EXTRA_LABELS),
  );
  /** An arrow is represented by its label if it has one, which is easier to hit than its line. */
  const getRole = (arrow: TimelineArrow) =>
    getTargetProps(
      { kind: 'arrow', id: arrow.id },
      arrow.name,
      [getText(arrow.lines), arrow.tooltip].filter(Boolean).join('. '),
    );
  /** A browser's tooltip would lie on the card that gives the reason. */
  const getTooltip = ({ tooltip }: TimelineArrow): string | undefined =>
    props.getReason ? undefined : tooltip;
  const getArrowProps = (arrow: TimelineArrow) => ({
    'data-arrow': arrow.id,
    'data-target': getArrowKey(arrow),
    'data-status': arrow.status,
    'data-emphasized': emphasized?.has(arrow.id) || arrow.focus === 'pointed' || undefined,
    'data-clickable': isArrowClickable(arrow) || undefined,
  });

  return (
    <div
      ref={containerRef}
      className="timeline"
      data-density={density}
      translate="no"
      {...pointer.containerProps}
    >
      <span ref={probeRef} className="timeline-probe" style={{ width: `${PROBE_WIDTH_EM}em` }} />
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element */}
      <svg
        ref={svgRef}
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        fontSize={fontSize}
        role="group"
        aria-label={props.name}
        aria-description={props.description}
        tabIndex={props.description ? 0 : undefined}
        {...pointer.svgProps}
        onFocus={({ target }) => setFocusedKey(findTargetKey(target) ?? focusedKey)}
      >
        <g transform={`translate(${px(nameWidth)})`} data-moving={hop ? true : undefined}>
          {layout.bands.map((placed) => (
            <BandView
              key={placed.isOpen ? 'open' : placed.band.firstStep}
              {...{ placed, shownStep, fontSize, getTargetProps }}
            />
          ))}
          {hasPlainPanel && (
            <rect
              className="timeline-ground"
              width={px(plotWidth)}
              height={px(
                layout.phases.length > 0 ? getPanelHeight(layout.lanes) : layout.lanes.bottom,
              )}
              rx={px(PANEL_RADIUS)}
            />
          )}
          {layout.columns && (
            <ColumnPanels
              layout={layout.columns}
              isMoving={isWatched}
              {...{ shownStep, fontSize }}
            />
          )}
          <Lanes
            layout={layout}
            width={plotWidth}
            nameWidth={nameWidth}
            shownStep={shownStep}
            fontSize={fontSize}
          />
          {motion && isWatched && !hop && <TimerProgress {...{ layout, motion, px }} />}
          <Tokens ref={tokensRef} {...{ tokens, layout, motion, px }}>
            {layout.columns && (
              <Columns
                layout={hop ? holdBackColumns(layout.columns, hop) : layout.columns}
                lanes={layout.lanes}
                fontSize={fontSize}
                getTargetProps={getTargetProps}
                shownStep={shownStep}
                isMoving={isWatched}
              />
            )}
            <ClosingRound
              layout={target}
              px={px}
              isMoving={hop !== null || Boolean(motion?.speed)}
            />
            {layout.arrows.map((placed, i) => {
              const travel = getTravelState(placed.arrow, hop);
              // A message that a transition has yet to deliver is drawn as it was in flight.
              const arrow: TimelineArrow =
                travel === 'travelling' ? { ...placed.arrow, status: 'pending' } : placed.arrow;
              const endsAtStar = stars.some(
                ({ step }) => step === arrow.end.step && step <= shownStep,
              );
              const groupProps = {
                'data-message': arrow.id,
                'data-waiting': travel === 'unsent' || undefined,
                'data-look': getArrowLook(arrow),
                'data-past': (arrow.focus === 'past' && !arrow.keepsColor) || undefined,
                'data-tone': getArrowTone(arrow),
                'data-cited': arrow.isCited || undefined,
                'data-bundle': arrow.isBundle || undefined,
                'data-closed': placed.x2 < layout.left || undefined,
                ...getArrowProps(arrow),
                ...(!labelledIds.has(arrow.id) && getRole(arrow)),
              };
              return (
                <ArrowView
                  key={arrowKeys[i]}
                  {...getArrowPoints(
                    { ...placed, arrow },
                    layout.lanes,
                    px,
                    endsAtStar ? STAR_RADIUS : 0,
                  )}
                  tooltip={getTooltip(arrow)}
                  isDropped={arrow.status === 'dropped'}
                  isClickable={isArrowClickable(arrow)}
                  groupProps={groupProps}
                />
              );
            })}
            <RoundMarks {...{ layout, stars, shownStep, fontSize }} />
            {labels.map((label, i) => {
              const { kind, tone, step, arrow, rows } = label.request;
              return (
                <g
                  key={labelKeys[i]}
                  className="timeline-label"
                  // Unlike new coordinates, a translation needs no new layout of the text.
                  transform={`translate(${px(label.box.x)} ${px(label.box.y)})`}
                  data-waiting={isWaiting(label.request, hop) || undefined}
                  data-look={kind === 'arrow' && arrow ? getArrowLook(arrow) : undefined}
                  data-kind={kind}
                  data-clear={liesOnNothing(label.box, layout) || undefined}
                  data-reason={
                    label.request.note?.kinds.includes('chosen') ? STAR_REASON : undefined
                  }
                  data-tone={tone}
                  {...(arrow ? getArrowProps(arrow) : { 'data-step': step })}
                  {...(arrow && kind === 'arrow' && getRole(arrow))}
                >
                  {arrow && getTooltip(arrow) && <title>{arrow.tooltip}</title>}
                  <LabelText rows={rows} align={label.box.align ?? 0.5} fontSize={fontSize} />
                </g>
              );
            })}
          </Tokens>
          {extraLabels.map(({ request: { key, tone, rows }, box }) => (
            <g
              key={key}
              className="timeline-label"
              transform={`translate(${px(box.x)} ${px(box.y)})`}
              data-kind="extra"
              data-tone={tone}
            >
              <LabelText rows={rows} align={box.align ?? 0.5} fontSize={fontSize} />
            </g>
          ))}
        </g>
      </svg>
      {props.renderLaneControls &&
        model.lanes.map(({ id, name, state }) => (
          <div
            key={id}
            className="timeline-lane-controls"
            data-lane={id}
            data-reason={state && `${name} ${LANE_REASONS[state]}`}
            style={{
              top: px(layout.lanes.yOf(id) - 1),
              width: px(nameWidth),
              height: px(2),
              fontSize,
            }}
          >
            {props.renderLaneControls?.(id)}
          </div>
        ))}
      {pointer.label}
      {props.renderOverlay?.({
        layout,
        tokens,
        labels,
        hop,
        fontSize,
        nameWidth,
        getAction: props.getAction,
      })}
    </div>
  );
});
