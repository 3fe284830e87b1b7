import { readFileSync } from 'node:fs';
import { cross, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getFirstRetainedVote, getNodeKvState } from '#protocols/registry/serverQueries';
import { anyOf, says } from '#testing/captions.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { buildLogModel } from '../../../web/diagrams/log/model/buildLogModel.ts';
import { RUNNING_LOG_OPTIONS } from '../../../web/diagrams/log/model/runningLog.ts';
import { SANDBOX_NOTES } from '../../../web/diagrams/log/model/sandboxNotes.ts';
import { getPace } from '../../../web/diagrams/pace.ts';
import { getFocusedLanes } from '../../../web/diagrams/timeline/model/focusedTimeline.ts';
import { SANDBOX_CLICKS } from '../../../web/services/clicks/clickActions.ts';
import { getSlides } from '../../history/slides.ts';
import { resolveSlideHighlight } from '../../narration/facts/focus/slideHighlight.ts';
import { formatValueLabel } from '../../narration/facts/valueBadges.ts';
import { getBugLessonId } from '../../scenario/bugLesson.ts';
import { encodeScenario } from '../../scenario/format/encode.ts';
import { decodeScenario, type Scenario } from '../../scenario/format/index.ts';
import { runToVerdict } from '../../scenario/verdict.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { getApparentSpeed } from '../playback/pacing/pace.ts';
import { createReader } from '../playback/pacing/readingTime.ts';
import { createSandboxScenario } from '../sandbox/newRun.ts';
import { getShownPicture } from '../state/lookBack.ts';
import { DEFAULT_POLICY } from '../state/playerMachine.ts';
import { getCaption } from '../views/caption.ts';
import { createExperimentScenario, getExperiments, playExperiment } from './experiments.ts';
import { getFeaturedBugs } from './featuredBugs.ts';

const FRAMES_PER_SECOND = 20;

function start(scenario: Scenario) {
  const { session, frames, state } = createTestSession(createSandboxScenario());
  session.playback.setPolicy({ ...DEFAULT_POLICY, pacesStops: true });
  playExperiment(session, scenario);
  const caption = (): string => getCaption(state());
  /** Returns the caption of each frame. */
  function playOn(onFrame = (): void => {}): string[] {
    const captions = [caption()];
    while (state().playing && captions.length < 90 * FRAMES_PER_SECOND) {
      frames(1);
      onFrame();
      captions.push(caption());
    }
    return captions;
  }
  function put(): void {
    const servers = state().snapshot.world.nodes.map(({ address }) => address);
    const call = { op: 'put', key: 'k', value: 'v', servers } as const;
    const node = state().snapshot.world.clerks[0]?.address ?? 0;
    session.actions.perform({ type: 'call', node, request: { type: 'call', call } }, '');
  }
  return { session, state, frames, playOn, put };
}

function expectSameCaptionsInOnePicture(scenario: Scenario): void {
  const { session, state, playOn } = start(scenario);
  const { eventIndex } = state();
  const pictures = new Set([getShownPicture(state(), false)]);
  const played = playOn(() => pictures.add(getShownPicture(state(), false)));
  const end = state().eventIndex;
  session.playback.seek(eventIndex);
  const stepped = [getCaption(state())];
  while (state().eventIndex < end && session.playback.nextPhase())
    stepped.push(getCaption(state()));
  expect([...new Set(stepped)]).toEqual([...new Set(played)]);
  expect(pictures.size).toBe(1);
}

function loadBug(protocol, id): Scenario {
  const file = `public/scenarios/${getBugLessonId(protocol, id)}.json`;
  const decoded = decodeScenario(readFileSync(file, 'utf8'));
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.scenario;
}

test('an experiment’s crash survives drops before it', { tags: ['slow'] }, () => {
  const experiment = getExperiments('multi').find(({ title }) => title === 'Make a hole');
  const scenario = createExperimentScenario(experiment, { protocol: 'multi', peers: 3 });
  const { session, state, playOn } = start(scenario);
  const listCrashes = () =>
    state()
      .trace.actions.map((at) => session.record.eventAt(at))
      .filter(({ type }) => type === 'crash');
  playOn();
  const crashes = listCrashes();
  expect(crashes).toHaveLength(1);
  for (const to of [1, 2, 3].filter((server) => server !== crashes[0].node)) {
    const accept = state().trace.messages.find(
      (one) => one.to === to && one.message.kind === 'p2a' && getMessageSlot(one.message) === 2,
    );
    SANDBOX_CLICKS.atPastMessage(session.record, accept).perform(session);
    session.playback.autoplay();
    playOn();
    expect(state().trace.messages[accept.id - 1].fate).toBe('dropped');
    expect(listCrashes()).toEqual(crashes);
  }
});

