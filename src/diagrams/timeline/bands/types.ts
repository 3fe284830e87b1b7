import {
  getText,
  type Label,
  type LabelPart,
  type TimelineArrow,
  type TimelineMarker,
  type TimelineModel,
  type TimelineNote,
  type TimelineSpan,
} from '../types';

/** The bands of *Messages*. The timeline's own arrows, notes and phases are those of the open band. */
export interface TimelineStory {
  readonly open: TimelineBand;
  /** The bands before the open one, and those after it if the user or a script has picked an earlier round. */
  readonly closed: readonly ClosedBand[];
  readonly later: readonly ClosedBand[];
  /** Set if the caption cites only closed bands. A plot with room for one band shows this picture instead. */
  openCitedBand?(): TimelineModel;
  readonly firstStep: number;
  /** The story began even before `firstStep`. */
  readonly isCut: boolean;
  /** The first fault. The bands that end before it are the first to give way. */
  readonly faultStep: number;
  /** Without a leader, each round needs room for two phases. */
  readonly hasBothPhases: boolean;
  /** The open band draws one round in thick arrows for many, each with a long label. */
  readonly hasBundledRound?: boolean;
  /** The faults and repairs throughout the story. */
  readonly notes: readonly TimelineNote[];
  readonly markers: readonly TimelineMarker[];
  /** The states of the servers throughout the story. */
  readonly spans: readonly TimelineSpan[];
}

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
