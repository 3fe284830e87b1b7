import { sort } from 'd3-array';
import { formatServers } from '#protocols/shared/ruleText';
import type { Column, ColumnsModel } from '../../types/columns.ts';
import { getText, type Label } from '../../types/marks.ts';
import { getLabelWidth, LINE_HEIGHT } from '../geometry/geometry.ts';
import { type Rows, TOLERANCE } from './columnRows.ts';
import { fitOptional } from './columnWordings.ts';
import { FOLD_WIDTH } from './fitColumns.ts';
import type { Fold, ShownColumn } from './foldColumns.ts';
import {
  centreText,
  type Extent,
  type PlacedText,
  placeHeading,
  placeUprightHeading,
} from './placeTexts.ts';

export interface PlacedFold extends Extent, Fold, Omit<ShownColumn, 'fold'> {
  readonly texts: readonly PlacedText[];
  readonly top: number;
  readonly bottom: number;
  /**
   * The value that the model's `pannedBy` takes when the user clicks this placeholder for hidden
   * columns.
   */
  readonly pannedBy: number;
}

const STAR: Label = [{ text: '★', tone: 'chosen' }];

/**
 * Places the texts of a fold (the narrow placeholder for hidden columns).
 * @param inView the number of columns that are not hidden
 */
export function placeFold(
  { columns, pannedBy = 0 }: ColumnsModel,
  { first, last, fold, x1, x2 }: ShownColumn & Extent & { readonly fold: Fold },
  inView: number,
  rows: Rows,
): PlacedFold {
  const hidden = columns.slice(Math.max(0, first), last + 1);
  const x = (x1 + x2) / 2;
  const isWide = x2 - x1 >= FOLD_WIDTH - TOLERANCE;
  const texts = isWide
    ? [
        ...placeHeading(
          fold.rows.map((text) => [{ text }]),
          x,
          rows,
        ),
        ...placeDecisions(hidden, x, rows),
      ]
    : [placeUprightHeading(summarize(fold, hidden, rows.footerTop - rows.headingTop), x, rows)];
  // The later ballots make no sense unless one sees that a value was chosen before them.
  const hidesChoice = hidden.some(({ footer }) => footer?.some(({ tone }) => tone === 'chosen'));
  if (hidesChoice) texts.push(centreText('footer', STAR, x, rows.footerTop));
  // A click pans by one view, and the beginning of the run still fills the view.
  const forward = Math.max(0, pannedBy - inView);
  const back = Math.max(pannedBy + 1, columns.length - Math.max(last + 1, inView));
  const { top, bottom } = rows;
  return {
    ...fold,
    first,
    last,
    x1,
    x2,
    top,
    bottom,
    texts,
    pannedBy: fold.direction === 1 ? forward : back,
  };
}

const listLearners = (columns: readonly Column[]): readonly number[] =>
  sort(
    new Set(
      columns.flatMap(({ marks }) =>
        marks.flatMap(({ kind, lane }) => (kind === 'learned' ? lane : [])),
      ),
    ),
  );

function getTitle({ heading, fullHeading = heading, name, slot }: Column): string {
  return (
    getText(
      slot === undefined ? heading.slice(0, 1) : fullHeading.filter((row) => row.length > 0),
    ) || name
  );
}

/**
 * If the hidden columns include a decision, writes it on the lane of each server that learned it.
 * Those servers would otherwise seem never to have learned the value.
 */
function placeDecisions(hidden: readonly Column[], x: number, { lanes }: Rows): PlacedText[] {
  const decision = hidden.find((column) => listLearners([column]).length > 0);
  if (!decision) return [];
  const value = decision.marks.find(({ kind }) => kind === 'learned')?.label;
  const [label = [{ text: getTitle(decision) }]] = fitOptional(value, FOLD_WIDTH);
  return listLearners(hidden).map((lane) =>
    centreText('word', label, x, lanes.yOf(lane) - LINE_HEIGHT / 2),
  );
}

/**
 * Returns the text of a narrow placeholder for hidden columns. It names the columns, or only counts
 * them if the names are longer than `room`.
 */
function summarize({ rows, count }: Fold, hidden: readonly Column[], room: number): Label {
  function getName(column: Column): string {
    const learners = listLearners([column]);
    return learners.length > 0
      ? `${formatServers(learners)} ${getTitle(column)}`
      : getTitle(column);
  }
  const counted = rows.join(' ');
  const uncounted = hidden
    .filter(({ group, hasFailed }) => count === 0 || (group === undefined && !hasFailed))
    .map(getName);
  const whole = [...(count > 0 ? [counted] : []), ...uncounted].join(', ');
  // The common name of columns that explain nothing says more than their titles.
  const isAllNoise = hidden.every(({ noise }) => noise !== undefined && noise === hidden[0]?.noise);
  const texts = isAllNoise ? [counted] : [whole, counted];
  const labels = texts.map((text): Label => [{ text }]);
  return labels.find((label) => getLabelWidth(label) <= room) ?? [{ text: 'more' }];
}
