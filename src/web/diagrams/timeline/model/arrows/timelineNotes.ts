import { group } from 'd3-array';
import type { BranchRecords } from '#engine/history/branchRecords';
import type { NotableEvent } from '#engine/history/runTrace';
import { hasLostDisk, type StatusEvent } from '#engine/history/slotTrace';
import { isClerk } from '#protocols/api/clerkCalls';
import { formatBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type {
  Importance,
  Label,
  NoteKind,
  TimelineArrow,
  TimelineNote,
} from '../../types/marks.ts';
import { getText } from '../../types/marks.ts';
import { createLabel, type LabelContext } from './labelParts.ts';
import { describeStateChanges, type NoteLine } from './stateChanges.ts';

export interface NoteSource {
  readonly records: BranchRecords;
  /** The indices of the events whose state changes are labelled in the timeline. */
  readonly steps: readonly number[];
  readonly arrows: readonly TimelineArrow[];
  readonly notables: readonly NotableEvent[];
  /** If this is not null, only the state changes in this slot are labelled. */
  readonly slot: number | null;
  readonly focusStep: number;
}

/**
 * The maximum number of events whose state changes are labelled in the timeline. It is limited
 * because describing an event may require replaying it.
 */
export const MAX_DESCRIBED_STEPS = 200;

const IMPORTANCE: Readonly<Record<NoteKind, Importance>> = {
  crash: 'essential',
  status: 'essential',
  decision: 'essential',
  chosen: 'normal',
  proposal: 'normal',
  progress: 'minor',
  slot: 'minor',
};

/**
 * Returns the labels on the servers' lanes that say what happened at each server. Before
 * `focusStep`, only faults, repairs, new leaders and chosen values are labelled.
 */
export function getNotes(
  { records, steps, arrows, notables, slot, focusStep }: NoteSource,
  context: LabelContext,
): TimelineNote[] {
  const notes = new Map<string, TimelineNote>();
  const explicitLabels = new Map<Label, NoteLine>();
  const { noteKinds, explainsChoices } = context.style;
  function getImportance({ kind, isEvidence }: NoteLine, isPast: boolean): Importance {
    if (!explainsChoices) return IMPORTANCE[kind];
    if (isEvidence && !isPast) return 'evidence';
    return kind === 'decision' ? 'normal' : IMPORTANCE[kind];
  }
  const written = new Set<string>();
  function isRepeated({ kind, label }: NoteLine): boolean {
    if (!explainsChoices || (kind !== 'decision' && kind !== 'proposal')) return false;
    return written.size === written.add(getText([label])).size;
  }
  function add(lane: Address, step: number, all: readonly NoteLine[]): void {
    const isPast = step < focusStep;
    const shown = all.filter(
      (line) => noteKinds.includes(line.kind) && (!isPast || line.past) && !isRepeated(line),
    );
    if (shown.length === 0) return;
    for (const line of shown) if (line.explicit) explicitLabels.set(line.label, line);
    const key = `${lane} ${step}`;
    const earlier = notes.get(key);
    const lines = shown.map(({ label, past }) => (isPast && past) || label);
    const ranks = [earlier?.importance, ...shown.map((line) => getImportance(line, isPast))];
    const importance = (['evidence', 'essential', 'normal'] as const).find((one) =>
      ranks.includes(one),
    );
    notes.set(key, {
      lane,
      at: context.getMoment(step),
      lines: [...(earlier?.lines ?? []), ...lines],
      kinds: [...(earlier?.kinds ?? []), ...shown.map(({ kind }) => kind)],
      importance: importance ?? 'minor',
    });
  }
  for (const notable of notables.slice(-MAX_DESCRIBED_STEPS)) {
    const lines = describeNotable({ ...notable, hasLostDisk: isEmptyRestart(notable, records) });
    add(notable.server, notable.eventIndex, lines);
  }
  const sentByStep = group(arrows, ({ sent }) => sent.step);
  const endedByStep = new Map(arrows.map((arrow) => [arrow.end.step, arrow]));
  for (const step of steps) {
    const before = records.snapshotAt(step - 1);
    const after = records.snapshotAt(step);
    const [event, outcome] = [records.eventAt(step), records.recordAt(step)];
    const server = outcome?.node ?? null;
    if (!before || !after || !event || !outcome || server === null || isClerk(server)) continue;
    if (event.type === 'restart' || event.type === 'crash') continue;
    const sent = sentByStep.get(step)?.map(({ category }) => category) ?? [];
    const received = endedByStep.get(step);
    const serverStep = { server, event, outcome, before, after, sent, received };
    add(server, step, describeStateChanges(serverStep, context, slot));
  }
  const brief = [...notes.values()].sort((a, b) => a.at.step - b.at.step);
  if (explicitLabels.size === 0) return brief;
  const reword = (form: 'explicit' | 'placed'): TimelineNote[] =>
    brief.map((note) => ({
      ...note,
      lines: note.lines.map((line) => explicitLabels.get(line)?.[form] ?? line),
    }));
  const explicit = reword('explicit');
  const strong = arrows.filter(({ focus }) => focus !== 'past');
  if (countParts([...strong, ...explicit], 'value') > 1) return explicit;
  return countParts(strong, 'slot') > 1 ? reword('placed') : brief;
}

const countParts = (
  items: readonly (TimelineArrow | TimelineNote)[],
  wanted: 'value' | 'slot',
): number =>
  new Set(
    items
      .flatMap(({ lines }) => lines.flat())
      .flatMap(({ kind, text }) => (kind === wanted ? text : [])),
  ).size;

function isEmptyRestart({ kind, eventIndex }: NotableEvent, records: BranchRecords): boolean {
  if (kind !== 'restart') return false;
  const event = records.eventAt(eventIndex);
  const before = records.snapshotAt(eventIndex - 1);
  return event !== undefined && before !== undefined && hasLostDisk({ event, before });
}

/**
 * Returns the text to write on a server's lane for an event that no change of slot state reveals,
 * such as a crash, a new leader or a retry.
 */
export function describeNotable({
  kind,
  ballot,
  hasLostDisk: isEmpty,
}: Pick<NotableEvent, 'kind' | 'ballot'> & Pick<StatusEvent, 'hasLostDisk'>): readonly NoteLine[] {
  const status = (label: Label): NoteLine => ({ kind: 'status', label, past: label });
  const action = (label: Label): NoteLine => ({ ...status(label), isEvidence: true });
  const lines: Partial<Record<NotableEvent['kind'], NoteLine>> = {
    crash: { ...action(createLabel(['crashed'], 'fault')), kind: 'crash' },
    restart: action(
      isEmpty ? createLabel(['disk lost'], 'fault') : createLabel(['restarted'], 'strong'),
    ),
    pause: action(createLabel(['suspended'], 'fault')),
    resume: action(createLabel(['resumed'], 'strong')),
    lead: status(createLabel(['leader', formatBallot(ballot ?? null)], 'strong')),
    stepDown: { kind: 'decision', label: createLabel(['preempted'], 'fault') },
    missedHeartbeat: { kind: 'decision', label: createLabel(['no heartbeat'], 'fault') },
    droppedRequest: { kind: 'decision', label: createLabel(['not the leader: drops it']) },
    retry: { kind: 'proposal', label: createLabel(['tries again']) },
    poll: { kind: 'progress', label: createLabel(['polls Status']) },
  };
  return lines[kind] ? [lines[kind]] : [];
}
