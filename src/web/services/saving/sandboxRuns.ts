import type { Run } from '#engine/scenario/run';
import { isPuzzle } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';
import type { SessionState } from '#engine/session/state/state';
import type { LayoutStore, PageView } from '../layout';
import { getRunId } from './runIds';

/** How many replaced runs Undo can bring back. */
const MAX_KEPT_RUNS = 10;

export const isSandboxView = (view: PageView): boolean =>
  view === 'sandbox' || view === 'bench' || view === 'write';

/** Undo stops at the start of a puzzle, so that one press too many does not leave it. */
export const canUndoReplace = ({ hasReplacedRun, scenario }: SessionState): boolean =>
  hasReplacedRun && !isPuzzle(scenario);

/** The user's runs in the sandbox, which are kept when something else is opened. */
export interface SandboxRuns {
  /** The open run is the user's, even if another screen is shown. */
  isOpen(): boolean;
  /** Reopens the run that was replaced last. False if there is none. */
  restore(): boolean;
  /** Makes the run with this id the open one, and keeps the other. False if it is not in memory. */
  switchTo(id: string): boolean;
  /** Counts the open run as the user's, although they have not left the sandbox with it. */
  adopt(): void;
  /** Drops the replaced runs. */
  forget(): void;
}

interface KeptRun {
  readonly id: string;
  reopen(): void;
}

export function keepSandboxRuns(session: Session, layout: LayoutStore): SandboxRuns {
  const { store, record } = session;
  let kept: readonly KeptRun[] = [];
  /** The user's run that was open when they last left the sandbox. */
  let left: Run | null = null;

  /** A puzzle is not the user's work, nor is a lesson that was only looked at in the sandbox. */
  function isOwnWork(): boolean {
    const { scenario, undoable } = store.getState();
    if (isPuzzle(scenario)) return false;
    const hasActed = undoable > 0 || record.getCurrentRun().path.deviations.length > 0;
    return hasActed || scenario.playback?.step !== 'beats';
  }

  const isOpen = (): boolean =>
    isSandboxView(layout.getState().view) ? isOwnWork() : record.getCurrentRun().run === left;

  function setKept(runs: typeof kept): void {
    kept = runs.slice(-MAX_KEPT_RUNS);
    store.setState({ hasReplacedRun: kept.length > 0 });
  }

  const getOpenId = (): string => getRunId(store.getState().scenario);

  const withOpenRun = (runs: readonly KeptRun[]): readonly KeptRun[] =>
    isOpen() ? [...runs, { id: getOpenId(), reopen: session.keepRun() }] : runs;

  function adopt(): void {
    if (isOwnWork()) left = record.getCurrentRun().run;
  }

  layout.subscribe(({ view }, before) => {
    if (isSandboxView(before.view) && !isSandboxView(view)) adopt();
  });
  session.onReplace(() => setKept(withOpenRun(kept)));

  return {
    isOpen,
    adopt,
    forget: (): void => setKept([]),
    restore(): boolean {
      const last = kept.at(-1);
      const others = kept.slice(0, -1);
      last?.reopen();
      setKept(others);
      return last !== undefined;
    },
    switchTo(id: string): boolean {
      if (id === getOpenId()) return true;
      const wanted = kept.findLast((run) => run.id === id);
      if (!wanted) return false;
      const others = withOpenRun(kept.filter((run) => run !== wanted));
      wanted.reopen();
      setKept(others);
      adopt();
      return true;
    },
  };
}
