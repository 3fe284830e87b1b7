/* Words Min's sum for the room between the log's title and its grid. */

import { cross, groups, sum } from 'd3-array';
import { clamp } from '#lib/geometry';
import { formatList } from '#protocols/shared/ruleText';
import { getTextWidth } from '../../textWidth';
import { LINE } from '../sizes';
import type { LogNote, MinSum, MinTerm } from '../types';
import type { LogPanels } from './layoutPanels';

export interface SumForm {
  /** The words before the servers' Done values, such as "S1 knows Done". */
  readonly lead: string;
  /** The words between Min's name and its value, such as "= lowest + 1 =". */
  readonly formula: string;
  readonly ending: string;
  readonly lineCount: 1 | 2;
  readonly isBoxed: boolean;
}

/** The size of the box around the explanation of Min, in em, as in logPanels.css. */
const BOX = { height: 3.7, padding: 0.5 };
const TERM_ROOM = 0.85;
/** The factor that corrects the estimated width of Min's explanation, whose type is lighter. */
const REGULAR_SHARE = 0.95;

export const formatDone = ({ done }: MinTerm): string => String(done ?? 'none');

/** The height available for the explanation of Min, between the log's title and its headings. */
export const getSumRoom = ({ titleTop, headTop }: LogPanels): number =>
  titleTop === undefined ? 0 : headTop - titleTop - LINE;

/** The gap around each line of Min's explanation, which shares out the spare height. */
export const getSumSpacing = (panels: LogPanels): number =>
  clamp((getSumRoom(panels) - BOX.height) / 7, 0, 0.5);

/** Estimates a text's width with all digits equally wide, so that the chosen wording stays while the numbers change. */
const measure = (text: string): number => REGULAR_SHARE * getTextWidth(text.replaceAll('1', '0'));

type Wording = Pick<SumForm, 'lead' | 'formula' | 'ending'>;

/** The ways to word how Min follows from the servers' Done values, longest first. */
function listWordings(minSum: MinSum): readonly Wording[] {
  const { server, progressName, terms, rule, consequence } = minSum;
  const lead = `${server} knows ${progressName}`;
  const briefLead = `${server} knows`;
  if (consequence === null) {
    const silent = terms.filter(({ done }) => done === null).map((term) => term.server);
    const ending = `: no ${progressName} from ${formatList(silent)}`;
    return [
      { lead, formula: 'stays', ending },
      { lead: briefLead, formula: 'stays', ending },
      { lead, formula: 'stays', ending: '' },
      { lead: briefLead, formula: 'stays', ending: ` without ${progressName}` },
    ];
  }
  const formula = `= ${rule} + 1 =`;
  return [
    { lead, formula, ending: `, ${consequence}` },
    { lead, formula, ending: '' },
    { lead: briefLead, formula: `= ${rule} ${progressName} + 1 =`, ending: '' },
  ];
}

/** The fullest form of Min's explanation that fits above the log. Undefined if none does. */
export function fitMinSum(minSum: MinSum, panels: LogPanels): SumForm | undefined {
  const { minName, terms, min } = minSum;
  const height = getSumRoom(panels);
  const termsWidth = sum(terms, (one) => measure(`${one.server}: ${formatDone(one)}`) + TERM_ROOM);
  const forms = cross([2, 1] as const, [true, false]).flatMap(([lineCount, isBoxed]) =>
    listWordings(minSum).map((wording) => ({ ...wording, isBoxed, lineCount })),
  );
  return forms.find(({ lead, formula, ending, isBoxed, lineCount }) => {
    const lines = [measure(lead) + termsWidth, measure(`${minName} ${formula} ${min}${ending}`)];
    const width = lineCount === 2 ? Math.max(...lines) : sum(lines) + TERM_ROOM;
    const margins = 2 * (panels.padding + (isBoxed ? BOX.padding : 0));
    return (
      width + margins <= panels.logWidth && (isBoxed ? BOX.height : lineCount * LINE) <= height
    );
  });
}

/** Explains Min in a sentence, for a log with no room above its grid and for screen readers. */
export function toSumNote(minSum: MinSum): LogNote {
  const { server, progressName, minName, terms, rule, min, consequence } = minSum;
  const known = groups(terms, formatDone).map(([done, alike]) => {
    const isOfAll = terms.length > 1 && alike.length === terms.length;
    return `${done} for ${isOfAll ? 'all' : formatList(alike.map((term) => term.server))}`;
  });
  const start = `${server} knows ${progressName} ${known.join(', ')}, so ${minName}`;
  if (consequence === null) return { kind: 'gc', text: `${start} stays ${min}.` };
  return { kind: 'gc', text: `${start} = ${rule} + 1 = ${min}.`, briefText: `${start} = ${min}.` };
}
