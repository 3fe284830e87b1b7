import type { Run } from '#engine/scenario/run';
import { isLesson, isOwnRun } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';
import { DEFAULT_POLICY, type PlaybackPolicy } from '#engine/session/state/playerMachine';
import { SANDBOX_SPEED } from '#engine/session/state/speed';
import { isSandboxView, type LayoutStore, type PageView } from './layout.ts';

const POLICIES: Readonly<Partial<Record<PageView, PlaybackPolicy>>> = {
  sandbox: { afterAction: 'plays', playDrives: 'clock', pacesStops: true },
  bench: { afterAction: 'plays', playDrives: 'clock', pacesStops: true },
  // A lecturer explains an action before showing what comes of it.
  stage: { afterAction: 'waits', playDrives: 'next', pacesStops: true },
  // An author's caption belongs to one event.
  write: { afterAction: 'waits', playDrives: 'clock', pacesStops: false },
};

/** Gives the player the policy of the screen that is shown. */
export function followScreenPolicy({ store, playback }: Session, layout: LayoutStore): void {
  function enter(view: PageView): void {
    const presentsOwnRun = view === 'stage' && isOwnRun(store.getState().scenario);
    if (!isSandboxView(view) && !presentsOwnRun) playback.setKeepSending(false);
    // Only Details has the buttons to deliver messages.
    store.setState({ isPlayedByHand: false });
    playback.setPolicy(POLICIES[view] ?? DEFAULT_POLICY);
    if (presentsOwnRun) playback.showPhaseCaption();
  }
  enter(layout.getState().view);
  layout.subscribe(({ view }, before) => view !== before.view && enter(view));
}

/**
 * In the sandbox, a lesson becomes an ordinary run once the user has acted on it. It is a lesson
 * again when that is undone, or when it is presented.
 */
export function continueLessonsInSandbox(
  { store, record, lesson, playback }: Session,
  layout: LayoutStore,
): void {
  /** The lesson that is being continued, and the speed that it had. */
  let continued: { readonly run: Run; readonly speed: number } | null = null;

  function update(): void {
    const { scenario, speed, player } = store.getState();
    const { view } = layout.getState();
    if (!isLesson(scenario) || player === 'loading' || view === 'write') return;
    const { run, path } = record.getCurrentRun();
    const isContinued = isSandboxView(view) && path.deviations.length > 0;
    const before = continued?.run === run ? continued : null;
    if (isContinued && !before) {
      continued = { run, speed };
      lesson.setSteppingMode('events');
      const hasOwnSpeed = speed !== scenario.playback?.speed;
      if (!hasOwnSpeed) playback.setSpeed(SANDBOX_SPEED);
    } else if (!isContinued && before) {
      continued = null;
      lesson.setSteppingMode('beats');
      playback.setSpeed(before.speed);
    }
  }

  store.subscribe(({ trace }, before) => trace !== before.trace && update());
  layout.subscribe(({ view }, before) => view !== before.view && update());
}
