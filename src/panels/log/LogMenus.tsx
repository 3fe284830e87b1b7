import type { ReactElement, ReactNode, SyntheticEvent } from 'react';
import { useState } from 'react';
import { isProposingInSlot } from '../../cluster/serverQueries';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { useHasDetails, usePageSession } from '../../page/hooks/useSession';
import { getServerState } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Session } from '../../session/session';
import { getFollowedProposer } from '../../session/snapshot/followedProposer';
import { getHighestSlot, getLogCell } from '../../session/snapshot/logCells';
import { isUp } from '../../session/snapshot/obstacles';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { getLogTargetOfElement } from '../../ui/diagrams/log/LogGrid';
import type { LogTarget } from '../../ui/diagrams/log/model';
import { isTouch } from '../../ui/isTouch';
import { HoleOffer, StoreContents } from './cellPopovers';
import '../../ui/clickLabel.css';

export const CELL_OFFER_LABELS = {
  fill: 'fill it…',
  propose: 'propose…',
  rival: 'propose a rival…',
} as const;

/** What a click on a cell offers: a no-op for a hole, or a proposal where nothing is decided yet. */
export function findCellOffer(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): keyof typeof CELL_OFFER_LABELS | null {
  const { hole, state } = getLogCell(snapshot, server, slot);
  if (hole) return 'fill';
  const { hasLeader, commandRole } = getProtocol(snapshot.protocol);
  // The proposal is made at the row's server, unless only the leader takes commands.
  if (commandRole !== 'leader' && !isUp(snapshot.world, server)) return null;
  // A leader fills its slots in order, so only a slot beyond the log can get a command.
  if (hasLeader) return slot > getHighestSlot(snapshot) ? 'propose' : null;
  if (state === 'untouched') return 'propose';
  // A server makes only one proposal at a time in an instance.
  const data = getServerState(snapshot.world, server);
  const isUndecided = state === 'promised' || state === 'accepted';
  return isUndecided && data && !isProposingInSlot(data, slot) ? 'rival' : null;
}

function offerProposal(
  { store, playback, openForm }: Session,
  server: Address,
  slot: number,
): void {
  const { snapshot } = store.getState();
  const { commandRole } = getProtocol(snapshot.protocol);
  playback.awaitAction();
  openForm({
    kind: commandRole === 'proposer' ? 'start' : 'propose',
    server: commandRole === 'leader' ? getFollowedProposer(snapshot, slot) : server,
    slot,
  });
}

/** The commands of the server whose row is right-clicked, and what a click on a cell or a store offers. */
export function LogMenus({ children }: { readonly children: ReactNode }): ReactElement {
  const session = usePageSession();
  // With Details open, a click on an empty cell selects it for the inspector.
  const hasDetails = useHasDetails();
  const [server, setServer] = useState(1);
  const [opened, setOpened] = useState<(LogTarget & { row: Address; cell: HTMLElement }) | null>(
    null,
  );
  const close = (): void => setOpened(null);
  function offer({ target, shiftKey }: SyntheticEvent & { readonly shiftKey: boolean }): void {
    const { row = null, slot = null } = getLogTargetOfElement(target) ?? {};
    const cell = (target as Element).closest<HTMLElement>('[role=gridcell]');
    if (row === null || !cell || shiftKey) return;
    const kind = slot !== null && findCellOffer(session.store.getState().snapshot, row, slot);
    if ((kind === 'propose' || kind === 'rival') && !hasDetails)
      offerProposal(session, row, slot ?? 0);
    else if (kind === 'fill' || cell.dataset.field === 'store') setOpened({ row, slot, cell });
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
          onClickCapture={offer}
          onKeyDownCapture={(event) => event.key === 'Enter' && offer(event)}
        >
          {children}
        </div>
      </CommandContextMenu>
      {opened &&
        (opened.slot === null ? (
          <StoreContents server={opened.row} cell={opened.cell} onClose={close} />
        ) : (
          <HoleOffer server={opened.row} slot={opened.slot} cell={opened.cell} onClose={close} />
        ))}
    </>
  );
}
