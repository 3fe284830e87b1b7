import { type ReactNode, useContext, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { buildLogModel } from '../../diagrams/log/model/buildLogModel';
import type { LogHighlights, LogSource } from '../../diagrams/log/model/logSource';
import {
  listBandSlots,
  listKeptColumns,
  measureRunningLog,
} from '../../diagrams/log/model/runningLog';
import { inviteFirstRequest, SANDBOX_NOTES } from '../../diagrams/log/model/sandboxNotes';
import type { LogMeasures } from '../../diagrams/log/sizes';
import type { LogHighlight, LogTarget } from '../../diagrams/log/types';
import { LogGrid, type LogGridActions } from '../../diagrams/log/view/LogGrid';
import { getPace } from '../../diagrams/pace';
import type { SharedRows } from '../../diagrams/rowScale';
import { getLogCellKey, type Highlight } from '../../narration/facts/highlight';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { BarePanelsContext, Panel, PanelMenu } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { useHasDetails, usePageSession, useSession } from '../../page/hooks/useSession';
import { useTransitionFrame } from '../../page/hooks/useTransition';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getHighestSlot } from '../../run/snapshot/logCells';
import { isSameTarget, type SelectionTarget } from '../../run/snapshot/selectionTarget';
import { getApparentSpeed } from '../../session/playback/pace';
import { listNamedSlots } from '../../session/views/namedSlots';
import { getEdgePosition } from './edgePosition';
import { LogMenus } from './LogMenus';
import { ExplainValueButton, explainSlot, LogFieldToggles } from './LogTools';
import { findLogOffer, LOG_OFFER_LABELS } from './logOffers';
import { isEssentialField, type LogFieldChoice, useLogFields } from './useLogFields';
import { useMinSubject } from './useMinSubject';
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

type ChosenOptions = Omit<LogSource, 'snapshot' | 'scenario' | 'labels' | 'showsChosen'>;

const getOptions = ({
  fields,
  toggled,
  isDetailed,
}: Omit<LogFieldChoice, 'toggle'>): ChosenOptions => ({
  fields,
  requestedFields: fields.filter((id) => toggled[id]),
  optionalFields: fields.filter((id) => !isEssentialField(id, { toggled, isDetailed })),
  showsGarbageCollection: true,
  showsRequestIds: fields.includes('duplicates') || undefined,
  explainsMin: isDetailed ? 'always' : 'at rest',
  notes: isDetailed ? [...SANDBOX_NOTES, inviteFirstRequest] : SANDBOX_NOTES,
});

/** The room that the log needs beside the timeline. A step of the run does not render this again. */
export function useLogMeasures(): LogMeasures {
  const choice = useLogFields();
  const labels = useProtocolTerms();
  const fields = choice.fields.filter((id) => isEssentialField(id, choice));
  const { record } = usePageSession();
  return useSession(
    useShallow((state) => {
      const run = { ...state, ...getEdgePosition(state, record) };
      const { snapshot, scenario, preferences } = run;
      const options = getOptions({ ...choice, fields });
      const measures = measureRunningLog(
        { snapshot, scenario, labels, showsChosen: preferences.observer, ...options },
        run,
      );
      if (!choice.isDetailed) return measures;
      // Scripts look for the latest slots' cells, and that timeline has no columns or tallies to lose.
      return { ...measures, compactWidth: measures.minWidth, foldRoom: 0 };
    }),
  );
}

