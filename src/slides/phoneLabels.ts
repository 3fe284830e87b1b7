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
    return omitsBallot ? { ...arrow, lines: raiseValue(omitParts(lines, 'tag')) } : arrow;
  }

  const rank = (note: TimelineNote): TimelineNote =>
    stars.includes(note) ? { ...note, importance: 'evidence' } : note;
  return {
    ...model,
    arrows: model.arrows.map(shorten),
    notes: model.notes.map(rank),
    keepsRoomForLastLabel: true,
  };
}

/** A reported vote reads like the log's cell, with its value above its ballot, so that it does not reach the next arrow. */
function raiseValue(lines: readonly Label[]): readonly Label[] {
  const [name = [], ballot = [], value, ...rest] = lines;
  return value ? [[...name, ...value], ballot, ...rest] : lines;
}