test.each(getExperiments('basic'))(
  '$title waits at its first stop without Play after sending',
  (experiment) => {
    const { session, frames, state } = createTestSession(createSandboxScenario());
    const scenario = createExperimentScenario(experiment, state().scenario.cluster);
    const played = start(scenario);
    session.setRequestOptions({ ...state().requestOptions, autoplay: false });
    playExperiment(session, scenario);
    frames(10 * FRAMES_PER_SECOND);
    expect(played.state().playing).toBe(true);
    expect(state()).toMatchObject({ playing: false, eventIndex: played.state().eventIndex });
    expect(getCaption(state())).toBe(played.playOn()[0]);
  },
);

test.each(getExperiments('multi'))('$title keeps the setting to exchange logs', (experiment) => {
  const scenario = createExperimentScenario(experiment, {
    protocol: 'multi',
    peers: 3,
    sync: 'logs',
  });
  expect(scenario.cluster.sync).toBe('logs');
  expect(runToVerdict(scenario)).toMatchObject({ verdict: 'pass' });
});

const createNamed = (protocol, title, peers = 3): Scenario =>
  createExperimentScenario(
    getExperiments(protocol).find((one) => one.title === title),
    { protocol, peers },
  );

function goToEnd(scenario: Scenario) {
  const { session, state, frames } = start(scenario);
  session.playback.finish();
  frames(50);
  return { ...state(), caption: getCaption(state()) };
}

test('in the race, S1’s accept is rejected before the winner sends its own', {
  tags: ['slow'],
}, () => {
  const { session, state, playOn } = start(createNamed('basic', 'Race two proposers'));
  const captions = [...new Set(playOn())];
  expect(captions.join()).toMatch(
    /S1 sends accept.*rejects? accept 1.S1.*S3 sends accept.*won, because a majority voted/,
  );
  expect(getLogCell(state().snapshot, 2, 0).state).toBe('decided');
  session.playback.finish();
  expect(getCaption(state())).toBe(captions.at(-1));
});

test('Go to end plays past a script whose client still waits, and gives the outcome', {
  tags: ['slow'],
}, () => {
  const race = createNamed('pmmc', 'Race two proposers');
  const lastRequest = race.script.findLastIndex(({ verb }) => verb === 'call');
  const end = race.script.findIndex(({ verb }, at) => verb === 'say' && at > lastRequest);
  const { caption } = goToEnd({ ...race, script: race.script.slice(0, end + 1) });
  expect(caption).toMatch(/^a=x lost slot 1/);
});

const CONTESTS = [
  ['basic', 'Race two proposers'],
  ['basic', 'Crash the proposer'],
  ...PROTOCOL_NAMES.map((protocol) => [protocol, 'Split the network']),
];

test.each(sampleCases(cross(CONTESTS, [9, 3, 4], (contest, peers) => [...contest, peers])))(
  'in %s, %s with %i servers ends on its contest in Ballots, with every client answered',
  { tags: ['slow'] },
  (protocol, title, peers) => {
    const scenario = createNamed(protocol, title, peers);
    const end = goToEnd(scenario);
    expect(end.caption).toBe(getSlides(scenario).at(-1).text);
    expect(getShownPicture(end, false)).toBe('ballots');
    expect(end.getCurrentSlot()).toBe(getProtocol(protocol).first);
    expect(end.snapshot.facts.calls.map(({ returnedAt }) => returnedAt !== null)).toEqual([
      true,
      true,
    ]);
  },
);

const CRASHES = [
  ['basic', 'Crash the proposer', 'a=x'],
  ['multi', 'Crash the leader', 'a=1'],
  ['pmmc', 'Crash the leader', 'a=1'],
];

test.each(sampleCases(cross(CRASHES, range(3, 10), (crash, peers) => [...crash, peers])))(
  'in %s, %s ends by pointing at a promise that carried %s, with %i servers',
  { tags: ['slow'] },
  (protocol, title, value, peers) => {
    const { snapshot, lesson, trace, caption } = goToEnd(createNamed(protocol, title, peers));
    const { messages } = resolveSlideHighlight(snapshot, lesson.point, trace.messages);
    const promise = trace.messages.find(
      ({ id, message }) => messages.has(id) && describeMessage(message).category === 'promise',
    );
    expect(promise.fate).toBe('received');
    expect(caption).toContain(`S${promise.from}’s promise`);
    const { reports } = describeMessage(promise.message);
    expect(reports.map((one) => formatValueLabel(one.value))).toEqual([value]);
  },
);

