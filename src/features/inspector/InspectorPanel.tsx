import { useEffect } from 'react';
import { Panel } from '../../page/components/Panel';
import { useActions, useSession } from '../../page/hooks/useSession';
import { getInspectorSubject } from '../../session/selectors/inspector';
import { lazyComponent } from '../../ui/lazyComponent';
import { ServerInspector } from './ServerInspector';
import './inspectorPanel.css';

const loadSelectionInspector = () => import('./SelectionInspector');
const SelectionInspector = lazyComponent(
  async () => (await loadSelectionInspector()).SelectionInspector,
);

/** Details of the selection or, if there is none, of the server that is currently active. */
export function InspectorPanel() {
  const record = useActions('record');
  const selection = useSession((state) => state.selection);
  const eventIndex = useSession((state) => state.eventIndex);
  const focus = useSession((state) => state.focus);
  const trace = useSession((state) => state.trace);
  const subject = getInspectorSubject(selection, { eventIndex, focus, trace, records: record });
  const following = subject.kind === 'server' && subject.following;
  useEffect(preloadOnFirstInput, []);
  return (
    <Panel name="Inspector" tools={<FollowControl following={following} />}>
      <div className="inspector">
        {subject.kind === 'server' ? (
          <ServerInspector seat={subject} following={subject.following} />
        ) : (
          <SelectionInspector subject={subject} />
        )}
      </div>
    </Panel>
  );
}

/** Any selection is preceded by a pointer or key press, so that is early enough to preload. */
function preloadOnFirstInput(): () => void {
  const touched = new AbortController();
  function preload() {
    touched.abort();
    // A failed load is retried when something is selected.
    loadSelectionInspector().catch(() => {});
  }
  for (const type of ['pointerdown', 'keydown'])
    window.addEventListener(type, preload, { capture: true, signal: touched.signal });
  return () => touched.abort();
}

function FollowControl({ following }: { following: boolean }) {
  const select = useActions('select');
  if (following) return <span className="inspector-source">following the run</span>;
  return (
    <button
      type="button"
      className="button button-plain inspector-source"
      onClick={() => select(null)}
    >
      Follow the run
    </button>
  );
}
