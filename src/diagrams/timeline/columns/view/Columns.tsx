import { type ReactElement, type ReactNode, type SVGProps, useRef } from 'react';
import type { Box } from '../../../../lib/geometry';
import { formatList } from '../../../../paxos/ruleText';
import { formatAddress } from '../../../../sim/address';
import { memoByValue } from '../../../../ui/memoByValue';
import { useRecycledKeys } from '../../../../ui/useRecycledKeys';
import { useSlidingColumns } from '../../../useSlidingColumns';
import type { TimelineTarget } from '../../layout/findTarget';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../../layout/geometry';
import { getCrossPoints } from '../../layout/paths';
import { DOT_SPACING, getTallyAt } from '../../layout/tally';
import { getLook, getText, type Tally } from '../../types';
import { BASELINE, createToPixels, LabelText, type ToPixels } from '../../view/LabelText';
import { TallyDots } from '../../view/TallyDots';
import { getColumnTarget, getMarkTarget } from '../layout/findColumnTarget';
import {
  ARROWHEAD_WIDTH,
  type ColumnsLayout,
  type PlacedColumn,
  type PlacedMark,
  type PlacedText,
} from '../layout/layoutColumns';
import type { Column } from '../types';
import './columns.css';

/** The role, the name and the tab stop of a part that may take clicks. */
export type GetTargetProps = (
  target: TimelineTarget | null,
  name: string,
  description?: string,
) => SVGProps<SVGGElement>;

interface ColumnsProps {
  readonly layout: ColumnsLayout;
  readonly lanes: LaneLayout;
  readonly fontSize: number;
  readonly getTargetProps: GetTargetProps;
  /** A transition holds back the columns and replies that come after this step. */
  readonly shownStep: number;
  /** The run moves slowly enough for columns to slide. */
  readonly isMoving: boolean;
}

/** The columns of a timeline, with their folds, value row and key. The lanes draw the stretches. */
export function Columns(props: ColumnsProps): ReactElement {
  const { layout, lanes, fontSize, getTargetProps, shownStep } = props;
  const px = createToPixels(fontSize);
  const { row } = layout;
  const key = layout.texts.find(({ kind }) => kind === 'key');
  const group = useRef<SVGGElement>(null);
  const keys = layout.columns.map(({ column }) => column.key);
  const recycledKeys = useRecycledKeys(keys, group);
  const slidingKeys = layout.columns.map(({ column }) => column.roundKey ?? column.key);
  useSlidingColumns(
    new Map(layout.columns.map(({ x }, index) => [slidingKeys[index] as string, x])),
    props.isMoving,
    (moved) => [group.current?.children[slidingKeys.indexOf(moved)] ?? []].flat(),
  );
  return (
    <>
      {layout.delays.map(({ lane, from, x1, x2, y, detourY, tone, to }) => {
        const arrival = layout.columns.find(({ x }) => x === x2);
        const end = arrival?.marks.find(({ mark }) => mark.lane === lane);
        return (
          <g
            key={`${lane} ${from} ${to}`}
            className="column-delay"
            data-tone={tone}
            data-look={getLineLook(arrival?.column)}
            data-waiting={(arrival && arrival.column.firstStep > shownStep) || undefined}
          >
            {renderDelay(x1, (end?.box.x ?? x2) + 0.1, y, detourY, px)}
          </g>
        );
      })}
      {layout.folds.map(({ direction, pannedBy, rows, texts, x1, x2, top, bottom }, i) => (
        <g
          // biome-ignore lint/suspicious/noArrayIndexKey: folds have no identity
          key={i}
          className="column-fold"
          {...getTargetProps({ kind: 'fold', direction, pannedBy }, rows.join(' '))}
        >
          <rect x={px(x1)} y={px(top)} width={px(x2 - x1)} height={px(bottom - top)} rx={px(0.4)} />
          <Texts texts={texts} fontSize={fontSize} />
        </g>
      ))}
      <g ref={group}>
        {layout.columns.map((placed, i) => (
          <g
            key={recycledKeys[i]}
            className="column"
            data-waiting={placed.column.firstStep > shownStep || undefined}
          >
            <g transform={`translate(${px(placed.x)})`}>
              <ColumnView
                placed={centreOnAxis(holdBackFooter(placed, shownStep))}
                tally={placed.column.tally && getTallyAt(placed.column.tally, shownStep)}
                proposerY={
                  placed.column.proposer === undefined ? null : lanes.yOf(placed.column.proposer)
                }
                fontSize={fontSize}
                roles={getRoles(placed, getTargetProps)}
              />
            </g>
          </g>
        ))}
      </g>
      <g className="column-notes">
        {row && (
          <rect
            className="column-row"
            x={px(row.x1)}
            y={px(row.y - LINE_HEIGHT / 2)}
            width={px(row.x2 - row.x1)}
            height={px(LINE_HEIGHT)}
            rx={px(0.3)}
          />
        )}
        {row && (
          <path
            className="column-hold"
            d={row.holds.map(({ x1, x2 }) => `M${px(x1)} ${px(row.y)}H${px(x2)}`).join('')}
          />
        )}
        <Texts texts={layout.texts.filter(({ kind }) => kind !== 'key')} fontSize={fontSize} />
        {key && (
          <text className="timeline-axis" y={px(key.box.y + key.box.height / 2 + BASELINE)}>
            {getText([key.label])}
          </text>
        )}
      </g>
    </>
  );
}

