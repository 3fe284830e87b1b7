/* What the sandbox's log shows, as functions of the session's state. */

import type { LogSource } from '../../diagrams/log/model/logSource';
import { listSumServers } from '../../diagrams/log/model/minSum';
import { needsWideTimeline } from '../../diagrams/log/model/needsWideTimeline';
import {
  listBandSlots,
  listKeptColumns,
  measureRunningLog,
} from '../../diagrams/log/model/runningLog';
import { inviteFirstRequest, SANDBOX_NOTES } from '../../diagrams/log/model/sandboxNotes';
import type { LogMeasures } from '../../diagrams/log/sizes';
import type { LogGridModel } from '../../diagrams/log/types';
import { NO_EVIDENCE } from '../../narration/facts/evidence';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import { getHighestSlot } from '../../run/snapshot/logCells';
import { getApparentSpeed } from '../../session/playback/pace';
import type { CurrentBranchReader } from '../../session/state/currentBranchReader';
import type { SessionState } from '../../session/state/state';
import { resolveCaption } from '../../session/views/caption';
import { listNamedSlots } from '../../session/views/namedSlots';
import { getEdgePosition } from './edgePosition';
import { type FieldSettings, isEssentialField, listLogFields } from './logFieldChoice';

/** What the page's address and menus have chosen. */
export interface LogSettings extends FieldSettings {
  readonly labels: ProtocolLabels;
}

/** The log of the state's snapshot, without what the user points at or has selected. */
export function getLogSource(
  state: SessionState,
  record: CurrentBranchReader,
  settings: LogSettings,
): LogSource {
  return {
    ...getChosenSource(state, settings),
    ...getMinSubject(state, record),
    isHalted: getApparentSpeed(state) === 0,
  };
}

function getChosenSource(
  state: SessionState,
  settings: LogSettings,
  fields = listLogFields(state, settings),
): LogSource {
  const { labels, toggled, isDetailed } = settings;
  return {
    snapshot: state.snapshot,
    scenario: state.scenario,
    labels,
    fields,
    requestedFields: fields.filter((id) => toggled[id]),
    optionalFields: fields.filter((id) => !isEssentialField(id, settings)),
    showsChosen: state.preferences.observer,
    showsGarbageCollection: true,
    showsRequestIds: fields.includes('duplicates') || undefined,
    explainsMin: isDetailed ? 'always' : 'at rest',
    notes: isDetailed ? DETAILED_NOTES : SANDBOX_NOTES,
  };
}

const DETAILED_NOTES = [...SANDBOX_NOTES, inviteFirstRequest];

export type MinSubject = Pick<LogSource, 'sumServers' | 'isCaptionOnMin' | 'hasOtherFocus'>;

/** Whose Min the log works out: the server under the pointer, or else the caption's or the usual one. */
export function getMinSubject(state: SessionState, record: CurrentBranchReader): MinSubject {
  // At full speed no caption can be read, and the sum would flicker between servers.
  const isRushing = state.playing && state.captionTopic === 'event';
  const evidence = isRushing ? NO_EVIDENCE : resolveCaption(state, record).evidence;
  const pointed = state.hover && 'server' in state.hover ? [state.hover.server] : [];
  return {
    sumServers: [...pointed, ...listSumServers(state, evidence)],
    isCaptionOnMin: evidence.state === 'min',
    hasOtherFocus: needsWideTimeline(state, state.keepsSending),
  };
}

/** The room that the log needs beside the timeline. */
export function getLogMeasures(
  state: SessionState,
  record: CurrentBranchReader,
  settings: LogSettings,
): LogMeasures {
  const fields = listLogFields(state, settings).filter((id) => isEssentialField(id, settings));
  const run = { ...state, ...getEdgePosition(state, record) };
  const measures = measureRunningLog(getChosenSource(run, settings, fields), run);
  if (!settings.isDetailed) return measures;
  // Scripts look for the latest slots' cells, and that timeline has no columns or tallies to lose.
  return { ...measures, compactWidth: measures.minWidth, foldRoom: 0 };
}

/** The slots that the caption and the timeline's bands name, the most important first. */
interface WantedSlots {
  readonly named: readonly number[];
  readonly ofBands: readonly number[];
}

export function getWantedSlots(state: SessionState, record: CurrentBranchReader): WantedSlots {
  // A selected slot is revealed only once, so that Newest can leave it.
  const named = getSelectedSlot(state) === null ? listNamedSlots(state, record) : [];
  return { named, ofBands: listBandSlots(state) };
}

/** The slot of what was selected, perhaps in another view. */
export const getSelectedSlot = ({ selection, getCurrentSlot }: SessionState): number | null =>
  selection && selection.kind !== 'server' ? getCurrentSlot() : null;

/** The columns that a long log does not fold, the most important first. */
export function getKeptColumns(
  model: LogGridModel,
  { snapshot, labels }: Pick<LogSource, 'snapshot' | 'labels'>,
  { named, ofBands }: WantedSlots,
): readonly number[] {
  const toColumn = (slot: number): number => slot - labels.first;
  const newest = model.columnCount - 1;
  // The end of the log comes first if a reconfiguration takes effect there.
  const followsEnd = newest > toColumn(getHighestSlot(snapshot));
  const first = followsEnd ? [newest] : [];
  return listKeptColumns(model, [...first, ...named.map(toColumn)], ofBands.map(toColumn));
}
