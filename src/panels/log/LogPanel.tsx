import { type ReactNode, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import {
  buildLogModel,
  getLogShape,
  withoutIdleBoundary,
} from '../../diagram-models/log/buildLogModel';
import type { FieldReader } from '../../diagram-models/log/logFields';
import type { LogHighlights } from '../../diagram-models/log/logSource';
import { clamp } from '../../lib/geometry';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { Panel, PanelMenu } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useTransitionFrame } from '../../page/hooks/useTransition';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getRequestedAt } from '../../session/explanation/openRound';
import type { RunTrace } from '../../session/indexes/runTrace';
import { countSlotEvents, type SlotEvent } from '../../session/indexes/slotTrace';
import type { PictureName } from '../../session/pictures';
import { getLogCellKey, type Highlight } from '../../session/queries/highlight';
import { getHighestSlot } from '../../session/queries/logCells';
import { getHighestMin, getLogProgress } from '../../session/queries/logMarkers';
import { isSameTarget, type SelectionTarget } from '../../session/queries/selectionTarget';
import { LogGrid, type LogGridActions } from '../../ui/diagrams/log/LogGrid';
import type { LogMeasures } from '../../ui/diagrams/log/layout';
import {
  measureLogBesideHistory,
  measureScrollingLog,
  measureYieldingLog,
} from '../../ui/diagrams/log/layout';
import type { LogGridModel, LogHighlight, LogTarget } from '../../ui/diagrams/log/model';
import type { SharedRows } from '../../ui/diagrams/rowScale';
import { CELL_OFFER_LABELS, findCellOffer, LogMenus } from './LogMenus';
import { ExplainValueButton, explainSlot, LogFieldToggles } from './LogTools';
import {
  getEmptyStoreNotes,
  getUnawaitedHoleNotes,
  getWindowNotes,
  isGarbageCollectionHeldUp,
  withoutGarbageCollectionNotes,
} from './panelNotes';
import { isEssentialField, type LogFieldChoice, useLogFields } from './useLogFields';
import './logPanel.css';

interface LogPanelProps {
  /** Where the timeline has its lanes, if they run into the log. */
  readonly rows?: SharedRows | undefined;
}

/** The sandbox's log: each server's slots, markers and store. */
export function LogPanel({ rows }: LogPanelProps) {
  const choice = useLogFields();
  const tools = (
    <>
      <ExplainValueButton />
      <PanelMenu label="Show">
        <LogFieldToggles />
      </PanelMenu>
    </>
  );
  return (
    <Panel name="Log" tools={tools}>
      <LogMenus>
        <SessionLog {...choice} rows={rows} />
      </LogMenus>
    </Panel>
  );
}

const getFieldOptions = ({ fields, toggled }: Pick<LogFieldChoice, 'fields' | 'toggled'>) => ({
  fields,
  requestedFields: fields.filter((id) => toggled[id]),
  showsGarbageCollection: true,
  showsRequestIds: fields.includes('duplicates'),
});

/** Counts as of the latest request, with that request's own slot, so that the log keeps its width during a round. */
function countKeptSlots(trace: RunTrace, eventIndex: number, firstSlot: number): number {
  const count = countSlotEvents(trace.slotEvents, getRequestedAt(trace, eventIndex));
  const { decidedCount, min } = (trace.slotEvents[count - 1] as SlotEvent).after;
  return decidedCount - (min - firstSlot) + 1;
}

/** The room that the log needs beside the timeline. A step of the run does not render this again. */
export function useLogMeasures(maxUsedColumns: number, picture: PictureName): LogMeasures {
  const choice = useLogFields();
  const labels = useProtocolTerms();
  return useSession(
    useShallow(
      ({ snapshot, scenario, trace, eventIndex, preferences: { observer: showsChosen } }) => {
        const shape = getLogShape({
          snapshot,
          scenario,
          labels,
          showsChosen,
          ...getFieldOptions(choice),
        });
        const essential = shape.fields.filter(({ id }: FieldReader) =>
          isEssentialField(id, choice),
        );
        const usedColumns = getHighestSlot(snapshot) - labels.first + 1;
        // With Details open, even a single slot gets the room to spell out its state.
        const minColumns = choice.isDetailed ? 2 : 1;
        const usual = measureScrollingLog(
          shape,
          essential,
          clamp(usedColumns, minColumns, maxUsedColumns),
        );
        if (picture === 'messages')
          return usedColumns >= maxUsedColumns
            ? measureLogBesideHistory(
                shape,
                usual,
                essential,
                countKeptSlots(trace, eventIndex, labels.first),
              )
            : usual;
        // The forgotten slots share one column.
        const lowestMin = Math.min(
          ...snapshot.world.nodes.map(({ address }) => getLogProgress(snapshot, address).firstKept),
        );
        const columns = usedColumns - Math.max(0, lowestMin - labels.first - 1);
        // A contest for the only slot has nothing to do with Done and Min.
        const isOnlyContest = picture === 'ballots' && usedColumns <= 1;
        const fields = isOnlyContest ? essential.filter(({ id }) => id === 'store') : essential;
        return measureYieldingLog(shape, usual, fields, clamp(columns, 1, maxUsedColumns + 1));
      },
    ),
  );
}