/** A column is drawn around its own axis, so that moving it changes one attribute and renders none of its parts. */
function centreOnAxis(placed: PlacedColumn): PlacedColumn {
  const { x, x1, x2, marks, texts, dots } = placed;
  // Without rounding, equal distances would differ in their last digits.
  const move = (position: number): number => Math.round(1000 * (position - x)) / 1000;
  const moveBox = (box: Box): Box => ({ ...box, x: move(box.x) });
  return {
    ...placed,
    x: 0,
    x1: move(x1),
    x2: move(x2),
    marks: marks.map((mark) => ({ ...mark, box: moveBox(mark.box) })),
    texts: texts.map((text) => ({ ...text, box: moveBox(text.box) })),
    dots: dots && { ...dots, x: move(dots.x) },
  };
}

function getLineLook(column: Column | undefined): number | 'none' | undefined {
  const styleIndex = column?.line?.styleIndex;
  return styleIndex === null ? 'none' : styleIndex;
}

/** In em. Dots that are closer together could not be counted. */
const MIN_DOT_SPACING = 0.5;
const TINT_PADDING = 0.3;

/** The dots of a phase, and its tint while it is in progress. */
function renderTally(placed: PlacedColumn, tally: Tally, px: ToPixels): ReactNode {
  const { x1, x2, texts, dots, bottom } = placed;
  const spacing = Math.min(DOT_SPACING, (x2 - x1) / tally.size);
  const dotsLeft = dots ? dots.x - (tally.size * spacing) / 2 : x1;
  const left = Math.min(x1, dotsLeft);
  const right = Math.max(x2, ...texts.map(({ box }) => box.x + box.width));
  const top = Math.max(0, Math.min(...texts.map(({ box }) => box.y)) - TINT_PADDING);
  const end = Math.max(bottom, ...texts.map(({ box }) => box.y + box.height));
  return (
    <>
      {(placed.column.isTinted ?? tally.isInProgress) && (
        <rect
          className="timeline-tint"
          data-look={getLook(tally.value)}
          x={px(left - TINT_PADDING)}
          y={px(top)}
          width={px(right - left + 2 * TINT_PADDING)}
          height={px(end - top)}
          rx={px(0.6)}
        />
      )}
      {dots && spacing >= MIN_DOT_SPACING && <TallyDots {...{ tally, spacing, px }} {...dots} />}
    </>
  );
}

/** A footer states the result, so it waits for the replies that bring it about. */
function holdBackFooter(placed: PlacedColumn, shownStep: number): PlacedColumn {
  const { tally, lastStep } = placed.column;
  if (!tally) return placed;
  const resultStep = tally.steps[tally.majority - 1] ?? Math.max(lastStep, ...tally.steps);
  if (resultStep <= shownStep) return placed;
  return { ...placed, texts: placed.texts.filter(({ kind }) => kind !== 'footer') };
}

/** The props of the parts of a column that have an accessible name. */
interface Roles {
  readonly column: SVGProps<SVGGElement>;
  readonly marks: readonly SVGProps<SVGGElement>[];
}

