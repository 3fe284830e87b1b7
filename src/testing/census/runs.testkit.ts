// Generated runs of every part of the page that words its own captions. Scripts' captions are left out.

import { getAvailableBugs } from '#engine/scenario/bugCatalogue';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { getFeaturedBugs } from '#engine/session/experiments/featuredBugs';
import { takeOver } from '#engine/session/sandbox/byHand';
import {
  beginBallot,
  createNetworkScenario,
  handleMessage,
} from '#engine/session/sandbox/networkRun';
import { isScriptCaption } from '#engine/session/views/caption';
import { getCaptionBelowHoldUp, getHoldUp } from '#engine/session/views/holdUp';
import { getNextBallot, listWaitingMessages } from '#engine/snapshot/singleValue';
import { encodeReconfiguration } from '#protocols/shared/reconfiguration';
import { SLIDE_CLICKS } from '../../web/services/clicks/clickActions.ts';
import { openRun } from '../engine/narration/clicks.testkit.ts';
import { createFaults, createPicker } from '../engine/randomFaults.testkit.ts';
import { createRandomLogScenario } from '../engine/randomLogs.testkit.ts';
import { LESSON_IDS, loadBundled } from '../engine/scenario/catalogue.testkit.ts';
import { clickAtRandom } from '../engine/session/byHand.testkit.ts';
import { createLessonFixture } from '../engine/session/lessonPlayer.testkit.ts';

const FRUITS = ['pear', 'plum', 'fig', 'lime', 'kiwi'];

/**
 * Opens a run in the sandbox and returns functions that drive it. After each move, it passes the
 * caption to `note`, and also the line that says what is holding up the cluster.
 */
function openNotedRun({ protocol, pick, note, words }, options = {}) {
  const peers = pick([3, 3, 3, 3, 5, 5, 4]);
  const run = openRun({ protocol, peers, clerks: pick([1, 1, 2]), ...options });
  const { session, state } = run;
  session.updatePreferences({ words });
  const world = () => state().snapshot.world;
  let sent = 0;

  function look() {
    const now = state();
    note(getHoldUp(now)?.text, now.eventIndex);
    const hasOwnWords = now.captionTopic !== 'newRun' || now.scenario.script.length === 0;
    if (hasOwnWords && !isScriptCaption(now, session.record))
      note(getCaptionBelowHoldUp(now), now.eventIndex);
  }

  function act(event) {
    const lacksTarget = event.node === undefined && ['crash', 'restart'].includes(event.type);
    if (lacksTarget) return;
    run.act(event);
    look();
  }

  function propose(request) {
    act({ type: 'call', node: pick(world().nodes).address, request });
  }

  function request() {
    const { clerks } = world();
    if (clerks.length === 0) {
      const seq = Math.floor(sent / 2) + pick([0, 0, 0, 1]);
      const value = FRUITS[sent++ % FRUITS.length];
      propose(protocol === 'basic' ? { type: 'start', seq, value } : { type: 'propose', value });
      return;
    }
    const client = pick(clerks.length);
    if (clerks[client].state.value !== 'idle') return;
    run.call(client, pick(['put', 'put', 'append', 'get']), `${++sent}`);
    look();
  }

  function byPhase(count) {
    for (let left = count; left > 0 && run.goByPhase(1).length > 0; left--) look();
  }

  function byEvent(count) {
    for (let left = count; left > 0; left--) {
      const before = state().eventIndex;
      session.playback.stepToChange();
      if (state().eventIndex === before) return;
      look();
    }
  }

  function byFrame(count) {
    for (let left = count; left > 0 && state().playing; left--) {
      run.frames(1);
      look();
    }
  }

  function play() {
    session.playback.setSpeed(1);
    session.playback.autoplay();
    byFrame(150);
    session.playback.pause();
  }

  const faults = createFaults(world, act, pick);
  const { drop, toggleServer, togglePartition } = faults;
  const common = [drop, drop, toggleServer, toggleServer, togglePartition];
  const conditions = [{ loss: 0.2, replyLoss: 0.2 }, { duplicate: 0.3 }, { delay: [5, 30] }];
  const rare = [
    faults.suspend,
    faults.toggleLink,
    faults.toggleServerTwice,
    () => faults.disturbMessages(['hold', null, null]),
    () => faults.disturbMessages(['duplicate', null, null]),
    faults.releaseMessages,
    () => faults.setConditions(pick(conditions)),
    () => pick(3) === 0 && faults.riskDisk(),
  ];
  const all = [...common, ...common, ...rare];

  /**
   * Plays `turns` random turns. Each sends a request, performs one of `actions` or repairs the
   * faults, and then calls `advance`.
   */
  function wander(turns, actions, advance) {
    for (let left = turns; left > 0; left--) {
      if (pick(5) < 3) request();
      else pick([...actions, faults.repair, faults.repair])();
      advance();
    }
  }

  look();
  const moves = { propose, request, byPhase, byEvent, byFrame, play, wander };
  return { ...run, ...moves, world, look, faults, common, all };
}