function SessionLog({ fields, toggled, isDetailed, rows }: LogFieldChoice & LogPanelProps) {
  const session = usePageSession();
  // A cell changes as the message that changes it arrives.
  const { snapshot } = useTransitionFrame();
  const scenario = useSession((state) => state.scenario);
  const showsChosen = useSession((state) => state.preferences.observer);
  const labels = useProtocolTerms();
  const highlights = useLogHighlights();
  // Scroll to what was selected in another view.
  const revealColumn = useSession(({ selection, focus }) =>
    selection && selection.kind !== 'server' ? focus - labels.first : null,
  );
  const earlierMin = useSession(({ captionTopic }) => {
    const parts = typeof captionTopic === 'object' ? captionTopic.parts : [];
    const collection = parts.find(({ kind }) => kind === 'min');
    return collection ? getHighestMin(collection.step.before) : Infinity;
  });
  const model = useMemo((): LogGridModel => {
    const whole = buildLogModel({
      snapshot,
      scenario,
      labels,
      highlights,
      showsChosen,
      ...getFieldOptions({ fields, toggled }),
    });
    const hasSeveralSlots = whole.columnCount > 1;
    const explainsMin = isDetailed || (hasSeveralSlots && isGarbageCollectionHeldUp(snapshot));
    const built = explainsMin ? whole : withoutIdleBoundary(withoutGarbageCollectionNotes(whole));
    if (built.columnCount > 0)
      return {
        ...built,
        justForgottenCount: Math.max(0, (built.forgottenCount ?? 0) + labels.first - earlierMin),
        notes: [
          ...getUnawaitedHoleNotes({ snapshot, scenario, labels }),
          ...built.notes,
          ...getWindowNotes({ snapshot, scenario, labels, fields }),
          ...getEmptyStoreNotes(snapshot),
        ],
      };
    const hasClients = snapshot.world.clerks.length > 0;
    const hint = hasClients ? 'Send a Put, Append or Get.' : labels.emptyLogHint;
    const { calls, commands } = snapshot.facts;
    const isAsked = calls.length + commands.length > 0;
    const text = isAsked
      ? 'No server has accepted anything yet.'
      : `Nothing has been proposed yet. ${hint}`;
    // Without Details, the caption alone asks for the first request.
    const isInCaption = hasClients && !isAsked && !isDetailed;
    return { ...built, boundaryLabel: null, notes: isInCaption ? [] : [{ kind: 'info', text }] };
  }, [
    snapshot,
    scenario,
    labels,
    fields,
    toggled,
    highlights,
    showsChosen,
    isDetailed,
    earlierMin,
  ]);
  const focusedSlot = useSession((state) => state.focus);
  const keptColumns = useMemo(() => {
    const newest = model.columnCount - 1;
    const noted = model.notes.flatMap(({ slot }) =>
      slot === undefined ? [] : slot - labels.first,
    );
    // A selected slot is revealed only once, so that Newest can leave it.
    const focus = revealColumn === null ? focusedSlot - labels.first : newest;
    // The end of the log comes first with Details open, or if a reconfiguration takes effect there.
    const followsEnd = isDetailed || newest + labels.first > getHighestSlot(snapshot);
    return [followsEnd ? newest : focus, focus, ...noted];
  }, [model, snapshot, labels, focusedSlot, revealColumn, isDetailed]);
  const actions = useMemo<LogGridActions>(
    () => ({
      onSelect(target) {
        const selected = toSelectionTarget(target);
        if (selected?.kind === 'instance') explainSlot(session, selected.seq);
        else session.select(selected);
      },
      onHover: (target) => session.hover(toSelectionTarget(target)),
      onKeyDown: (target, event) => handleKeyOnTarget(session, toSelectionTarget(target), event),
    }),
    [session],
  );
  const hovered = useSession(({ hover }) => (hover?.kind === 'cell' ? hover : null));
  const renderCellLabel = (server: number, seq: number): ReactNode => {
    const offer =
      hovered?.server === server && hovered.seq === seq && findCellOffer(snapshot, server, seq);
    return (
      offer &&
      !(isDetailed && offer !== 'fill') && (
        <span className="click-label" aria-hidden="true">
          {CELL_OFFER_LABELS[offer]}
        </span>
      )
    );
  };
  return (
    <LogGrid
      model={model}
      density="compact"
      showsTitle={!isDetailed}
      rows={rows}
      renderCellOverlay={renderCellLabel}
      prefersSlots={!isDetailed}
      keptColumns={keptColumns}
      revealColumn={revealColumn}
      actions={actions}
    />
  );
}

function useLogHighlights(): LogHighlights {
  const { hover, selection } = useHighlights();
  const selected = useSession((state) => state.selection);
  const focusedSlot = useSession((state) => state.focus);
  return useMemo(() => {
    const find = (isIn: (highlight: Highlight) => boolean): LogHighlight | undefined =>
      isIn(hover) ? 'hover' : isIn(selection) ? 'selection' : undefined;
    return {
      focusedSlot,
      cell: (server, slot) => find(({ cells }) => cells.has(getLogCellKey(server, slot))),
      column: (slot) => find(({ instances }) => instances.has(slot)),
      row: (server) => find(({ servers }) => servers.has(server)),
      isSelected: (row, slot) => isSameTarget(selected, toSelectionTarget({ row, slot })),
    };
  }, [hover, selection, selected, focusedSlot]);
}

function toSelectionTarget(target: LogTarget | null): SelectionTarget | null {
  const { row: server = null, slot: seq = null } = target ?? {};
  if (server === null) return seq === null ? null : { kind: 'instance', seq };
  return seq === null ? { kind: 'server', server } : { kind: 'cell', server, seq };
}
