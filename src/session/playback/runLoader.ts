import { type ReplayEnd, type RunPath, replayRunPath } from '../../scenario/sharing/replay';
import type { Branch } from '../branches/branch';
import type { Session } from '../session';
import type { SessionCore } from '../sessionCore';
import { runInFrameChunks } from './chunkedWork';

type StoredRun = Parameters<Session['openRunPath']>;

/** Opens stored runs by replaying them, and keeps hold of the whole run until that is complete. */
export interface RunLoader extends Pick<Session, 'isPartlyLoaded' | 'keepRun'> {
  readonly open: Session['openRunPath'];
  /** The current branch. During a replay, that includes the events still to come. */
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
  const unfinished = new WeakMap<Branch, UnfinishedRun>();

  /** A user who acts on the part that was replayed makes it a run of their own. */
  const isPartlyLoaded = (): boolean =>
    unfinished.has(core.branch()) && store.getState().undoable === 0;

  const getLoadingRun = (): UnfinishedRun | undefined =>
    store.getState().player === 'loading' ? unfinished.get(core.branch()) : undefined;

  function open(...stored: StoredRun): Promise<string | null> {
    const [scenario, id, path, eventIndex, selection, earlierRuns] = stored;
    core.pause();
    core.begin(scenario, id);
    const branch = core.branch();
    unfinished.set(branch, { path, eventIndex, reopen: () => void open(...stored) });
    player.send({ type: 'LOAD' });
    const replay = replayRunPath(branch.run, path, (_, event) => {
      branch.apply(event);
      return branch.snapshot;
    });
    let ending: ReplayEnd | null = null;

    /** Returns why the replay ended early, or null. */
    function show(): string | null {
      const problem = ending
        ? ending.stopped
        : `you stopped it at event ${branch.eventIndex} of ${path.length}`;
      if (problem === null) unfinished.delete(branch);
      if (ending) branch.seek(eventIndex);
      core.branchManager.begin(problem === null ? earlierRuns : []);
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
          if (done) ending = value;
          return done === true;
        },
        onEnd: () => resolve(core.branch() === branch ? show() : null),
      });
    });
  }

  return {
    open,
    isPartlyLoaded,
    keepRun() {
      const whole = unfinished.get(core.branch());
      return whole && isPartlyLoaded() ? whole.reopen : core.keepRun();
    },
    getPath: () => getLoadingRun()?.path ?? core.branch().runPath(),
    getCursor: () => getLoadingRun()?.eventIndex ?? store.getState().eventIndex,
  };
}
