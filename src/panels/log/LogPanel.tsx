import { type ReactNode, useMemo } from 'react';
import { flushSync } from 'react-dom';
import { useShallow } from 'zustand/react/shallow';
import { getPresenter } from '../../cluster/presenters';
import { buildLogModel, getLogShape } from '../../diagram-models/log/buildLogModel';
import type { FieldReader } from '../../diagram-models/log/logFields';
import type { LogFieldId, LogHighlights } from '../../diagram-models/log/logSource';
import { clamp } from '../../lib/geometry';
import { SELECT_COMMAND } from '../../page/commands/clusterCommands';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { Panel, PanelMenu } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useTransitionFrame } from '../../page/hooks/useTransition';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { PageSession } from '../../page/pageSession';
import { getLogCellKey, type Highlight } from '../../session/queries/highlight';
import { getHighestSlot } from '../../session/queries/logCells';
import { isSameTarget, type SelectionTarget } from '../../session/queries/selectionTarget';
import { LogGrid, type LogGridActions } from '../../ui/diagrams/log/LogGrid';
import type { LogMeasures } from '../../ui/diagrams/log/layout';
import { measureScrollingLog } from '../../ui/diagrams/log/layout';
import type { LogHighlight, LogTarget } from '../../ui/diagrams/log/model';
import type { SharedRows } from '../../ui/diagrams/rowScale';
import { restoreFocus } from '../../ui/focusTracking';
import { MenuItem } from '../../ui/Menu';
import { CELL_OFFER_LABELS, findCellOffer, LogMenus } from './LogMenus';
import { getEmptyStoreNotes, getUnawaitedHoleNotes, getWindowNotes } from './panelNotes';
import { isEssentialField, type LogFieldChoice, useLogFields } from './useLogFields';
import './logPanel.css';

interface LogPanelProps {
  /** Where the timeline has its lanes, if they run into the log. */
  readonly rows?: SharedRows | undefined;
}

/** The sandbox's log: each server's slots, markers and store. */
export function LogPanel({ rows }: LogPanelProps) {
  const session = usePageSession();
  const choice = useLogFields();
  const tools = (
    <>
      <button
        type="button"
        className="button button-link log-why"
        onClick={() =>
          explainSlot(session, { kind: 'instance', seq: session.store.getState().focus })
        }
      >
        Why this value?
      </button>
      <PanelMenu label="Show">
        <FieldToggles {...choice} />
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

function FieldToggles({ fields, toggle }: LogFieldChoice): ReactNode {
  const { leader, log } = getPresenter(useSession(({ snapshot }) => snapshot.protocol));
  const hasClients = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const labels = useProtocolTerms();
  const max = log.getMarkers(labels).find(({ of }) => of === 'lastHeard');
  const renderToggle = (id: LogFieldId, label: string) => (
    <MenuItem label={label} checked={fields.includes(id)} onSelect={() => toggle(id)} />
  );
  return (
    <>
      {renderToggle('heard', 'What each server has heard')}
      {hasClients && renderToggle('duplicates', 'Each client’s last reply (duplicate table)')}
      {max && renderToggle('max', `Each server’s highest ${labels.position} (${max.label})`)}
      {leader &&
        renderToggle('promise', `The ballot ${labels.promised} for all ${labels.position}s`)}
      {log.getQueuedValues && renderToggle('window', 'Each replica’s window')}
    </>
  );
}

const getFieldOptions = ({ fields, toggled }: Pick<LogFieldChoice, 'fields' | 'toggled'>) => ({
  fields,
  requestedFields: fields.filter((id) => toggled[id]),
  showsGarbageCollection: true,
  showsRequestIds: fields.includes('duplicates'),
});

/** The room that the log needs beside the timeline. A step of the run does not render this again. */
export function useLogMeasures(maxUsedColumns: number): LogMeasures {
  const choice = useLogFields();
  const labels = useProtocolTerms();
  return useSession(
    useShallow(({ snapshot, scenario, preferences: { observer: showsChosen } }) => {
      const shape = getLogShape({
        snapshot,
        scenario,
        labels,
        showsChosen,
        ...getFieldOptions(choice),
      });
      const essential = shape.fields.filter(({ id }: FieldReader) => isEssentialField(id, choice));
      const usedColumns = getHighestSlot(snapshot) - labels.first + 1;
      // With Details open, even a single slot gets the room to spell out its state.
      const minColumns = choice.isDetailed ? 2 : 1;
      return measureScrollingLog(shape, essential, clamp(usedColumns, minColumns, maxUsedColumns));
    }),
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
  const model = useMemo(() => {
    const built = buildLogModel({
      snapshot,
      scenario,
      labels,
      highlights,
      showsChosen,
      ...getFieldOptions({ fields, toggled }),
    });
    if (built.columnCount > 0)
      return {
        ...built,
        notes: [
          ...getUnawaitedHoleNotes({ snapshot, scenario, labels }),
          ...built.notes,
          ...getWindowNotes({ snapshot, scenario, labels, fields }),
          ...getEmptyStoreNotes(snapshot),
        ],
      };
    const hint =
      snapshot.world.clerks.length > 0 ? 'Send a Put, Append or Get.' : labels.emptyLogHint;
    const { calls, commands } = snapshot.facts;
    const text =
      calls.length + commands.length > 0
        ? 'No server has accepted anything yet.'
        : `Nothing has been proposed yet. ${hint}`;
    return { ...built, boundaryLabel: null, notes: [{ kind: 'info', text } as const] };
  }, [snapshot, scenario, labels, fields, toggled, highlights, showsChosen]);
  const focusedSlot = useSession((state) => state.focus);
  const keptColumns = useMemo(() => {
    const newest = model.columnCount - 1;
    const noted = model.notes.flatMap(({ slot }) =>
      slot === undefined ? [] : slot - labels.first,
    );
    const boundary = model.forgottenCount ?? 0;
    // A selected slot is revealed only once, so that Newest can leave it.
    const focus = revealColumn === null ? focusedSlot - labels.first : newest;
    // The end of the log comes first with Details open, or if a reconfiguration takes effect there.
    const followsEnd = isDetailed || newest + labels.first > getHighestSlot(snapshot);
    return [followsEnd ? newest : focus, focus, ...noted, newest, boundary, boundary - 1];
  }, [model, snapshot, labels, focusedSlot, revealColumn, isDetailed]);
  const actions = useMemo<LogGridActions>(
    () => ({
      onSelect(target) {
        const selected = toSelectionTarget(target);
        if (selected?.kind === 'instance') explainSlot(session, selected);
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
      rows={rows}
      renderCellOverlay={renderCellLabel}
      prefersSlots={!isDetailed}
      keptColumns={keptColumns}
      revealColumn={revealColumn}
      actions={actions}
    />
  );
}

/** Opens "Why this value?". If that takes the log's place, it takes the focus too. */
function explainSlot(session: PageSession, slot: SelectionTarget): void {
  const heading = document.activeElement as HTMLElement | null;
  flushSync(() => SELECT_COMMAND.perform(session, slot));
  if (heading?.isConnected) return;
  restoreFocus(document.querySelector('[data-region="Inspector"] .panel-size'), heading);
  // A low window shows only the top of a panel.
  document.querySelector('[data-region="Inspector"]')?.scrollIntoView({ block: 'nearest' });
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