/** For each protocol, the settings that enable extra rules, and so extra captions. */
const SETTINGS = {
  basic: [{ announce: 'once' }, { tellDone: 'all' }],
  multi: [{ preemption: 'pre-vote' }, { preemption: 'backoff' }, { sync: 'logs' }],
  pmmc: [{ improvements: ['lease'] }, { improvements: ['clearing'] }, { preemption: 'backoff' }],
};

function playNetworkGame({ session, state, look }, pick) {
  const peers = pick([3, 3, 5]);
  session.open(createNetworkScenario(peers), null);
  look();
  for (let click = 0; click < 50; click++) {
    const { snapshot } = state();
    const waiting = listWaitingMessages(snapshot);
    const id = waiting[pick(waiting.length || 1)]?.id;
    const node = 1 + pick(peers);
    const choice = id === undefined ? 1 + pick(3) : pick(32);
    const isDown = snapshot.world.nodes[node - 1].status === 'crashed';
    const ballot = getNextBallot(snapshot, node);
    const act = (event) => session.actions.performByHand(event, '');
    if (choice === 0 || (choice < 4 && isDown))
      act({ type: isDown ? 'restart' : 'crash', node, storage: 'kept' });
    else if (choice < 4 && !ballot.obstacle) beginBallot(session, ballot);
    else if (choice === 4) act({ type: 'duplicate', wire: id });
    else if (choice > 4) handleMessage(session, choice < 7 ? 'drop' : 'deliver', id);
    look();
  }
}

function playByHand({ session, look }, pick) {
  takeOver(session);
  for (let click = 0; click < 80; click++) {
    look();
    clickAtRandom(session, pick);
  }
}

/**
 * Opens a random slide of a lesson, and drops a message or crashes a server there. It then steps
 * through the resulting branch (a what-if) to its end, and records each caption.
 */
function playWhatIf(scenario, { pick, note, words }) {
  const { session, state, telling } = createLessonFixture(scenario);
  session.updatePreferences({ words });
  telling.goToSlide(pick(state().lesson.slides));
  const { snapshot, trace } = state();
  const { nodes, sent } = snapshot.world;
  const message = pick(trace.messages.slice(0, sent).slice(-8));
  if (!message || pick(4) === 0)
    SLIDE_CLICKS.atServer(snapshot, pick(nodes).address)?.perform(session);
  else if (snapshot.world.wires.some(({ id }) => id === message.id))
    SLIDE_CLICKS.atMessage(snapshot, message.id)?.perform(session);
  else SLIDE_CLICKS.atPastMessage(session.record, message)?.perform(session);
  if (!state().lesson.leftAtEvent) return;
  note(telling.describeStop(), state().eventIndex);
  for (let left = 30; left > 0 && !telling.hasWhatIfEnded(); left--) {
    telling.next();
    note(telling.describeStop(), state().eventIndex);
  }
}

const listLessons = (protocol) =>
  LESSON_IDS.map(loadBundled).filter(
    ({ cluster, challenge }) => cluster.protocol === protocol && !challenge,
  );

/**
 * Functions that each imitate one way of using the page, so that its captions can be collected.
 * Their argument `open(options)` opens a new run in the sandbox.
 */
