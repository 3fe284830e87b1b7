import type { Label, TimelineArrow, TimelineNote } from '../../diagrams/timeline/types/marks.ts';
import { omitParts } from '../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';

/**
 * Shortens a timeline's labels for a phone, by dropping details that the diagram shows elsewhere.
 * This is for timelines that reserve space for later slides, where a long label would not fit
 * beside its arrow.
 * @param stars the notes that mark two conflicting chosen values. They name their values, and are
 *   the point of the slide.
 * @param hasAnswers whether the lesson calls a promise an "answer"
 */
export function shortenForPhone(
  model: ArrowTimeline,
  stars: readonly TimelineNote[],
  hasAnswers: boolean,
): ArrowTimeline {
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

  /**
   * Whether to leave out a prepare's arrow to make space for the label of its reply. This applies
   * to a highlighted reply that reports a vote. The space is needed once that reply has arrived,
   * because another arrow then follows it.
   */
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

/**
 * Shortens the label of a promise that reports a vote, for example from "answer 2.S3, accepted
 * 2.S1, a=x" to "answer a=x, in 2.S1".
 */
function shortenAnswer(lines: readonly Label[]): readonly Label[] {
  const [name = [], vote = [], value = [], ...rest] = omitParts(lines, 'tag');
  return [[...name, ...value], [{ text: 'in' }, ...vote.slice(1)], ...rest];
}

/**
 * Removes the ballot from a message's label. If the label has more lines, a colon replaces the
 * ballot, so that it reads "promise: nothing" and not "promise nothing".
 */
function omitBallot(lines: readonly Label[]): readonly Label[] {
  const [name = [], ...rest] = omitParts(lines, 'tag');
  if (rest.length === 0) return [name];
  return [name.map((part) => ({ ...part, text: `${part.text}:` })), ...rest];
}
