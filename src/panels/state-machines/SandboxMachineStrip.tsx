import { ChevronDown } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useDownload, usePrefetch } from '../../page/hooks/useDownload';
import { useSession } from '../../page/hooks/useSession';
import type { StripSubject } from '../../session/queries/stripSubject';
import { type Address, formatAddress } from '../../sim/address';
import { Menu, MenuItem } from '../../ui/Menu';
import { memoByValue } from '../../ui/memoByValue';
import { getPickedServer, usePickServer } from './pickedServer';
import { StripRoles, StripSlot } from './StripRoles';
import { keepActingRoles } from './stripRow';
import { useAcceptorNote } from './useAcceptorNote';
import { useCaptionSubject } from './useCaptionSubject';
import { useStripRoles } from './useStripRoles';
import './sandboxMachineStrip.css';

interface SandboxMachineStripProps {
  /** Each role shows only its current state, on one line. */
  readonly isBrief: boolean;
}

/** An open dialog stays with its server while the strip goes on to another. */
const loadCodeDialog = () => import('../inspector/roles/CodeDialog');

interface OpenCode {
  readonly server: Address;
  readonly role: string;
}

/** The machines of the server that the user picked, or else of the one that the caption is about. */
export function SandboxMachineStrip({ isBrief }: SandboxMachineStripProps): ReactElement {
  const followed = useCaptionSubject();
  const picked = useSession(getPickedServer);
  const focus = useSession((state) => state.focus);
  const subject: StripSubject =
    picked === null ? followed : { ...followed, server: picked, seq: focus };
  const { server, seq } = subject;
  const roles = keepActingRoles(useStripRoles(subject));
  const acceptorNote = useAcceptorNote(subject);
  const [openCode, setOpenCode] = useState<OpenCode | null>(null);
  const dialog = useDownload(openCode && loadCodeDialog, () => setOpenCode(null));
  usePrefetch(loadCodeDialog);
  return (
    <section className="machine-strip" aria-label="State machines" data-brief={isBrief}>
      <StripRoles
        roles={roles}
        acceptorNote={acceptorNote}
        onOpen={(role) => setOpenCode({ server, role })}
      >
        <b className="machine-strip-name">State machines</b>{' '}
        <span className="machine-strip-subject">
          <ServerMenu server={server} isPicked={picked !== null} /> <StripSlot seq={seq} />
        </span>
      </StripRoles>
      {openCode && dialog && (
        <dialog.CodeDialog
          subject={{ server: openCode.server, seq }}
          role={openCode.role}
          onClose={() => setOpenCode(null)}
        />
      )}
    </section>
  );
}

interface ServerMenuProps {
  readonly server: Address;
  readonly isPicked: boolean;
}

const ServerMenu = memoByValue(function ServerMenu({ server, isPicked }: ServerMenuProps) {
  const pick = usePickServer();
  const servers = useSession(
    useShallow(({ snapshot }) => snapshot.world.nodes.map(({ address }) => address)),
  );
  const name = formatAddress(server);
  return (
    <Menu
      side="top"
      trigger={
        <button
          type="button"
          className="button button-link machine-strip-menu"
          aria-label={`Machines of ${name}`}
          title="Choose whose machines are shown"
        >
          {name} <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    >
      <MenuItem label="Whichever server acts" checked={!isPicked} onSelect={() => pick(null)} />
      {servers.map((one) => (
        <MenuItem
          key={one}
          label={formatAddress(one)}
          checked={isPicked && one === server}
          onSelect={() => pick(one)}
        />
      ))}
    </Menu>
  );
});
