import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTraits } from '../../page/hooks/useVocabulary';
import type { ServerSlot } from '../../session/views/inspector';
import { type Address, formatAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import { memoByValue } from '../../ui/memoByValue';
import { TabBar } from '../../ui/TabBar';
import { usePickServer } from './pickedServer';

interface ServerTabsProps {
  readonly prefix: string;
  readonly subject: ServerSlot;
  /** Whether the user chose the server. */
  readonly isPicked: boolean;
}

export const ServerTabs = memoByValue(function ServerTabs(props: ServerTabsProps): ReactElement {
  const { prefix, subject, isPicked } = props;
  const pick = usePickServer();
  const servers = useSession(
    useShallow(({ snapshot }) => snapshot.world.nodes.map(({ address }) => address)),
  );
  const role = useProtocolTraits().hasLeader ? 'leader' : 'proposer';

  const tabs = servers.map((server) => ({
    id: String(server),
    label: <ServerName server={server} />,
  }));
  return (
    <div className="state-machines-tabs">
      <TabBar
        name="Server"
        prefix={prefix}
        tabs={tabs}
        open={String(subject.server)}
        onOpen={(id) => pick(Number(id))}
      />
      <label title={`Show whichever server is the ${role}`}>
        <input
          type="checkbox"
          checked={!isPicked}
          onChange={() => pick(isPicked ? null : subject.server)}
        />{' '}
        Follow <span>the {role}</span>
      </label>
    </div>
  );
});

function ServerName({ server }: { readonly server: Address }): ReactElement {
  const status = useSession(({ snapshot }) => findServer(snapshot.world, server)?.status);
  return <span data-status={status}>{formatAddress(server)}</span>;
}
