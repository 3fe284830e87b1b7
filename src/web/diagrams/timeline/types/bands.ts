import {
  getText,
  type Label,
  type LabelPart,
  type TimelineArrow,
  type TimelineNote,
} from './marks.ts';

export interface TimelineBand {
  /** A `block` stands for bands that repeat, and `earlier` for those that have no room. */
  readonly kind: 'round' | 'election' | 'catchUp' | 'block' | 'earlier';
  readonly firstStep: number;
  readonly lastStep: number;
  /** A transition holds back the title and the result until these steps. */
  readonly startStep: number;
  readonly resultStep: number;
  /** From the widest to the narrowest. */
  readonly titles: readonly Label[];
  /** Its rows are joined where there is room. Empty while the attempt runs. */
  readonly result: readonly Label[];
  /** It gives the band its tint. */
  readonly value?: LabelPart;
  readonly hasFailed?: boolean;
}

export interface ClosedBand extends TimelineBand {
  readonly arrows: readonly TimelineArrow[];
  readonly notes: readonly TimelineNote[];
}

export const joinRows = (rows: readonly Label[]): Label =>
  rows.length > 0 ? [{ ...rows[0]?.[0], text: getText(rows) }] : [];

/** The accessible name, such as "instance 0 tried a=x: unfinished". */
export const getBandName = ({ titles, result }: TimelineBand): string =>
  [getText(titles.slice(0, 1)), getText(result)].filter(Boolean).join(': ');
