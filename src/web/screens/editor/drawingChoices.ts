import type { DraftStop } from '#engine/history/lessonDraft';
import type { DrawName, HiddenItem, MessagePattern } from '#engine/scenario/format/index';
import {
  type EditedLesson,
  getStopKeys,
  resolveDraftOptions,
  withStopKeys,
} from '#engine/session/drafts/draftDrawing';
import {
  getNamedParts,
  type LogPart,
  type SlideOptions,
} from '#engine/session/lesson/slideOptions';
import { isJsonEqual } from '#lib/json';

/**
 * A display option that a lesson's author can switch on and off for a slide, with the `draw` and
 * `hide` entries in the lesson file that control it.
 */
export interface DrawingChoice {
  readonly label: string;
  readonly draw?: DrawName;
  readonly hide?: HiddenItem;
  isOn(options: SlideOptions): boolean;
}

export const ACTION_CHOICES: readonly DrawingChoice[] = [
  { label: 'Earlier steps', hide: 'past', isOn: (it) => it.showsPast },
  { label: 'Dropped messages', hide: 'dropped', isOn: (it) => it.showsDropped },
  { label: 'Heartbeats and resends', draw: 'heartbeats', isOn: (it) => it.showsHeartbeats },
  { label: 'Timers that ran out', hide: 'timers', isOn: (it) => it.timers !== 'none' },
  { label: 'Earlier and running timers', draw: 'timers', isOn: (it) => it.timers === 'all' },
];

export const LABEL_CHOICES: readonly DrawingChoice[] = [
  { label: 'Slot or instance', draw: 'slots', isOn: (it) => it.namesSlots },
  { label: 'Ballots as columns', draw: 'marks', isOn: (it) => it.picture === 'ballots' },
  {
    label: 'The whole run as columns',
    draw: 'instances',
    isOn: (it) => it.picture === 'instances',
  },
  { label: 'Phase headings and tallies', draw: 'phases', isOn: (it) => it.showsPhases },
  { label: 'Piggybacked progress', draw: 'piggyback', isOn: (it) => it.showsPiggyback },
  { label: 'Request ids, on all slides', draw: 'ids', isOn: (it) => it.showsRequestIds },
];

export const MARK_CHOICES: readonly DrawingChoice[] = [
  { label: '★ on values', draw: 'chosen', hide: 'chosen', isOn: (it) => it.chosenSlots === 'all' },
  { label: 'Notes on the lanes', hide: 'notes', isOn: (it) => it.showsNotes },
  { label: 'Violations', hide: 'violation', isOn: (it) => it.showsViolation },
];

export const VOTES_CHOICES: readonly DrawingChoice[] = [
  { label: 'Reported votes', hide: 'reports', isOn: (it) => it.showsReports },
];

export const ACCEPTORS_CHOICE: DrawingChoice = {
  label: 'Acceptors of each slot',
  hide: 'acceptors',
  isOn: (it) => it.showsAcceptors,
};

export const BUG_CHOICE: DrawingChoice = {
  label: 'Name of the bug',
  draw: 'bug',
  hide: 'bug',
  isOn: (it) => it.showsBug,
};

export const createPartChoice = (part: LogPart, label: string): DrawingChoice => ({
  label,
  draw: part,
  isOn: (it) => it.introducedParts.includes(part),
});

function describePattern({ kind, ballot, from, to, seq }: MessagePattern): string {
  const words = [kind ?? 'messages', ballot, from && `from ${from}`, to && `to ${to}`];
  return [...words, seq !== undefined && `in ${seq}`].filter(Boolean).join(' ');
}

export const createMessageChoice = (pattern: MessagePattern): DrawingChoice => ({
  label: describePattern(pattern),
  hide: pattern,
  isOn: (it) => !it.hiddenMessages.some((one) => isJsonEqual(one, pattern)),
});

export const createLabelChoice = (pattern: MessagePattern): DrawingChoice => ({
  label: `labels of ${describePattern(pattern)}`,
  hide: { labels: pattern },
  isOn: (it) => !it.paleMessages.some((one) => isJsonEqual(one, pattern)),
});

/**
 * Toggles a display option on the slide or question at `index`, with the smallest edit that works.
 * It tries removing an entry from `draw` or `hide`, then adding one, and then removing the `draw`
 * entry from every slide and question. Each edit is checked with `resolveDraftOptions`, so that the
 * display rules are not repeated here.
 * @returns all slides and questions after the edit, or null if no edit works, as for a log field
 *   that a slide highlights
 */
export function toggleChoice(
  lesson: EditedLesson,
  index: number,
  choice: DrawingChoice,
): readonly DraftStop[] | null {
  const before = resolveDraftOptions(lesson, index);
  const isPart = getNamedParts([{ draw: choice.draw ? [choice.draw] : [] }]).length > 0;
  const stops = isPart ? withPartsNamed(lesson.stops, before.logParts) : lesson.stops;
  const stop = stops[index];
  if (!stop) return null;
  const isOther = (one: unknown) =>
    !isJsonEqual(one, choice.draw) && !isJsonEqual(one, choice.hide);
  const keys = getStopKeys(stops, stop);
  const [draw, hide] = [keys.draw.filter(isOther), keys.hide.filter(isOther)];
  const edits = [
    { draw, hide },
    { draw: choice.draw ? [...draw, choice.draw] : draw, hide },
    { draw, hide: choice.hide ? [...hide, choice.hide] : hide },
  ].map((changes) => stops.with(index, withStopKeys(stops, stop, changes)));
  const everywhere = stops.map((one) =>
    one.draw?.every(isOther) === false
      ? withStopKeys([], one, { draw: one.draw.filter(isOther) })
      : one,
  );
  const works = (stops: readonly DraftStop[]) =>
    choice.isOn(resolveDraftOptions({ ...lesson, stops }, index)) !== choice.isOn(before);
  return [...edits, everywhere].find(works) ?? null;
}

/**
 * Adds the default log fields to the first slide's `draw` list, unless the lesson already names log
 * fields. Naming any field replaces the defaults, so they would otherwise disappear when the author
 * adds one.
 */
function withPartsNamed(
  stops: readonly DraftStop[],
  defaults: readonly LogPart[],
): readonly DraftStop[] {
  const [first] = stops;
  if (!first || getNamedParts(stops).length > 0) return stops;
  return stops.with(0, { ...first, draw: [...(first.draw ?? []), ...defaults] });
}
