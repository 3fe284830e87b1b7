import type { ProtocolName } from '../../cluster/settings';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { InstanceScope } from '../../session/selectors/inspector';
import { formatAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import { ActionButtons } from './ActionButtons';
import { BasicServerInspector } from './BasicServerInspector';
import { MultiServerInspector } from './MultiServerInspector';
import { PmmcServerInspector } from './PmmcServerInspector';

const INSPECTORS: Readonly<Record<ProtocolName, typeof MultiServerInspector>> = {
  basic: BasicServerInspector,
  multi: MultiServerInspector,
  pmmc: PmmcServerInspector,
};

/** Details of one server in the focused instance or slot. */
export function ServerInspector({ seat, following }: { seat: InstanceScope; following: boolean }) {
  const protocol = useSession((state) => state.snapshot.protocol);
  const node = useSession(({ snapshot }) => findServer(snapshot.world, seat.server));
  const eventIndex = useSession((state) => state.eventIndex);
  const { position: slot } = useProtocolTerms();
  const { server, seq } = seat;
  const ProtocolInspector = INSPECTORS[protocol];
  return (
    <>
      <h3 className="subject" style={{ borderInlineStartColor: `var(--server-${server})` }}>
        {formatAddress(server)} · {slot} {seq}
        <span className="status" data-status={node?.status}>
          {node?.status}
          {node?.deaf && ', deaf'}
        </span>
      </h3>
      <ActionButtons actions={SERVER_COMMANDS} target={server} />
      {/*
       * When following the run, the server keeps changing, so a picked tab lasts for only one
       * event.
       */}
      <ProtocolInspector
        seat={seat}
        tabResetKey={following ? `at ${eventIndex}` : `${server}/${seq}`}
      />
    </>
  );
}