function getRoles({ column, marks }: PlacedColumn, getTargetProps: GetTargetProps): Roles {
  return {
    column: getTargetProps(getColumnTarget(column), column.name),
    marks: marks.map(({ mark }) => {
      const name = mark.message?.name ?? mark.own?.name;
      return name ? getTargetProps(getMarkTarget(mark), name, mark.message?.description) : {};
    }),
  };
}

interface ColumnViewProps {
  readonly placed: PlacedColumn;
  readonly tally: Tally | undefined;
  readonly proposerY: number | null;
  readonly fontSize: number;
  readonly roles: Roles;
}

/** Most columns stay as they are from one step to the next, and are then not rendered again. */
const ColumnView = memoByValue(function ColumnView(props: ColumnViewProps): ReactElement {
  const { placed, tally, proposerY, fontSize, roles } = props;
  const { column, x, top, bottom, marks, texts } = placed;
  const { line } = column;
  const px = createToPixels(fontSize);
  const proposerLeft = marks.find(({ mark }) => mark.lane === column.proposer)?.box.x ?? x;
  const renderMark = ({ mark, box }: PlacedMark, i: number): ReactElement => (
    <g
      key={mark.lane}
      className="column-mark"
      data-kind={mark.kind}
      data-lane={mark.lane}
      data-look={getLineLook(column)}
      data-reply={mark.reply}
      data-emphasized={mark.isEmphasized || undefined}
      transform={`translate(${px(box.x)} ${px(box.y)})`}
      {...roles.marks[i]}
    >
      {renderMarkShape({ mark, box }, fontSize)}
    </g>
  );
  // The line is solid as far as the broadcast has come, and dotted where it is still to go.
  const isAhead = ({ mark }: PlacedMark): boolean =>
    mark.kind === 'pending' && mark.request !== undefined;
  const getMiddle = ({ box }: PlacedMark): number => box.y + box.height / 2;
  const hasFlights = proposerY !== null && marks.some(isAhead);
  const reached = marks.filter((one) => !isAhead(one)).map(getMiddle);
  const lineTop = column.isLate ? Math.min(bottom, ...marks.map(getMiddle)) : top;
  const solidYs = hasFlights ? [proposerY, ...reached] : [lineTop, bottom];
  const lineProps = { 'data-tone': line?.tone, 'data-look': getLineLook(column) };
  const isNamed = (_: PlacedMark, i: number): boolean => roles.marks[i]?.role !== undefined;
  return (
    <>
      {tally && renderTally(placed, tally, px)}
      {renderQuorum(placed, px)}
      <g className="column-body" {...roles.column}>
        {line && (
          <path
            className="column-line"
            data-kind={line.kind}
            {...lineProps}
            d={`M${px(x)} ${px(Math.min(...solidYs))}V${px(Math.max(...solidYs))}`}
          />
        )}
        {hasFlights && (
          <path
            className="column-way"
            {...lineProps}
            d={`M${px(x)} ${px(getMiddle(marks[0] as PlacedMark))}V${px(bottom)}`}
          />
        )}
        {proposerY !== null && (
          <polyline
            className="column-proposer"
            points={getArrowhead(proposerLeft - 0.08, proposerY, px)}
          />
        )}
        <Texts texts={texts} fontSize={fontSize} reason={column.reason} />
        {marks.map((one, i) => !isNamed(one, i) && renderMark(one, i))}
      </g>
      {marks.map((one, i) => isNamed(one, i) && renderMark(one, i))}
    </>
  );
});

interface TextsProps {
  readonly texts: readonly PlacedText[];
  readonly fontSize: number;
  /** Explains the heading. */
  readonly reason?: string | undefined;
}

const Texts = memoByValue(function Texts({ texts, fontSize, reason }: TextsProps): ReactNode {
  const px = createToPixels(fontSize);
  return texts.map(({ kind, label, box }, i) => (
    <g
      // biome-ignore lint/suspicious/noArrayIndexKey: texts have no identity
      key={i}
      className="column-text"
      data-kind={kind}
      data-reason={kind === 'heading' ? reason : undefined}
      data-tone="plain"
      transform={`translate(${px(box.x)} ${px(box.y)})`}
    >
      <LabelText rows={[label]} align={0.5} fontSize={fontSize} />
    </g>
  ));
});

/** Squares are filled with their value's colour, so their outline stands apart from them. In em. */
const OUTLINE_GAP = 0.1;

