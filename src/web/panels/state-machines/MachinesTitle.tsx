import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { getPickedServer, type StripSubject } from '#engine/session/views/subject';
import { type Address, formatAddress } from '#simulator/address';
import { Menu, MenuItem } from '../../design-system/Menu.tsx';
import { memoByValue } from '../../design-system/memoByValue.ts';
import { usePickServer } from '../../hooks/usePickServer.ts';
import { useSession } from '../../hooks/useSession.ts';
import { StripSlot } from './StripRoles.tsx';

/**
 * The title of the sandbox's row of state machines. It names the server whose transitions are
 * shown, with a menu to pick another.
 */
export function MachinesTitle({ subject }: { readonly subject: StripSubject }): ReactElement {
  const isPicked = useSession(getPickedServer) !== null;
  return (
    <>
      <span className="machine-strip-name">State machines</span> <StripSlot subject={subject} />{' '}
      <ServerMenu server={subject.server} isPicked={isPicked} />
    </>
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
          className="machine-strip-button"
          aria-label={`Machines of ${name}`}
          title="Choose whose transitions are shown"
        >
          <span translate="no">{name}</span> <ChevronDown size={14} aria-hidden="true" />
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
