import type { Run } from '#engine/scenario/run';
import { isLesson } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';
import { isPresentedAsOwn } from '#engine/session/state/byHand';
import { DEFAULT_POLICY, type PlaybackPolicy } from '#engine/session/state/playerMachine';
import { SANDBOX_SPEED } from '#engine/session/state/speed';
import { isSandboxView, type LayoutStore, type PageView } from './layout.ts';

const POLICIES: Readonly<Partial<Record<PageView, PlaybackPolicy>>> = {
  sandbox: { afterAction: 'plays', playDrives: 'clock', pacesStops: true },
  bench: { afterAction: 'plays', playDrives: 'clock', pacesStops: true },
  // A presenter explains an action before showing its result.
  stage: { afterAction: 'waits', playDrives: 'next', pacesStops: true },
  // An author writes a caption for one particular event, so playback must not move on by itself.
  write: { afterAction: 'waits', playDrives: 'clock', pacesStops: false },
};

/**
 * Keeps the playback policy in step with the screen that is shown. The policy decides, for example,
 * whether a run plays on after the user acts.
 */
export function followScreenPolicy(
  { store, playback, lessonPlayer }: Session,
  layout: LayoutStore,
): void {
  function enter(view: PageView): void {
    // The editor and a lesson's slides play the run by themselves.
    if (view === 'write' || (view === 'stage' && lessonPlayer.playlist.getState()))
      playback.handBack();
    const presentsOwnRun = view === 'stage' && isPresentedAsOwn(store.getState());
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
 * Makes a lesson behave as an ordinary run, which steps by events, once the user has acted on it in
 * the sandbox. It becomes a lesson again when that action is undone, or when it is presented.
 */
export function continueLessonsInSandbox(
  { store, record, lesson, playback }: Session,
  layout: LayoutStore,
): void {
  /**
   * The lesson's run that is currently treated as an ordinary run, and the playback speed to
   * restore afterwards.
   */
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
