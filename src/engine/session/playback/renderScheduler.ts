import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SessionState } from '../state/state.ts';
import { createVirtualClock, type FrameScheduler, type VirtualClock } from './core/clock.ts';
import { getApparentSpeed } from './pacing/pace.ts';

/**
 * How often a component updates while the run moves fast: 'close' is for diagrams, and the slower
 * 'legible' is for text. 'log' is as fast as 'close', but all its components render in the same
 * frame, because the log and the state machines show the same facts.
 */
export type RenderPace = 'close' | 'log' | 'legible';

const FRAMES_BETWEEN_RENDERS: Readonly<Record<RenderPace, number>> = {
  close: 4,
  log: 4,
  legible: 18,
};

/** The run counts as idle after this many frames without a rapid step. */
const IDLE_AFTER_FRAMES = 8;
/**
 * The number of frames between renders during *Run until*. Components take turns, so each renders
 * only about once a second, which is enough because nobody watches the individual steps.
 */
const FAST_FORWARD_FRAME_INTERVAL = 6;

/**
 * The number of frames without a change after which off-screen components are brought up to date.
 */
const CATCH_UP_AFTER_FRAMES = 20;

/** Steps fewer than this many frames apart cannot be seen individually. */
const BLUR_FRAMES = 6;

/**
 * The largest cursor move, in events, that is rendered as an ordinary step. A longer move means
 * that the user is scrubbing, and is rendered as fast-forward.
 */
const LEAP_EVENTS = 50;
/**
 * The playback speed at or above which messages that take less than a frame are no longer animated.
 */
const FAST_FORWARD_SPEED = 2;
const FRAME_MS = 16;
/** During fast-forward, animation resumes after this many frames without an event. */
const ANIMATE_AFTER_FRAMES = 30;

/** The highest playback speed at which captions change slowly enough to be read. */
const READING_SPEED = 0.02;

/**
 * Whether this state change shows a new caption at a readable speed. All components then render at
 * once instead of taking turns, so that the caption and its diagram appear together.
 */
function isNewCaption(now: SessionState, before: SessionState): boolean {
  const speed = now.player === 'autoplaying' ? getApparentSpeed(now) : now.speed;
  // The phases of a routine request share one caption.
  const isNewPhase =
    now.captionTopic === 'routine' &&
    now.snapshot.facts.instances !== before.snapshot.facts.instances;
  return (isNewPhase || now.captionTopic !== before.captionTopic) && speed <= READING_SPEED;
}

function shouldFastForward(now: SessionState, before: SessionState): boolean {
  const { playing, player, speed, eventIndex, snapshot } = now;
  if (!playing) return Math.abs(eventIndex - before.eventIndex) > LEAP_EVENTS;
  return (
    player === 'runningToGoal' ||
    (speed >= FAST_FORWARD_SPEED && speed * FRAME_MS > snapshot.world.weather.delay[1])
  );
}

/**
 * Whether a state change needs no immediate render. That is so if only the hovered item or the
 * progress of a long task has changed.
 */
function canWait(now: SessionState, before: SessionState): boolean {
  const keys = Object.keys(now) as (keyof SessionState)[];
  return keys.every((key) => key === 'hover' || key === 'work' || now[key] === before[key]);
}

/**
 * Decides when components render. After a user action, all render immediately. While the run moves
 * fast, during playback or with a key held down, one component renders per frame, and text less
 * often than diagrams. An off-screen component waits until the run stops changing.
 */
export interface RenderScheduler {
  /** Brings every component up to date, for code that is about to read the page. */
  catchUp(): void;
  createThrottledSession(pace: RenderPace): ThrottledSession;
  /**
   * Declares that the next step is one of a rapid series, as when a key is held down, so that
   * rendering is throttled.
   */
  markRapidStep(): void;
  /** Marks the next step as part of a drag, which the diagrams follow in the next frame. */
  markDragStep(): void;
}

/** A throttled copy of the session's store and clock, from which one component renders. */
export interface ThrottledSession extends SessionToRender {
  /**
   * Starts updates when the component mounts.
   * @returns a function that stops them
   */
  attach(): () => void;
  setInView(isInView: boolean): void;
}

export interface SessionToRender {
  readonly store: StoreApi<SessionState>;
  readonly clock: VirtualClock;
}

interface Subscriber extends SessionToRender {
  readonly pace: RenderPace;
  /** The number of the first frame in which the component may render again. */
  due: number;
  isInView: boolean;
  /** The session state that the component last rendered. */
  shown: SessionState | null;
}

const isJoint = ({ pace }: Subscriber): boolean => pace === 'log';