/** Relative to the mark's top left corner. */
function renderMarkShape({ mark, box }: PlacedMark, fontSize: number): ReactElement {
  const px = createToPixels(fontSize);
  const { kind, label, reply } = mark;
  const { width, height } = box;
  const x = px(width / 2);
  const y = px(height / 2);
  if (label)
    return (
      <>
        {kind !== 'decided' && (
          <rect className="column-box" width={px(width)} height={px(height)} rx={px(0.45)} />
        )}
        {kind === 'decided' && mark.isEmphasized && (
          <rect
            className="column-outline"
            x={px(-OUTLINE_GAP)}
            y={px(-OUTLINE_GAP)}
            width={px(width + 2 * OUTLINE_GAP)}
            height={px(height + 2 * OUTLINE_GAP)}
            rx={px(0.5)}
          />
        )}
        <g
          className="column-text"
          transform={`translate(${px((width - getLabelWidth(label)) / 2)})`}
        >
          <LabelText rows={[label]} align={0.5} height={height} fontSize={fontSize} />
        </g>
        {reply === 'lost' && (
          <polyline
            className="timeline-cross"
            points={getCrossPoints(px(width), px(0.1), px(0.22))}
          />
        )}
      </>
    );
  return (
    <>
      <circle
        className="column-symbol"
        cx={x}
        cy={y}
        r={px(kind === 'fault' || kind === 'lost' ? width / 2 : 0.36)}
      />
      {kind === 'lost' && (
        <polyline className="timeline-cross" points={getCrossPoints(x, y, px(0.32))} />
      )}
      {kind === 'fault' && <path className="column-bar" d={`M${x - px(0.28)} ${y}h${px(0.56)}`} />}
    </>
  );
}

/** A triangle that points right, at this point. */
function getArrowhead(x: number, y: number, px: ToPixels): string {
  const base = px(x - ARROWHEAD_WIDTH + 0.08);
  return [base, px(y - 0.38), px(x), px(y), base, px(y + 0.38), base, px(y - 0.38)].join(' ');
}

/** From the place where the request was sent, past the marks in between, to where it arrived. */
function renderDelay(
  x1: number,
  x2: number,
  y: number,
  detourY: number,
  px: ToPixels,
): ReactElement {
  const side = Math.sign(detourY - y);
  const startY = y + side * 0.4;
  const tipY = y + side * 0.75;
  const bend = Math.abs(detourY - startY);
  const drop = Math.max(0.2, Math.abs(detourY - tipY));
  const toPoints = (points: readonly (readonly [number, number])[]): string =>
    points.flat().map(px).join(' ');
  const line = toPoints([
    [x1 + 0.3, startY],
    [x1 + 0.3 + bend, detourY],
    [x2 - drop, detourY],
    [x2, tipY],
  ]);
  const head = toPoints([
    [x2, tipY],
    [x2 - 0.6, tipY + side * 0.22],
    [x2 - 0.22, tipY + side * 0.6],
    [x2, tipY],
  ]);
  return (
    <>
      <polyline className="timeline-line" points={line} />
      <polyline className="timeline-head" points={head} />
    </>
  );
}

function renderQuorum({ column, marks }: PlacedColumn, px: ToPixels): ReactNode {
  const members = marks.filter(({ mark }) => column.quorum?.includes(mark.lane));
  if (members.length === 0) return null;
  const margin = 0.3;
  const left = Math.min(...members.map(({ box }) => box.x)) - margin;
  const right = Math.max(...members.map(({ box }) => box.x + box.width)) + margin;
  // Neighbours share one frame, and a lane that is not in the quorum interrupts it.
  const firsts = members.filter(({ mark }) => !column.quorum?.includes(mark.lane - 1));
  const servers = formatList(members.map(({ mark }) => formatAddress(mark.lane)));
  return firsts.map(({ mark, box }) => {
    const last = members.find(
      (one) => one.mark.lane >= mark.lane && !column.quorum?.includes(one.mark.lane + 1),
    );
    const bottom = (last?.box.y ?? box.y) + box.height + margin;
    return (
      <rect
        key={mark.lane}
        className="column-quorum"
        data-tone={column.line?.tone}
        data-look={getLineLook(column)}
        x={px(left)}
        y={px(box.y - margin)}
        width={px(right - left)}
        height={px(bottom - box.y + margin)}
        rx={px(0.5)}
      >
        <title>{`Quorum of ${servers}`}</title>
      </rect>
    );
  });
}
