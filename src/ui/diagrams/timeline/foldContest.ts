import { least } from 'd3-array';
import type { TimelineArrow, TimelineModel, TimelineNote } from './model';

/** More names than this would take the room that folding has made. */
const MAX_NAMED_BALLOTS = 3;

/** Replaces some ballots by a line that counts them. */
export function foldBallots(model: TimelineModel, count: number): TimelineModel {
  const folded = model.contest?.foldable.slice(0, count) ?? [];
  const isFolded = ({ ballot }: TimelineArrow | TimelineNote): boolean =>
    folded.includes(ballot ?? '');
  const moments = [
    ...model.notes.filter(isFolded).map(({ at }) => at),
    ...model.arrows.filter(isFolded).map(({ sent }) => sent),
  ];
  const at = least(
    moments.filter(({ step }) => step >= model.firstStep),
    ({ step }) => step,
  );
  if (!at) return model;
  const counted = `${count} more ${count === 1 ? 'ballot' : 'ballots'}`;
  const label = count > MAX_NAMED_BALLOTS ? counted : `${counted}: ${folded.join(', ')}`;
  return {
    ...model,
    arrows: model.arrows.filter((arrow) => !isFolded(arrow)),
    notes: model.notes.filter((note) => !isFolded(note)),
    markers: [...model.markers, { kind: 'fold', at, label, importance: 'evidence' }],
  };
}

/**
 * A phone may lack the room even for the ballots that must stay. A vote implies the promise of its
 * ballot, so such promises go next, with their messages and those that left no mark. A promise whose
 * report gave a phase 2 its value stays.
 */
export function foldPromises(model: TimelineModel): TimelineModel {
  const { notes, arrows } = model;
  const votes = notes.filter(({ mark }) => mark?.state === 'accepted');
  const pointed = arrows.filter(({ focus }) => focus === 'pointed');
  const isImplied = ({ mark, lane, ballot, at }: TimelineNote): boolean =>
    mark?.state === 'promised' &&
    votes.some((vote) => vote.lane === lane && vote.ballot === ballot) &&
    !pointed.some(({ sent }) => sent.step === at.step);
  const implied = notes.filter(isImplied);
  const isOfImplied = ({ category, from, to, sent, end }: TimelineArrow): boolean =>
    implied.some(
      ({ lane, at }) =>
        (category === 'prepare' && to === lane && end.step === at.step) ||
        (category === 'promise' && from === lane && sent.step === at.step),
    );
  const hasEffect = ({ focus, end }: TimelineArrow): boolean =>
    focus !== 'past' || notes.some(({ mark, at }) => mark && at.step === end.step);
  return {
    ...model,
    notes: notes.filter((note) => !implied.includes(note) && !note.namesOtherSlot),
    arrows: arrows.filter((arrow) => hasEffect(arrow) && !isOfImplied(arrow)),
  };
}
