import type { CopiedBranches } from '../../../history/branchManager.ts';
import type { Scenario } from '../../../scenario/format/types.ts';
import type { Run } from '../../../scenario/run.ts';
import { type RunPath, replayRunPath } from '../../../scenario/sharing/replay.ts';
import type { SelectionTarget } from '../../../snapshot/selectionTarget.ts';
import { runInFrameChunks } from './chunkedWork.ts';
import type { SessionCore } from './sessionCore.ts';

type StoredRun = Parameters<RunLoader['openRunPath']>;

/**
 * Opens saved runs by replaying them. Until a replay is complete it remembers the whole run, so
 * that saving in the meantime loses nothing.
 */
export interface RunLoader {
  /**
   * Opens a scenario and replays a run in chunks, so that the page stays responsive.
   * Something else may be opened meanwhile, so a caller must check that the run is still the open
   * one before it goes on.
   * @param branches the run's other branches and its undo history
   * @returns why the replay ended early; null if it completed or the run was replaced
   */
  openRunPath(
    scenario: Scenario,
    id: string | null,
    path: RunPath,
    eventIndex: number,
    selection: SelectionTarget | null,
    branches?: CopiedBranches,
  ): Promise<string | null>;
  /**
   * Whether only the beginning of a saved run has been replayed. The open run must then not be
   * saved over the stored one.
   */
  isPartlyLoaded(): boolean;
  /** Returns a function that reopens the current run later, with its branches and undo history. */
  keepRun(): () => void;
  /**
   * Returns the current branch's length and user actions. During a replay, they include the events
   * that have not been replayed yet.
   */
  getPath(): RunPath;
  getCursor(): number;
}

interface UnfinishedRun {
  readonly path: RunPath;
  readonly eventIndex: number;
  reopen(): void;
}

export function createRunLoader(core: SessionCore): RunLoader {
  const { store, player } = core;
  const unfinished = new WeakMap<Run, UnfinishedRun>();

  /**
   * Whether only the beginning of a saved run has been replayed. This becomes false once the user
   * acts, because the replayed part is then a new run of their own.
   */
  const isPartlyLoaded = (): boolean =>
    unfinished.has(core.branch().run) && store.getState().undoable === 0;

  const getLoadingRun = (): UnfinishedRun | undefined =>
    store.getState().player === 'loading' ? unfinished.get(core.branch().run) : undefined;

  function open(...stored: StoredRun): Promise<string | null> {
    const [scenario, id, path, eventIndex, selection, branches] = stored;
    core.pause();
    core.begin(scenario, id);
    const waiting = core.open();
    // Views read the open run at any time, so the replay, which goes from branch to branch, has its own.
    const loaded = core.createOpen(waiting.branch.run);
    const { branch, branchManager } = loaded;
    unfinished.set(branch.run, { path, eventIndex, reopen: () => void open(...stored) });
    player.send({ type: 'LOAD' });
    function* replayAll(): Generator<unknown, string | null, void> {
      const { stopped } = yield* replayRunPath(branch.run, path, (_, event) => {
        branch.apply(event);
        return branch.snapshot;
      });
      return stopped ?? (branches ? yield* branchManager.adopt(branches) : null);
    }
    const replay = replayAll();
    let ending: { readonly stopped: string | null } | null = null;

    /** Shows the replayed run. Returns why the replay ended early, or null if it completed. */
    function show(): string | null {
      const problem = ending
        ? ending.stopped
        : `you stopped it at event ${branch.eventIndex} of ${path.length}`;
      if (problem === null) unfinished.delete(branch.run);
      if (ending) branch.seek(eventIndex);
      core.swap(loaded);
      player.send({ type: 'ARRIVE' }, { selection });
      core.publishMove();
      return problem;
    }

    return new Promise((resolve) => {
      runInFrameChunks(core, {
        label: 'Replaying the actions',
        last: path.length,
        event: () => branch.eventIndex,
        step() {
          const { done, value } = replay.next();
          if (done) ending = { stopped: value };
          return done === true;
        },
        onEnd: () => resolve(core.open() === waiting ? show() : null),
      });
    });
  }

  return {
    openRunPath: open,
    isPartlyLoaded,
    keepRun() {
      const whole = unfinished.get(core.branch().run);
      return whole && isPartlyLoaded() ? whole.reopen : core.keepRun();
    },
    getPath: () => getLoadingRun()?.path ?? core.branch().runPath(),
    getCursor: () => getLoadingRun()?.eventIndex ?? store.getState().eventIndex,
  };
}