describe.each(PROTOCOL_NAMES)('%s', (protocol) => {
  const experiments = getExperiments(protocol);
  const create = (title: string, peers = 3): Scenario => createNamed(protocol, title, peers);
  const titles = experiments.map(({ title }) => title);

  describe.each(titles)('%s', (title) => {
    function expectTrueCaptions(peers: number): void {
      const scenario = create(title, peers);
      expect(scenario.cluster).toMatchObject({ protocol, peers: Math.max(3, peers) });
      expect(runToVerdict(scenario)).toMatchObject({ verdict: 'pass' });
      expect(decodeScenario(encodeScenario(scenario))).toEqual({ ok: true, scenario });
      expect(scenario.script.at(-1)).toMatchObject({ verb: 'say', arg: { expect: {} } });
    }

    test('its captions are true with the fewest servers', () => expectTrueCaptions(1));

    test('its captions are true with more servers', { tags: ['slow'] }, () => {
      for (const peers of sampleCases([5, 4, 6, 7, 8, 9])) expectTrueCaptions(peers);
    });

    // A duel answers nobody until the user switches on backoff (duel.test.ts).
    const answersClients = title !== 'Duel';

    test.runIf(answersClients)(
      'after one Go to end, every request is answered, and a store has every key',
      {
        tags: ['slow'],
      },
      () => {
        const { facts, world } = goToEnd(create(title)).snapshot;
        const keys = [...new Set(facts.calls.map(({ key }) => key))].sort();
        const stores = world.nodes.map((node) =>
          getNodeKvState(node)
            ?.database.map(([key]) => key)
            .sort(),
        );
        expect(keys.length).toBeGreaterThan(0);
        expect(facts.calls.filter(({ returnedAt }) => returnedAt === null)).toEqual([]);
        expect(stores).toContainEqual(keys);
      },
    );

    test.each([3, 5])(
      'with %i servers, no stop repeats or is routine, and the conclusion is the last',
      { tags: ['slow'] },
      (peers) => {
        const scenario = create(title, peers);
        const { session, state } = start(scenario);
        const captions = [getCaption(state())];
        while (session.playback.nextPhase()) {
          captions.push(getCaption(state()));
          const kind = state().lesson.isAtSlideStart
            ? 'caption'
            : state().captionTopic.parts?.[0].kind;
          expect(['min', 'request', 'decided'], captions.at(-1)).not.toContain(kind);
        }
        expect([...new Set(captions)]).toEqual(captions);
        expect(captions.at(-1)).toBe(getSlides(scenario).at(-1).text);
      },
    );

    test('Play and Next phase show the same captions, in one picture', { tags: ['slow'] }, () => {
      expectSameCaptionsInOnePicture(create(title));
    });

    test('it shows every caption for its reading time, ends on the last, and Put still works', {
      tags: ['slow'],
    }, () => {
      const scenario = create(title);
      const { state, playOn, put } = start(scenario);
      const captions = playOn();
      const texts = getSlides(scenario).map(({ text }) => text);
      expect([...new Set(captions)].filter((text) => texts.includes(text))).toEqual(texts);
      expect(captions.at(-1)).toBe(texts.at(-1));
      const getNeededMs = createReader();
      for (const text of [...new Set(captions)].slice(0, -1)) {
        const shownMs = (1000 * captions.filter((one) => one === text).length) / FRAMES_PER_SECOND;
        expect(shownMs, text).toBeGreaterThanOrEqual(getNeededMs(text));
      }
      expect(captions.length / FRAMES_PER_SECOND).toBeGreaterThan(10);
      // A run that stops only at its captions stands still while they are read.
      const maxWithCaptionsOnly = getProtocol(protocol).hasLeader ? 50 : 40;
      const maxSeconds = scenario.playback.captionsOnly ? maxWithCaptionsOnly : 35;
      expect(captions.length / FRAMES_PER_SECOND).toBeLessThan(maxSeconds);
      if (!answersClients) return;
      put();
      expect(playOn().at(-1)).toMatch(
        anyOf(/k=v (was chosen|chosen|once)/, says.answered({ value: 'k=v' })),
      );
      expect(state().snapshot.facts.calls.at(-1).returnedAt).not.toBeNull();
      expect(state().snapshot.violations).toEqual([]);
    });
  });

  test.each(sampleCases(cross(titles, [1, 2, 3], [2, 100])))(
    '%s is an ordinary run after a crash or restart of S%i at frame %i',
    { tags: ['slow'] },
    (title, node, frame) => {
      const { session, state, frames, playOn } = start(create(title));
      frames(frame);
      const getStatus = () => state().snapshot.world.nodes[node - 1].status;
      const type = getStatus() === 'crashed' ? 'restart' : 'crash';
      session.actions.perform({ type, node }, '');
      expect(getStatus()).toBe(type === 'crash' ? 'crashed' : 'up');
      const notices: string[] = [];
      const captions = playOn(() => notices.push(state().toast?.text ?? ''));
      const talk = [...captions, ...notices].filter((text) => /script|Time advances/.test(text));
      expect(talk).toEqual([]);
      expect(state().playing).toBe(false);
    },
  );

  test.each(['Race two proposers', 'Make a hole'])(
    '%s does not speak of Min',
    { tags: ['slow'] },
    (title) => {
      const { state, playOn } = start(create(title));
      expect(playOn().join()).not.toMatch(/\bMin\b|garbage/);
      const labels = getProtocolLabels(protocol);
      const { notes, rows } = buildLogModel({ ...state(), labels, ...RUNNING_LOG_OPTIONS });
      const marks = rows.flatMap(({ holdUp }) => holdUp ?? []);
      expect([...notes, ...marks]).toEqual([]);
    },
  );

  test('the hole is drawn before the no-op', { tags: ['slow'] }, () => {
    const { state, playOn } = start(create('Make a hole'));
    const seen = new Set<string>();
    const slot = getProtocol(protocol).hasLeader ? 1 : 2;
    playOn(() => {
      for (const server of [1, 2, 3]) {
        const cell = getLogCell(state().snapshot, server, slot);
        if (cell.hole) seen.add('hole');
        if (cell.state === 'decided') seen.add(cell.value ?? '');
      }
    });
    expect([...seen]).toEqual(['hole', 'no-op']);
  });

  test('a restart and a Put of the user’s own free what was kept', { tags: ['slow'] }, () => {
    const { session, state, playOn, put } = start(create('Block garbage collection'));
    while (!getCaption(state()).includes('must keep')) session.playback.nextPhase();
    const down = state().snapshot.world.nodes.find(({ status }) => status === 'crashed');
    session.actions.perform({ type: 'restart', node: down?.address ?? 0 }, '');
    session.playback.autoplay();
    playOn();
    put();
    playOn();
    for (const { state: server } of state().snapshot.world.nodes)
      expect(server && getFirstRetainedVote(server)).toBeGreaterThan(
        getProtocol(protocol).first + 1,
      );
  });

  test('the hole ends without a note on the duplicate table', { tags: ['slow'] }, () => {
    const labels = getProtocolLabels(protocol);
    const end = goToEnd(create('Make a hole'));
    const { notes } = buildLogModel({
      ...end,
      labels,
      ...RUNNING_LOG_OPTIONS,
      notes: SANDBOX_NOTES,
    });
    expect(notes.map(({ text }) => text).join()).not.toContain('duplicate');
  });

  test('the outcome is not claimed once the user has interfered', { tags: ['slow'] }, () => {
    const scenario = create('Race two proposers');
    const { session, frames, playOn } = start(scenario);
    frames(5);
    session.actions.perform({ type: 'crash', node: 3 }, '');
    expect(playOn()).not.toContain(getSlides(scenario).at(-1)?.text);
  });

  describe.each(getFeaturedBugs(protocol))('the bug $id', ({ id }) => {
    test('Play and Next phase show the same captions, in one picture', { tags: ['slow'] }, () => {
      expectSameCaptionsInOnePicture(loadBug(protocol, id));
    });

    test('two chosen values are shown in Ballots, and a stale read in Messages', () => {
      const scenario = loadBug(protocol, id);
      const expected = scenario.cluster.clerks > 0 ? 'messages' : 'ballots';
      expect(getShownPicture(start(scenario).state(), false)).toBe(expected);
    });

    test('a message arrives after each stop that the script has no caption for', () => {
      const { session, state } = start(loadBug(protocol, id));
      const countArrivals = () =>
        state().trace.messages.filter(({ fate }) => fate === 'received').length;
      while (state().lesson.slide < state().lesson.slides - 1) {
        const caption = getCaption(state());
        const isScripted = caption === state().lesson.text;
        const arrivals = countArrivals();
        expect(session.playback.nextPhase()).toBe(true);
        if (!isScripted) expect(countArrivals(), caption).toBeGreaterThan(arrivals);
      }
    });
  });

  test('each featured bug plays on to its harm', { tags: ['slow'] }, () => {
    expect(getFeaturedBugs(protocol).length).toBeGreaterThanOrEqual(3);
    for (const { id } of getFeaturedBugs(protocol)) {
      const scenario = loadBug(protocol, id);
      const { state, playOn } = start(scenario);
      expect(getPace(getApparentSpeed(state()), false), id).toBe('watched');
      const lanes = getFocusedLanes(state());
      expect(playOn().at(-1), id).toBe(getSlides(scenario).at(-1)?.text);
      expect(getFocusedLanes(state()), id).toEqual(lanes);
      const violated = state().snapshot.violations.map(({ property }) => property);
      expect(violated.join(), id).toMatch(/SD-agreement|KV-linearizable/);
      expect(state().playing).toBe(false);
    }
  });
});