function SessionLog({ fields, toggled, isDetailed, rows }: LogFieldChoice & LogPanelProps) {
  const session = usePageSession();
  // A cell changes as the message that changes it arrives.
  const { snapshot, phase } = useTransitionFrame();
  const speed = useSession(getApparentSpeed);
  const isHalted = speed === 0;
  const scenario = useSession((state) => state.scenario);
  const showsChosen = useSession((state) => state.preferences.observer);
  const labels = useProtocolTerms();
  const highlights = useLogHighlights();
  // Scroll to what was selected in another view.
  const revealColumn = useSession(({ selection, getCurrentSlot }) =>
    selection && selection.kind !== 'server' ? getCurrentSlot() - labels.first : null,
  );
  // A log that was scrolled to find a slot follows the run again once that slot is opened.
  const openedColumn = useSession(({ lookBack: { round } }) => round && round.slot - labels.first);
  const minSubject = useMinSubject();
  const isBare = useContext(BarePanelsContext);
  const model = useMemo(
    () =>
      buildLogModel({
        snapshot,
        scenario,
        labels,
        highlights,
        showsChosen,
        isHalted,
        ...minSubject,
        ...getOptions({ fields, toggled, isDetailed }),
      }),
    [
      snapshot,
      scenario,
      labels,
      fields,
      toggled,
      highlights,
      showsChosen,
      isDetailed,
      isHalted,
      minSubject,
    ],
  );
  const namedSlots = useSession(useShallow((state) => listNamedSlots(state, session.record)));
  const bandSlots = useSession(useShallow(listBandSlots));
  const keptColumns = useMemo(() => {
    const newest = model.columnCount - 1;
    // A selected slot is revealed only once, so that Newest can leave it.
    const named = revealColumn === null ? namedSlots.map((slot) => slot - labels.first) : [];
    // The end of the log comes first if a reconfiguration takes effect there.
    const followsEnd = newest + labels.first > getHighestSlot(snapshot);
    return listKeptColumns(
      model,
      followsEnd ? [newest, ...named] : named,
      bandSlots.map((slot) => slot - labels.first),
    );
  }, [model, snapshot, labels, namedSlots, bandSlots, revealColumn]);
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
  const hasDetails = useHasDetails();
  const hovered = useSession(({ hover }) => (hover && 'seq' in hover ? hover : null));
  function renderClickLabel(row: number | null, slot: number): ReactNode {
    if (!isSameTarget(hovered, toSelectionTarget({ row, slot }))) return null;
    const offer = findLogOffer(session.store.getState(), row, slot, hasDetails);
    const isAlreadyThere = offer === 'visit' && slot - labels.first === openedColumn;
    return (
      offer &&
      !isAlreadyThere && (
        <span className="click-label" data-offer={offer} aria-hidden="true">
          {LOG_OFFER_LABELS[offer]}
        </span>
      )
    );
  }
  return (
    <LogGrid
      model={model}
      density="compact"
      wantsPanels={isBare}
      rows={rows}
      renderCellOverlay={renderClickLabel}
      renderNumberOverlay={(slot) => renderClickLabel(null, slot)}
      pace={getPace(speed, phase !== null)}
      folds
      keptColumns={keptColumns}
      focusColumn={openedColumn}
      revealColumn={revealColumn}
      actions={actions}
    />
  );
}

function useLogHighlights(): LogHighlights {
  const { hover, selection } = useHighlights();
  const selected = useSession((state) => state.selection);
  const currentSlot = useSession((state) => state.getCurrentSlot());
  return useMemo(() => {
    const find = (isIn: (highlight: Highlight) => boolean): LogHighlight | undefined =>
      isIn(hover) ? 'hover' : isIn(selection) ? 'selection' : undefined;
    return {
      currentSlot,
      cell: (server, slot) => find(({ cells }) => cells.has(getLogCellKey(server, slot))),
      column: (slot) => find(({ instances }) => instances.has(slot)),
      row: (server) => find(({ servers }) => servers.has(server)),
      isSelected: (row, slot) => isSameTarget(selected, toSelectionTarget({ row, slot })),
    };
  }, [hover, selection, selected, currentSlot]);
}

function toSelectionTarget(target: LogTarget | null): SelectionTarget | null {
  const { row: server = null, slot: seq = null } = target ?? {};
  if (server === null) return seq === null ? null : { kind: 'instance', seq };
  return seq === null ? { kind: 'server', server } : { kind: 'cell', server, seq };
}
