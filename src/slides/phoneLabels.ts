import { omitParts } from '../ui/diagrams/timeline/labelRequests';
import type {
  Label,
  TimelineArrow,
  TimelineModel,
  TimelineNote,
} from '../ui/diagrams/timeline/model';

/**
 * A growing timeline keeps room for later slides, so on a phone a long label would have to leave its
 * arrow. It gives up what the picture says elsewhere.
 * @param comparesChoices two stars name their values, and are the point of the slide
 */
export function shortenForPhone(model: TimelineModel, comparesChoices: boolean): TimelineModel {
  const stars = comparesChoices ? model.notes.filter(({ kinds }) => kinds.includes('chosen')) : [];

  function shorten(arrow: TimelineArrow): TimelineArrow {
    const { lines, sent, end, category, reportsVotes } = arrow;
    const endsAtStar = stars.some(({ at }) => at.step === end.step);
    if (endsAtStar) return { ...arrow, lines: lines.slice(0, 1) };
    const request = model.arrows.find((one) => one.end.step === sent.step);
    const followsRequest = arrow.status === 'pending' && request?.focus === 'pointed';
    const omitsBallot = category === 'promise' && (reportsVotes || followsRequest);
    return omitsBallot ? { ...arrow, lines: replaceBallot(lines) } : arrow;
  }

  /** Once a reported vote has arrived, another arrow follows it, and its label needs the prepare's room. */
  function givesWay({ focus, end }: TimelineArrow): boolean {
    const reply = model.arrows.find(
      ({ sent, reportsVotes }) => reportsVotes && sent.step === end.step,
    );
    return focus !== 'pointed' && reply?.focus === 'pointed' && reply.status === 'delivered';
  }

  const rank = (note: TimelineNote): TimelineNote =>
    stars.includes(note) ? { ...note, importance: 'evidence' } : note;
  return {
    ...model,
    arrows: model.arrows.filter((arrow) => !givesWay(arrow)).map(shorten),
    notes: model.notes.map(rank),
    keepsRoomForLastLabel: true,
  };
}

/**
 * A reported value takes the place of a promise's own ballot, so the label reads like the log's cell.
 * Without a value a colon does, or the label would read as "promise nothing".
 */
function replaceBallot(lines: readonly Label[]): readonly Label[] {
  const [name = [], report, ...rest] = omitParts(lines, 'tag');
  if (!report) return [name];
  const [value, ...others] = rest;
  if (value?.[0]?.kind === 'value') return [[...name, ...value], report, ...others];
  return [name.map((part) => ({ ...part, text: `${part.text}:` })), report, ...rest];
}
