import { createMachine, type EventFrom } from 'xstate';

/** The rules by which a screen, such as the sandbox or a presentation, plays its run. */
export interface PlaybackPolicy {
  /** Whether playback starts by itself after the user's action, or waits for *Next*. */
  readonly afterAction: 'plays' | 'waits';
  /**
   * What the *Play* button does: it either runs the simulation's clock, or presses a presentation's
   * *Next* at intervals.
   */
  readonly playDrives: 'clock' | 'next';
  /** Whether automatic playback slows down so that each caption can be read (see `leg.ts`). */
  readonly pacesStops: boolean;
}

export const DEFAULT_POLICY: PlaybackPolicy = {
  afterAction: 'plays',
  playDrives: 'clock',
  pacesStops: false,
};

type Event =
  /** Another run is opened. */
  | { type: 'OPEN'; isLesson: boolean }
  /** The replay of a stored run begins. */
  | { type: 'LOAD' }
  /** The cursor is moved, as by Step, Next or the slider. */
  | { type: 'MOVE' }
  /** A cursor move has turned out to need more than one frame of simulation. */
  | { type: 'MOVE_IS_LONG' }
  /** A replay or a long move is complete. */
  | { type: 'ARRIVE' }
  /** *Go to end* has finished a run that was not playing. */
  | { type: 'FINISH' }
  /** Nothing more will happen until the user acts. */
  | { type: 'REST' }
  /** The user has clicked on a diagram, and expects to see the result. */
  | { type: 'EXPECT_ACTION' }
  /**
   * The user has pressed *Play*. This starts automatic playback even on a screen where a user's
   * action does not start it.
   */
  | { type: 'PLAY_STOPS' }
  /** The user gives up on whatever is running. Unlike PAUSE, this also ends a replay. */
  | { type: 'CANCEL' }
  | { type: 'PAUSE' | 'PLAY' | 'AUTOPLAY' | 'START_SLIDESHOW' | 'RUN_TO_GOAL' }
  /**
   * The playback policy has changed, because another screen is shown or *Keep sending* was turned
   * off. The new policy is already in the context.
   */
  | { type: 'NEW_POLICY' };

type Guard = { type: 'actionsPlay' | 'actionsWait' | 'playDrivesClock' | 'playDrivesNext' };

/**
 * The state machine for the playback mode, which all screens share. It only decides which
 * transitions are allowed. The per-frame work is done by loops that run for as long as the machine
 * stays in their state.
 */
export const playerMachine = createMachine({
  types: {} as { context: { policy: PlaybackPolicy }; events: Event; guards: Guard },
  id: 'player',
  context: { policy: DEFAULT_POLICY },
  initial: 'ready',
  on: {
    OPEN: '.ready',
    LOAD: '.loading',
    CANCEL: '.paused',
    PAUSE: '.paused',
    MOVE: '.paused',
    REST: [{ guard: 'actionsPlay', target: '.resting' }, { target: '.paused' }],
    PLAY: { guard: 'playDrivesClock', target: '.playing' },
    AUTOPLAY: { guard: 'actionsPlay', target: '.autoplaying' },
    PLAY_STOPS: '.autoplaying',
    START_SLIDESHOW: { guard: 'playDrivesNext', target: '.slideshow' },
    RUN_TO_GOAL: '.runningToGoal',
  },
  states: {
    /**
     * A stored run is being replayed. Requests to play, pause or move the cursor are ignored,
     * because an interruption would lose the rest of the run.
     */
    loading: {
      on: {
        ARRIVE: 'ready',
        PAUSE: {},
        MOVE: {},
        REST: {},
        PLAY: {},
        AUTOPLAY: {},
        PLAY_STOPS: {},
        START_SLIDESHOW: {},
        RUN_TO_GOAL: {},
      },
    },
    /** Playback is stopped, although the user has neither paused nor stepped. */
    ready: { on: { EXPECT_ACTION: { guard: 'actionsPlay', target: 'resting' } } },
    /** The user has paused or is stepping, so an action does not start playback either. */
    paused: { on: { MOVE_IS_LONG: 'goingToStop', FINISH: 'ready' } },
    /**
     * The run is being simulated up to a distant event or slide, which is shown once it is reached.
     */
    goingToStop: { on: { ARRIVE: 'paused' } },
    /** The clock runs at the chosen speed, also while nothing happens. */
    playing: {
      on: {
        NEW_POLICY: { guard: 'playDrivesNext', target: 'paused' },
        OPEN: { guard: ({ event }) => !event.isLesson },
      },
    },
    /** The clock skips waits and slows down at important events, until the run becomes idle. */
    autoplaying: { on: { NEW_POLICY: { guard: 'actionsWait', target: 'paused' } } },
    /**
     * Automatic playback has ended because the run is idle. The user's next action starts it again.
     */
    resting: { on: { NEW_POLICY: { guard: 'actionsWait', target: 'paused' } } },
    /**
     * A slideshow presses *Next* at reading speed. That moves the cursor and may open a lesson's
     * next run, so neither of those ends this state.
     */
    slideshow: {
      on: { NEW_POLICY: { guard: 'playDrivesClock', target: 'paused' }, MOVE: {}, OPEN: {} },
    },
    /** Run until: the run advances at full speed until a condition holds. */
    runningToGoal: { on: { NEW_POLICY: { guard: 'playDrivesNext', target: 'paused' } } },
  },
}).provide({
  guards: {
    actionsPlay: ({ context }) => context.policy.afterAction === 'plays',
    actionsWait: ({ context }) => context.policy.afterAction === 'waits',
    playDrivesClock: ({ context }) => context.policy.playDrives === 'clock',
    playDrivesNext: ({ context }) => context.policy.playDrives === 'next',
  },
});

export type PlayerState =
  | 'loading'
  | 'ready'
  | 'paused'
  | 'goingToStop'
  | 'playing'
  | 'autoplaying'
  | 'resting'
  | 'slideshow'
  | 'runningToGoal';
export type PlayerEvent = EventFrom<typeof playerMachine>;

export const isClockRunning = (state: PlayerState): boolean =>
  state === 'playing' || state === 'autoplaying' || state === 'runningToGoal';

/** Whether playback will start or continue by itself after the user's next action. */
export const isAutoplayOn = (state: PlayerState): boolean =>
  state === 'autoplaying' || state === 'resting';
