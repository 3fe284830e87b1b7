import { Panel } from '../../page/components/Panel';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getInspectorSubject } from '../../session/views/inspector';
import { SelectionInspector } from './SelectionInspector';
import { ServerInspector } from './ServerInspector';
import { usePickedRole } from './usePickedRole';
import './inspectorPanel.css';

/** Details of the selection or, if there is none, of the server that is currently active. */
export function InspectorPanel() {
  const record = useSessionPart('record');
  const selection = useSession((state) => state.selection);
  const eventIndex = useSession((state) => state.eventIndex);
  const currentSlot = useSession((state) => state.currentSlot);
  const trace = useSession((state) => state.trace);
  const subject = getInspectorSubject(selection, {
    eventIndex,
    currentSlot,
    trace,
    records: record,
  });
  const following = subject.kind === 'server' && subject.following;
  return (
    <Panel name="Inspector" tools={<FollowControl following={following} />}>
      {/* Another slot starts at the top, where its votes are. */}
      <div key={subject.kind === 'instance' ? subject.seq : null} className="inspector">
        {subject.kind === 'server' ? (
          <ServerInspector subject={subject} />
        ) : (
          <SelectionInspector subject={subject} />
        )}
      </div>
    </Panel>
  );
}

function FollowControl({ following }: { following: boolean }) {
  const select = useSessionPart('select');
  const [picked, pick] = usePickedRole();
  if (following && picked === null)
    return <span className="inspector-source">following the run</span>;
  return (
    <button
      type="button"
      className="button button-link inspector-follow"
      onClick={() => {
        select(null);
        pick(null);
      }}
    >
      Follow the run
    </button>
  );
}