export function createRenderScheduler(
  session: SessionToRender,
  frames: Pick<FrameScheduler, 'request'>,
): RenderScheduler {
  const subscribers = new Set<Subscriber>();
  let frameCount = 0;
  let lastStep = 0;
  let hurriedUntil = 0;
  let isAwake = false;
  let isBlurred = false;
  let isFastForwarding = false;
  let isDragged = false;
  let framesUntilCatchUp = 0;
  let isCatchUpRequested = false;

  const isPlaying = () => session.store.getState().playing;
  const isHurried = () => frameCount < hurriedUntil;
  const isRunningToGoal = () => session.store.getState().player === 'runningToGoal';

  function draw(subscriber: Subscriber): void {
    subscriber.due = frameCount + FRAMES_BETWEEN_RENDERS[subscriber.pace];
    subscriber.clock.set(session.clock.now());
    subscriber.shown = session.store.getState();
    subscriber.store.setState(subscriber.shown, true);
  }

  function drawAll(): void {
    isFastForwarding = false;
    const { scenario, trace } = session.store.getState();
    for (const subscriber of subscribers) {
      const { isInView, shown } = subscriber;
      // A component may lag behind within its run, but cannot query a run that is gone.
      if (isInView || shown?.scenario !== scenario || shown.trace.messages !== trace.messages)
        draw(subscriber);
    }
  }

  const findLagging = (): Subscriber | undefined =>
    [...subscribers].find(({ isInView, shown }) => !isInView && shown !== session.store.getState());

  function requestCatchUp(): void {
    if (isCatchUpRequested || !findLagging()) return;
    isCatchUpRequested = true;
    frames.request(() => {
      isCatchUpRequested = false;
      // One per frame, so that a click does not have to wait for all of them.
      const lagging = --framesUntilCatchUp <= 0 && findLagging();
      if (lagging) draw(lagging);
      requestCatchUp();
    });
  }

  /**
   * Renders the components whose turn has come in this frame:
   * - During playback every frame animates, so one component renders per frame, the longest waiting
   *   first.
   * - Between manual steps all diagrams render together, because nothing is moving and a frame
   *   costs the browser the same for several components as for one.
   * - During a drag the diagrams render in every frame, so any text that is due renders with them.
   */
  function drawDue(): void {
    const state = session.store.getState();
    const stale = [...subscribers].filter(({ isInView, shown }) => isInView && shown !== state);
    const due = stale.filter(({ due }) => due <= frameCount).sort((a, b) => a.due - b.due);
    if (isDragged) {
      const isTextDue = due.some(({ pace }) => pace === 'legible');
      stale.filter(({ pace }) => isTextDue || pace !== 'legible').forEach(draw);
      return;
    }
    const close = isPlaying() ? [] : due.filter(({ pace }) => pace !== 'legible');
    const turn = close.length > 0 ? close : due.slice(0, 1);
    const partners = turn.some(isJoint) ? stale.filter(isJoint) : [];
    new Set([...turn, ...partners]).forEach(draw);
  }

  function wake(): void {
    if (!isAwake) frames.request(frame);
    isAwake = true;
  }

  function frame(): void {
    frameCount++;
    isDragged &&= isHurried();
    isAwake = isPlaying() || isHurried();
    if (isAwake) {
      frames.request(frame);
      if (isFastForwarding && frameCount - lastStep > ANIMATE_AFTER_FRAMES) drawAll();
      else if (!isRunningToGoal() || frameCount % FAST_FORWARD_FRAME_INTERVAL === 0) drawDue();
    } else {
      isBlurred = false;
      drawAll();
    }
  }

  session.store.subscribe((now, before) => {
    if (now.playing) wake();
    const isStep = now.snapshot !== before.snapshot && now.trace.messages === before.trace.messages;
    if (isStep && (now.playing || isHurried())) {
      isBlurred = frameCount - lastStep < BLUR_FRAMES;
      isFastForwarding = shouldFastForward(now, before) || (isFastForwarding && !now.playing);
      lastStep = frameCount;
      if (isNewCaption(now, before)) drawAll();
    } else if (
      !(isFastForwarding || (isBlurred && frameCount - lastStep < BLUR_FRAMES)) ||
      !canWait(now, before)
    )
      drawAll();
    framesUntilCatchUp = CATCH_UP_AFTER_FRAMES;
    requestCatchUp();
  });

  // Animations follow the clock on every frame.
  session.clock.subscribe((now) => {
    if (isRunningToGoal() || isFastForwarding) return;
    if (isPlaying() || !isHurried())
      for (const { clock, isInView } of subscribers) if (isInView) clock.set(now);
  });

  function markRapidStep(): void {
    hurriedUntil = frameCount + IDLE_AFTER_FRAMES;
    wake();
  }

  return {
    catchUp: () => subscribers.forEach(draw),
    markRapidStep,
    markDragStep() {
      markRapidStep();
      isDragged = true;
    },
    createThrottledSession(pace) {
      const store = createStore(() => session.store.getState());
      const clock = createVirtualClock();
      clock.set(session.clock.now());
      const subscriber: Subscriber = { store, clock, pace, due: 0, isInView: true, shown: null };
      return {
        store,
        clock,
        attach() {
          subscribers.add(subscriber);
          draw(subscriber);
          return () => subscribers.delete(subscriber);
        },
        setInView(isInView) {
          if (isInView && !subscriber.isInView) draw(subscriber);
          subscriber.isInView = isInView;
          requestCatchUp();
        },
      };
    },
  };
}
