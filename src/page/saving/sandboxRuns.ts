import type { Run } from '../../scenario/run';
import type { Session } from '../../session/session';
import type { LayoutStore, PageView } from '../layout';

/** How many replaced runs Undo can bring back. */
const MAX_KEPT_RUNS = 10;

export const isSandboxView = (view: PageView): boolean =>
  view === 'sandbox' || view === 'bench' || view === 'write';

/** The user's runs in the sandbox, which are kept when something else is opened. */
export interface SandboxRuns {
  /** The open run is the user's, even if another screen is shown. */
  isOpen(): boolean;
  /** Reopens the run that was replaced last. False if there is none. */
  restore(): boolean;
  /** Counts the open run as the user's, although they have not left the sandbox with it. */
  adopt(): void;
  /** Drops the replaced runs. */
  forget(): void;
}

export function keepSandboxRuns(session: Session, layout: LayoutStore): SandboxRuns {
  const { store, record } = session;
  let kept: readonly (() => void)[] = [];
  /** The user's run that was open when they last left the sandbox. */
  let left: Run | null = null;

  /** A lesson that was only looked at in the sandbox is not the user's work. */
  const isOwnWork = (): boolean =>
    store.getState().scenario.playback?.step !== 'beats' ||
    store.getState().undoable > 0 ||
    record.getCurrentRun().path.deviations.length > 0;

  const isOpen = (): boolean =>
    isSandboxView(layout.getState().view) ? isOwnWork() : record.getCurrentRun().run === left;

  function setKept(runs: typeof kept): void {
    kept = runs.slice(-MAX_KEPT_RUNS);
    store.setState({ hasReplacedRun: kept.length > 0 });
  }

  function adopt(): void {
    if (isOwnWork()) left = record.getCurrentRun().run;
  }

  layout.subscribe(({ view }, before) => {
    if (isSandboxView(before.view) && !isSandboxView(view)) adopt();
  });
  session.onReplace(() => isOpen() && setKept([...kept, session.keepRun()]));

  return {
    isOpen,
    adopt,
    forget: (): void => setKept([]),
    restore(): boolean {
      const reopen = kept.at(-1);
      const others = kept.slice(0, -1);
      reopen?.();
      setKept(others);
      return reopen !== undefined;
    },
  };
}