const GENERATORS = {
  /**
   * Imitates a first visit: a few requests, and one or two clicks that drop a message or crash a
   * server.
   */
  firstVisit(open, { pick }) {
    const run = open();
    const finish = pick([() => run.byPhase(20), run.play]);
    run.request();
    finish();
    for (let left = 1 + pick(2); left > 0; left--) {
      run.request();
      if (pick(3) === 0) run.request();
      run.byPhase(pick(5));
      pick(run.common)();
      finish();
    }
    run.faults.repair();
    finish();
  },
  stops(open, { pick }) {
    const run = open();
    run.wander(12, run.all, () => run.byPhase(pick([1, 2, 12, 12])));
  },
  /** Captions quote the timers only while the timeline is drawn to scale. */
  toScale(open) {
    const run = open();
    run.request();
    run.byPhase(20);
    run.wander(8, run.common, () => {
      run.session.lookAt({ axis: 'time' });
      run.byPhase(12);
    });
  },
  events(open, { pick }) {
    const run = open({ clerks: pick([0, 1, 2, 2]) });
    run.wander(10, run.all, () => run.byEvent(pick([2, 6, 25, 25])));
  },
  proposals(open, { pick }) {
    const run = open({ clerks: 0 });
    run.wander(8, run.all, () => run.byPhase(pick([0, 1, 2, 12])));
  },
  library(open, { pick, protocol }) {
    if (protocol !== 'basic') return;
    const run = open({ clerks: 0 });
    function done() {
      const seq = pick(3);
      for (const node of run.faults.listUp()) {
        if (pick(4) > 0) run.act({ type: 'call', node, request: { type: 'done', seq } });
        run.look();
      }
    }
    run.wander(14, [...run.common, done, done, done, done], () => {
      run.byPhase(pick([0, 2, 12, 12]));
      run.session.callStatus({ server: pick(run.faults.listUp()) ?? 1, seq: pick(4) });
      run.look();
    });
  },
  bugs(open, { pick, protocol }) {
    const run = open({ clerks: 2 });
    const bugs = pick(2) ? getFeaturedBugs(protocol) : getAvailableBugs({ protocol, clerks: 2 });
    run.act({ type: 'rules', broken: [pick([...bugs]).id] });
    const byPhase = () => run.byPhase(pick([0, 1, 2, 12]));
    const byEvent = () => run.byEvent(pick([0, 3, 25]));
    run.wander(10, [...run.common, run.faults.toggleServerTwice], pick(3) ? byPhase : byEvent);
  },
  settings(open, { pick, protocol, seed }) {
    const run = open();
    const { scenario } = run.state();
    const settings = SETTINGS[protocol][seed % SETTINGS[protocol].length];
    run.session.open({ ...scenario, cluster: { ...scenario.cluster, ...settings } }, null);
    // Heartbeats and leases change nothing that is drawn, so only single steps show their sentences.
    function byStep() {
      for (let left = 40; left > 0; left--) {
        run.step();
        run.look();
      }
    }
    run.wander(8, run.common, () => (pick(2) ? byStep() : run.byPhase(12)));
  },
  reconfiguration(open, { pick, protocol }) {
    if (protocol !== 'pmmc') return;
    const run = open({ peers: 5 });
    function reconfigure() {
      const acceptors = pick([
        [1, 2, 3],
        [2, 3, 4],
        [3, 4, 5],
      ]);
      run.propose({ type: 'propose', value: encodeReconfiguration({ acceptors }) });
    }
    reconfigure();
    run.wander(10, [...run.common, reconfigure], () =>
      pick(3) ? run.byPhase(12) : run.byEvent(25),
    );
  },
  experiments(open, { pick, protocol }) {
    const run = open();
    const scenario = pick(4)
      ? createExperimentScenario(pick([...getExperiments(protocol)]), run.state().scenario.cluster)
      : loadBundled(getBugLessonId(protocol, pick([...getFeaturedBugs(protocol)]).id));
    playExperiment(run.session, scenario);
    run.byFrame(2);
    run.session.playback.pause();
    if (pick(3) === 0) {
      run.byPhase(pick(10));
      pick(run.common)();
    }
    run.byPhase(40);
  },
  firstLogs(open, { pick, protocol, seed }) {
    if (protocol === 'pmmc') return;
    const scenario = createRandomLogScenario(protocol, seed);
    const run = open({ peers: scenario.cluster.peers });
    run.session.open(scenario, null);
    run.look();
    pick([() => run.byPhase(30), () => run.byEvent(40), run.play])();
    run.wander(3, run.common, () => run.byPhase(12));
  },
  keepSending(open, { pick, seed }) {
    // One such run costs as much as ten others.
    if (seed % 4 > 0) return;
    const run = open();
    run.session.playback.setSpeed(0.1);
    run.session.playback.setKeepSending(true);
    const faults = createFaults(run.world, (event) => run.session.actions.perform(event, ''), pick);
    run.byFrame(30 + pick(30));
    pick([faults.drop, faults.toggleServer, faults.toggleServer, faults.togglePartition])();
    run.byFrame(100 + pick(100));
    faults.repair();
    run.byFrame(200);
  },
  beTheNetwork(open, { pick, protocol }) {
    const play = { basic: playNetworkGame, multi: playByHand }[protocol];
    for (let game = 0; play && game < 3; game++) play(open(), pick);
  },
  whatIfs(_open, context) {
    const lessons = listLessons(context.protocol);
    for (let left = 4; left > 0; left--) playWhatIf(context.pick(lessons), context);
  },
};

/**
 * Plays each kind of generated run in each protocol, and returns a map from every caption shown to
 * the run and event where it first appeared.
 */
export function collectCaptions(seed, words = 'papers') {
  const captions = new Map();
  for (const protocol of ['basic', 'multi', 'pmmc'])
    for (const [name, generate] of Object.entries(GENERATORS)) {
      function note(text, eventIndex) {
        if (text && !captions.has(text))
          captions.set(text, `seed ${seed}, ${protocol}, ${name}, event ${eventIndex}`);
      }
      const context = { protocol, seed, words, note, pick: createPicker(protocol, name, seed) };
      generate((options) => openNotedRun(context, options), context);
    }
  return captions;
}
