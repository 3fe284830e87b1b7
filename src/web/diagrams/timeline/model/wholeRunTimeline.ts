import type { TracedMessage } from '#engine/history/runTrace';
import type { Scenario } from '#engine/scenario/format/index';
import { isPuzzle } from '#engine/scenario/runKinds';
import { getMessageCategory } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import type { MessageCategory } from '#protocols/shared/viewModels';
import type { TimelineArrow } from '../types/marks.ts';
import type { ArrowTimeline } from '../types/timelineModel.ts';
import { buildTimelineModel, type TimelineOptions } from './arrows/buildTimelineModel.ts';
import { keepGoalValues } from './goalValues.ts';
import { addPuzzleNotes } from './puzzleNotes.ts';
import { listBugMessages, listPuzzleMessages } from './selection/puzzleMessages.ts';
import type { TimelineSource } from './selection/timelineSource.ts';
import type { Emphasis } from './selection/visibleEvents.ts';

/**
 * Whether the scenario's timeline shows the whole run at once, instead of being divided into
 * rounds. This applies to a puzzle that has no clients or that sets `growingTimeline`. Its player
 * has to click messages of two rival rounds. The usual view would squeeze the first round, and draw
 * the losing round's messages pale and without labels.
 */
export const isDrawnWhole = (scenario: Scenario): boolean =>
  isPuzzle(scenario) &&
  (scenario.cluster.clerks === 0 || scenario.playback?.growingTimeline === true);

/**
 * The kinds of reply that matter only if they complete a majority, or make their receiver send
 * something else.
 */
const COUNTED_REPLIES: readonly MessageCategory[] = [
  'promise',
  'accepted',
  'ack',
  'heartbeat-reply',
  'pre-vote-reply',
];

/**
 * Builds the timeline of a puzzle's whole run, without dividing it into rounds. Replies that came
 * too late to matter are pale, as is everything after a safety violation. A message that reveals
 * the puzzle's bug keeps its label.
 */
export function buildWholeRunTimeline(
  source: TimelineSource,
  options: Pick<TimelineOptions, 'filter' | 'lastStep' | 'pinned' | 'style' | 'showsWait'>,
): ArrowTimeline {
  const { messages } = source.futureTrace ?? source.trace;
  const sendingEvents = new Set(messages.map(({ sentEventIndex }) => sentEventIndex));
  const bugMessages = listBugMessages(source);
  const harmedAt =
    source.snapshot.violations.find(({ kind }) => kind === 'outcome')?.step ?? Infinity;

  function getEmphasis(traced: TracedMessage): Emphasis {
    const { id, message } = traced;
    if (bugMessages.includes(id)) return 'pointed';
    const { fate, endEventIndex } = messages[id - 1] ?? traced;
    if (traced.sentEventIndex > harmedAt && fate !== 'dropped') return 'pale';
    const isReply = COUNTED_REPLIES.includes(getMessageCategory(message));
    if (!isReply || fate !== 'received') return 'strong';
    const completesMajority = endEventIndex !== null && sendingEvents.has(endEventIndex);
    if (!completesMajority) return 'pale';
    // A vote that a majority reports decides what the proposer may ask for.
    return describeMessage(message).reports.length > 0 ? 'pointed' : 'strong';
  }

  const wholeRun = { ...options, firstStep: 1, messageCount: messages.length + 1 };
  const model = buildTimelineModel(source, {
    ...wholeRun,
    pinned: listPuzzleMessages(source, wholeRun),
    focusStep: 0,
    keptStep: 1,
    getEmphasis,
    showsNote: ({ at, kinds }) => at.step <= harmedAt || !kinds.includes('proposal'),
    style: {
      ...options.style,
      chosenSlots: 'all',
      noteKinds: ['chosen', 'proposal', 'crash', 'status'],
    },
  });
  // The puzzle already states its bug, so only the resulting safety violation is marked.
  const harm = model.markers.filter(({ kind }) => kind !== 'rule');
  const arrows = model.arrows
    .map(shortenReport)
    .map((arrow) => (bugMessages.includes(arrow.id) ? { ...arrow, isCited: true } : arrow));
  const notes = addPuzzleNotes(source, model.notes, options.lastStep);
  const currentStep = Math.max(model.currentStep, notes.at(-1)?.at.step ?? 0);
  return keepGoalValues({ ...model, arrows, notes, markers: harm, currentStep }, source);
}

/**
 * Shortens the label of a promise that reports a vote to "promise has a=x". With both ballots, the
 * label would have three lines and hide the arrows that follow.
 */
function shortenReport(arrow: TimelineArrow): TimelineArrow {
  const value = arrow.lines.flat().find(({ kind }) => kind === 'value');
  const name = arrow.lines[0]?.[0];
  if (arrow.category !== 'promise' || !name || !value) return arrow;
  return { ...arrow, lines: [[name], [{ text: 'has', kind: 'term' }, value]] };
}
