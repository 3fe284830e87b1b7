import type { Label, TimelineArrow, TimelineNote } from '../../diagrams/timeline/types/marks.ts';
import { omitParts } from '../../diagrams/timeline/types/marks.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';

/**
 * A growing timeline keeps room for later slides, so on a phone a long label would have to leave its
 * arrow. It gives up what the picture says elsewhere.
 * @param stars those of rival choices, which name their values and are the point of the slide
 * @param hasAnswers the run calls a promise an answer
 */
export function shortenForPhone(
  model: TimelineModel,
  stars: readonly TimelineNote[],
  hasAnswers: boolean,
): TimelineModel {
  function shorten(arrow: TimelineArrow): TimelineArrow {
    const { lines, sent, end, category, reportsVotes } = arrow;
    const endsAtStar = stars.some(({ at }) => at.step === end.step);
    if (endsAtStar) return { ...arrow, lines: lines.slice(0, 1) };
    if (hasAnswers && reportsVotes) return { ...arrow, lines: shortenAnswer(lines) };
    const request = model.arrows.find((one) => one.end.step === sent.step);
    const followsRequest = arrow.status === 'pending' && request?.focus === 'pointed';
    const omitsBallot = category === 'promise' && (reportsVotes || followsRequest);
    return omitsBallot ? { ...arrow, lines: omitBallot(lines) } : arrow;
  }

  /** Once an answer with a vote has arrived, another arrow follows it, and its label needs the prepare's room. */
  function givesWay({ focus, end }: TimelineArrow): boolean {
    const reply = model.arrows.find(
      ({ sent, reportsVotes }) => reportsVotes && sent.step === end.step,
    );
    const needsRoom = hasAnswers && reply?.focus === 'pointed' && reply.status === 'delivered';
    return needsRoom && focus !== 'pointed';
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

/** Turns "answer 2.S3, accepted 2.S1, a=x" into "answer a=x, in 2.S1". */
function shortenAnswer(lines: readonly Label[]): readonly Label[] {
  const [name = [], vote = [], value = [], ...rest] = omitParts(lines, 'tag');
  return [[...name, ...value], [{ text: 'in' }, ...vote.slice(1)], ...rest];
}

/** A colon takes the ballot's place, or the label would read as "promise nothing". */
function omitBallot(lines: readonly Label[]): readonly Label[] {
  const [name = [], ...rest] = omitParts(lines, 'tag');
  if (rest.length === 0) return [name];
  return [name.map((part) => ({ ...part, text: `${part.text}:` })), ...rest];
}
