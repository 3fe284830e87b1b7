/* Words Min's sum for the room between the log's title and its grid. */

import { sum } from 'd3-array';
import { clamp } from '../../../lib/geometry';
import { getTextWidth } from '../../textWidth';
import { LINE } from '../sizes';
import type { LogNote, MinSum, MinTerm } from '../types';
import type { LogPanels } from './layoutPanels';

export interface SumForm {
  /** Precedes the terms. */
  readonly lead: string;
  readonly namesServers: boolean;
  /** Stands between Min's name and its value. */
  readonly formula: string;
  readonly lineCount: 1 | 2;
  readonly isBoxed: boolean;
}

/** In em, as in logPanels.css. */
const BOX = { height: 3.7, padding: 0.5 };
const TERM_ROOM = 0.85;
/** Most of the sum is lighter than the text that the estimate is for. */
const REGULAR_SHARE = 0.95;

export const formatDone = ({ done }: MinTerm): string => String(done).replace('-', '−');

/** The height below the title. */
export const getSumRoom = ({ titleTop, headTop }: LogPanels): number =>
  titleTop === undefined ? 0 : headTop - titleTop - LINE;

/** Spare height is shared among the gaps around the sum's lines. */
export const getSumSpacing = (panels: LogPanels): number =>
  clamp((getSumRoom(panels) - BOX.height) / 7, 0, 0.5);

/** All digits count alike, so that the wording holds still while the numbers change. */
const measure = (text: string): number => REGULAR_SHARE * getTextWidth(text.replaceAll('1', '0'));

/** What follows from the sum, if its line has room for that. */
export function fitConsequence(
  { minName, min, consequence }: MinSum,
  form: SumForm,
  panels: LogPanels,
): string {
  const width = measure(`${minName} ${form.formula} ${min}, ${consequence}`);
  const fits =
    form.lineCount === 2 && width + 2 * (panels.padding + BOX.padding) <= panels.logWidth;
  return fits ? `, ${consequence}` : '';
}

/** The fullest form that fits; undefined if none does. */
export function fitMinSum(minSum: MinSum, panels: LogPanels): SumForm | undefined {
  const { server, progressName, minName, terms, rule, min } = minSum;
  const height = getSumRoom(panels);
  const whole = { lead: `${server} knows ${progressName}`, formula: `= ${rule} + 1 =` };
  const balanced = { lead: `${server} knows`, formula: `= ${rule} ${progressName} + 1 =` };
  const brief = { lead: `${server} knows`, formula: whole.formula };
  const forms = ([2, 1] as const).flatMap((lineCount) =>
    [true, false].flatMap((namesServers) =>
      [true, false].flatMap((isBoxed) =>
        [whole, balanced, ...(namesServers ? [] : [brief])].map((words) => ({
          ...words,
          namesServers,
          isBoxed,
          lineCount,
        })),
      ),
    ),
  );
  return forms.find(({ lead, formula, namesServers, isBoxed, lineCount }) => {
    const termsWidth = sum(
      terms,
      (term) => measure(`${namesServers ? `${term.server}: ` : ''}${formatDone(term)}`) + TERM_ROOM,
    );
    const lines = [measure(lead) + termsWidth, measure(`${minName} ${formula} ${min}`)];
    const width = lineCount === 2 ? Math.max(...lines) : sum(lines) + TERM_ROOM;
    const margins = 2 * (panels.padding + (isBoxed ? BOX.padding : 0));
    return (
      width + margins <= panels.logWidth && (isBoxed ? BOX.height : lineCount * LINE) <= height
    );
  });
}

/** The sum as a sentence, for a log with no room above its grid and for screen readers. */
export function toSumNote({ server, progressName, minName, terms, rule, min }: MinSum): LogNote {
  const known = terms.map(formatDone).join(', ');
  const decisive = formatDone(terms.find(({ isDecisive }) => isDecisive) as MinTerm);
  return {
    kind: 'gc',
    text: `${server} knows ${progressName} ${known}, so ${minName} = ${rule} + 1 = ${min}.`,
    briefText: `${server}: ${minName} = ${rule} known ${progressName} ${decisive} + 1.`,
  };
}

/** A hole or a wrong store is more urgent than the sum, which in turn says more than any other note on Min. */
export function withSumNote(notes: readonly LogNote[], minSum: MinSum): readonly LogNote[] {
  const others = notes.filter(({ kind }) => kind !== 'gc');
  return [...others, toSumNote(minSum), ...notes.filter(({ kind }) => kind === 'gc')];
}
