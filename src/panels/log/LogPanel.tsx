import { type ReactNode, type SyntheticEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { getPresenter } from '../../cluster/presenters';
import { buildLogModel } from '../../diagram-models/log/buildLogModel';
import type { LogFieldId, LogHighlights } from '../../diagram-models/log/logSource';
import { SELECT_COMMAND, SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { Panel, PanelMenu } from '../../page/components/Panel';
import { useHighlights } from '../../page/hooks/useHighlights';
import { usePageSession, useSession, useSessionPart } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { PageSession } from '../../page/pageSession';
import { getLogCellKey, type Highlight } from '../../session/queries/highlight';
import { getHighestSlot, getLogCell } from '../../session/queries/logCells';
import { isSameTarget, type SelectionTarget } from '../../session/queries/selectionTarget';
import { formatAddress } from '../../sim/address';
import { getLogTargetOfElement, LogGrid, type LogGridActions } from '../../ui/diagrams/log/LogGrid';
import type { LogHighlight, LogTarget } from '../../ui/diagrams/log/model';
import { restoreFocus } from '../../ui/focusTracking';
import { isTouch } from '../../ui/isTouch';
import { MenuItem } from '../../ui/Menu';
import { type ClickedHole, HoleOffer } from './HoleOffer';
import { getEmptyStoreNotes, getUnawaitedHoleNotes, getWindowNotes } from './panelNotes';
import { type LogFieldChoice, useLogFields } from './useLogFields';
import './logPanel.css';

/** The sandbox's log: each server's slots, markers and store. */
export function LogPanel() {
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
        <SessionLog {...choice} />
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

function SessionLog({ fields, toggled, isDetailed }: LogFieldChoice) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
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
      fields,
      requestedFields: fields.filter((id) => toggled[id]),
      highlights,
      showsChosen,
      showsGarbageCollection: true,
      showsRequestIds: fields.includes('duplicates'),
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
  return (
    <LogGrid
      model={model}
      density="compact"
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

/** The commands of the server whose row is right-clicked, and the offer to fill a clicked hole. */
function LogMenus({ children }: { readonly children: ReactNode }) {
  const store = useSessionPart('store');
  const [server, setServer] = useState(1);
  const [hole, setHole] = useState<ClickedHole | null>(null);
  function offerNoOp({ target }: SyntheticEvent): void {
    const { row = null, slot = null } = getLogTargetOfElement(target) ?? {};
    const cell = (target as Element).closest<HTMLElement>('[role=gridcell]');
    if (
      row !== null &&
      slot !== null &&
      cell &&
      getLogCell(store.getState().snapshot, row, slot).hole
    )
      setHole({ server: row, slot, cell });
  }
  function prepare(event: SyntheticEvent): void {
    const row = getLogTargetOfElement(event.target)?.row ?? null;
    if (row !== null) setServer(row);
    // Elsewhere, neither a right click nor a long press opens the menu.
    else if (event.type === 'contextmenu' || isTouch(event)) event.preventDefault();
  }
  return (
    <>
      <CommandContextMenu title={formatAddress(server)} actions={SERVER_COMMANDS} target={server}>
        <div
          className="log-panel"
          onContextMenuCapture={prepare}
          onPointerDownCapture={prepare}
          onClickCapture={offerNoOp}
          onKeyDownCapture={(event) => event.key === 'Enter' && offerNoOp(event)}
        >
          {children}
        </div>
      </CommandContextMenu>
      {hole && <HoleOffer hole={hole} onClose={() => setHole(null)} />}
    </>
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
