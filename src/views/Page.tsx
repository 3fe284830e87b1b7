import { useStore } from 'zustand';
import type { View } from '../store/page/layout';
import type { Elsewhere } from '../store/page/pageSession';
import { Choosing } from './choosing/Choosing';
import { Boundary } from './common/Boundary';
import { onDemand } from './common/onDemand';
import { useSession, useVerbs } from './common/useSession';
import { useTheme } from './common/useTheme';
import { Problem } from './notices/Problem';
import { ScenarioDrop } from './notices/ScenarioDrop';
import { Toast } from './notices/Toast';
import { UnderWay } from './notices/UnderWay';
import { UnsavedDraft } from './notices/UnsavedDraft';
import './app.css';

const ForeignPage = onDemand(async () => (await import('./foreign/ForeignPage')).ForeignPage);
const AwaitedPage = onDemand(async () => (await import('./foreign/AwaitedPage')).AwaitedPage);
const CodeDialog = onDemand(async () => (await import('./share/CodeDialog')).CodeDialog);
const HistoryPage = onDemand(async () => (await import('./foreign/HistoryPage')).HistoryPage);
const LinesPage = onDemand(async () => (await import('./foreign/LinesPage')).LinesPage);
const loadStage = () => import('./stage/Stage');
const loadBench = () => import('./Bench');
const Stage = onDemand(async () => (await loadStage()).Stage);
const Bench = onDemand(async () => (await loadBench()).Bench);

/** Fetches what draws a view; if that fails, it is tried again when the view is drawn. */
export function prepareView(view: View): void {
  (view === 'stage' ? loadStage() : loadBench()).catch(() => {});
}

/** The cluster, or somebody else's trace in its place, and what stands above both. */
export function Page() {
  useTheme();
  const foreign = useVerbs('foreign');
  const shown = useStore(foreign);
  const isCoded = useSession(({ form }) => form?.kind === 'code');
  return (
    <div className="app">
      {shown ? (
        <div className="app-page">
          <Shown shown={shown} onChange={(next) => foreign.setState(next, true)} />
        </div>
      ) : (
        <Views />
      )}
      <Boundary name="The list of scenarios">
        <Choosing />
      </Boundary>
      {isCoded && (
        <Boundary name="The QR code">
          <CodeDialog />
        </Boundary>
      )}
      <Boundary name="A message">
        <Toast />
        <UnderWay />
        <Problem />
        <UnsavedDraft />
        <ScenarioDrop />
      </Boundary>
    </div>
  );
}

interface ShownProps {
  readonly shown: Elsewhere;
  onChange(next: Elsewhere | null): void;
}

function Shown({ shown, onChange }: ShownProps) {
  const onClose = () => onChange(null);
  if ('awaited' in shown)
    return (
      <Boundary key="awaited" name="The files">
        <AwaitedPage files={shown} onClose={onClose} />
      </Boundary>
    );
  if ('clients' in shown)
    return (
      <Boundary key={shown.reason} name="The history">
        <HistoryPage history={shown} onClose={onClose} />
      </Boundary>
    );
  if (!('runs' in shown))
    return (
      <Boundary key={shown.files[0]?.text} name="The log">
        <LinesPage open={shown} onChange={onChange} onClose={onClose} />
      </Boundary>
    );
  return (
    <Boundary key={`${shown.opened} ${shown.shown}`} name="The trace">
      <ForeignPage foreign={shown} onChange={onChange} onClose={onClose} />
    </Boundary>
  );
}

function Views() {
  const view = useStore(useVerbs('layout'), (present) => present.view);
  return view === 'stage' ? <Stage /> : <Bench />;
}
