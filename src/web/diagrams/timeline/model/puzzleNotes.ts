/*
 * Adds notes to the servers' lanes in a puzzle's timeline, for events that the player needs to know
 * about but that no arrow shows.
 */

import type { Violation } from '#protocols/api/properties/property';
import { VOCABULARIES } from '#protocols/shared/vocabulary';
import { microsToMs } from '#simulator/time';
import type { Label, TimelineNote } from '../types/marks.ts';
import { getValuePart } from './arrows/labelParts.ts';
import { describeDecision } from './arrows/stateChanges.ts';
import type { TimelineSource } from './selection/timelineSource.ts';

/**
 * Adds a puzzle's own labels to the `usual` ones on the servers' lanes, up to the event `lastStep`.
 * The added labels show values that a follower refused, and what a bug has done.
 */
export function addPuzzleNotes(
  source: TimelineSource,
  usual: readonly TimelineNote[],
  lastStep: number,
): readonly TimelineNote[] {
  const added = [...noteRefusedValues(source), ...noteBrokenRules(source)].filter(
    ({ at }) => at.step <= lastStep,
  );
  // An event has one note, and the usual one may mark a crash or a chosen value.
  const isReplaced = ({ at, kinds }: TimelineNote): boolean =>
    kinds.every((kind) => kind === 'status') && added.some((one) => one.at.step === at.step);
  const kept = usual.filter((note) => !isReplaced(note));
  const free = added.filter(({ at }) => kept.every((one) => one.at.step !== at.step));
  // If space is short, these notes have priority over a star, since the log shows the star too.
  const demote = (note: TimelineNote): TimelineNote =>
    free.length > 0 && note.importance === 'evidence' ? { ...note, importance: 'essential' } : note;
  return [...kept.map(demote), ...free].sort((a, b) => a.at.step - b.at.step);
}

function createNote(
  { records }: TimelineSource,
  step: number,
  lines: readonly Label[],
): readonly TimelineNote[] {
  const lane = records.recordAt(step)?.node;
  if (!lane || lines.length === 0) return [];
  const at = { step, time: microsToMs(records.eventAt(step)?.at ?? 0) };
  return [{ lane, at, lines, kinds: ['status'], importance: 'evidence' }];
}

/**
 * Returns a label on a follower's lane for each value that the script gave to that follower, which
 * ignored it. No arrow would show such a value, although the puzzle's goal may name it.
 */
function noteRefusedValues(source: TimelineSource): readonly TimelineNote[] {
  return source.trace.notables.flatMap(({ kind, eventIndex }) => {
    const event = kind === 'droppedRequest' ? source.records.eventAt(eventIndex) : undefined;
    if (event?.type !== 'call' || event.request.type !== 'propose') return [];
    return createNote(source, eventIndex, [
      [{ text: 'given', narrowText: 'ignores' }, getValuePart(event.request.value, source)],
      [{ text: 'not the leader', narrowText: '' }],
    ]);
  });
}

/**
 * Returns a label on the server's lane for each event that broke a protocol rule. If one event
 * broke several rules, the label describes the first.
 */
function noteBrokenRules(source: TimelineSource): readonly TimelineNote[] {
  const broken = source.snapshot.violations.filter(({ kind }) => kind === 'rule');
  return broken
    .filter(({ step }, index) => broken[index - 1]?.step !== step)
    .flatMap((one) => createNote(source, one.step, describeBrokenRule(source, one)));
}

/**
 * Returns the lines of a label that says what a server did wrong, such as "vote lost". Returns none
 * if the messages that the server sent already show it.
 */
function describeBrokenRule(
  { records, vocabulary }: TimelineSource,
  { event, property, step, because }: Violation,
): readonly Label[] {
  if (event.type === 'restart' && property === 'SD-promise-monotone') {
    const hasLostVote = because.vote === null && Boolean(because.voted);
    const loss = hasLostVote ? 'vote lost' : 'promise lost';
    return [
      [{ text: 'restarted:', narrowText: '', tone: 'strong' }],
      [{ text: loss, tone: 'warning' }],
    ];
  }
  const { applied } = VOCABULARIES[vocabulary === 'papers' ? 'papers' : 'dslabs'];
  return (records.recordAt(step)?.explanations ?? [])
    .flatMap((one) => describeDecision(one, applied))
    .slice(0, 1);
}
