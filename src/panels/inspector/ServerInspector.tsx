import { type ReactElement, useState } from 'react';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { inspectServer, type ServerSlot } from '../../session/views/inspector';
import { formatAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import { ActionButtons } from './ActionButtons';
import { DetailBlocks } from './DetailBlocks';
import { CodeDialog } from './roles/CodeDialog';
import { Pseudocode } from './roles/Pseudocode';
import { RoleTabs } from './roles/RoleTabs';
import { usePickedRole } from './usePickedRole';

/** Details of one server in the focused instance or slot. */
export function ServerInspector({ subject }: { subject: ServerSlot }): ReactElement {
  const snapshot = useSession((state) => state.snapshot);
  const eventIndex = useSession((state) => state.eventIndex);
  const terms = useProtocolTerms();
  const { server, seq } = subject;
  const node = findServer(snapshot.world, server);
  const { summary, roles } = inspectServer(snapshot, subject, terms);
  const [picked, pick] = usePickedRole();
  const [isCodeOpen, setCodeOpen] = useState(false);
  return (
    <>
      <h3 className="subject">
        {formatAddress(server)} · {terms.position} {seq}
        <span className="status" data-status={node?.status}>
          {node?.status}
          {node?.deaf && ', deaf'}
        </span>
      </h3>
      <ActionButtons actions={SERVER_COMMANDS} target={server} />
      <DetailBlocks blocks={summary} subject={subject} />
      <RoleTabs subject={subject} eventIndex={eventIndex} picked={picked} onPick={pick}>
        {({ group, view, rules }) => (
          <>
            <DetailBlocks
              blocks={roles.find((one) => one.role === group.role)?.blocks ?? []}
              subject={subject}
            />
            <Pseudocode group={group} rules={rules} />
            {view && (
              <button
                type="button"
                className="button button-link"
                onClick={() => setCodeOpen(true)}
              >
                Statechart
              </button>
            )}
            {isCodeOpen && (
              <CodeDialog subject={subject} role={group.role} onClose={() => setCodeOpen(false)} />
            )}
          </>
        )}
      </RoleTabs>
    </>
  );
}
