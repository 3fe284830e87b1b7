import { describe, expect, test } from 'vitest';
import { getServerState } from '#protocols/api/world';
import { getProposal, getSlotState } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import { runToVerdict } from '../verdict.ts';
import { ONE_VALUE } from './oneValue.ts';
import { ALGORITHM } from './paxosRules.ts';

const { load, play } = getBundledScenarios('.');

const SERVERS = [1, 2, 3];

const server = ({ world }, address) => getServerState(world, address);
const proposal = (snapshot, address) => getProposal(server(snapshot, address), 0);
const vote = (snapshot, address) => getSlotState(server(snapshot, address), 0)?.vote?.value;
const decision = (snapshot, address) => getSlotState(server(snapshot, address), 0)?.decided;
const isChosen = ({ facts }) => getSlotFacts(facts, 0).chosen.length > 0;

function seatHolder(snapshot) {
  const seats = SERVERS.map((address) => decision(snapshot, address));
  return seats.includes('Ann') && seats.includes('Bob') ? 'Both' : seats.find(Boolean);
}

/** Continues the lesson's duel, with the same timing, for many more rounds. */
function duelNeverEnds() {
  const lesson = load('course/04-dueling-proposers-livelock.json');
  const turns = ['S1', 'S3'].flatMap((peer) => [
    { deliver: { kind: 'accept', from: peer, to: 'S2' } },
    { deliver: { kind: 'reject', to: peer } },
    { fire: { peer, timer: 'retry 0' } },
    { deliver: { kind: 'prepare', from: peer, to: 'S2' } },
    { deliver: { kind: 'promise', to: peer } },
  ]);
  const { script } = scenario([
    { repeat: { times: 20, as: 'i', script: turns } },
    { expect: { not: { chosen: { slot: 0 } }, promised: { peer: 'S2', seq: 0, ballot: '23.S3' } } },
  ]);
  return runToVerdict({ ...lesson, script: [...lesson.script, ...script] }).verdict === 'pass';
}

/**
 * For each question of a file, in order: how the correct option begins, computed from the snapshot
 * of the slide that follows the question.
 */
const OUTCOMES = {
  'course/01-one-seat-sold-twice': [seatHolder],
  'course/01-why-consensus-paxos': [
    (s) =>
      formatBallot(proposal(s, 1)?.ballot ?? null) === '1.S1' && !getSlotState(server(s, 3), 0)
        ? 'It goes on'
        : 'It waits',
    (s) => proposal(s, 3).value,
  ],
  'course/02-two-phases': [(s) => (vote(s, 2) === 'cherry' ? 'Accepts' : 'Rejects')],
  'course/02-two-phases-promise': [(s) => (vote(s, 2) === 'apple' ? 'Accepts' : 'Rejects')],
  'course/02-two-phases-majority': [(s) => proposal(s, 1).value],
  'course/03-table-of-votes': [
    (s) => (isChosen(s) ? 'Yes' : 'No'),
    (s) => proposal(s, 1).value,
    (s) => (SERVERS.some((address) => decision(s, address)) ? 'Only' : 'None'),
  ],
  'course/04-dueling-proposers': [(s) => (proposal(s, 1) ? 'Yes' : 'No')],
  'course/04-dueling-proposers-livelock': [() => (duelNeverEnds() ? 'Forever' : 'Until')],
  'course/04-backoff': [(s) => `S1 decides ${decision(s, 1)}`],
};

function getQuestions(id) {
  const lesson = load(`${id}.json`);
  const slideStarts = new Map();
  runToVerdict(lesson, (snapshot) => {
    if (!slideStarts.has(snapshot.cue.saying)) slideStarts.set(snapshot.cue.saying, snapshot);
  });
  return lesson.script.flatMap(({ verb, arg }, step) => {
    if (verb !== 'ask') return [];
    const nextSlide = lesson.script.findIndex((next, i) => i > step && next.verb === 'say');
    return [{ ...arg, snapshot: slideStarts.get(nextSlide) }];
  });
}

describe.each(ONE_VALUE.lessons)('$title', ({ scenarios }) => {
  test.each(scenarios)('%s: the run bears out the answers, and no other option', (id) => {
    const questions = getQuestions(id);
    const outcomes = OUTCOMES[id] ?? [];
    expect(questions).toHaveLength(outcomes.length);
    for (const [i, { options, answer, snapshot }] of questions.entries()) {
      const outcome = outcomes[i](snapshot).toLowerCase();
      const matching = options.filter((option) => option.toLowerCase().startsWith(outcome));
      expect(matching).toEqual([options[answer]]);
    }
  });
});

// Lesson 4 fires its timers by hand. Here they run by themselves, and start out shorter than a
// round trip.
test.each([
  [[], 'pass'],
  [['no-back-off'], 'fail'],
])('two proposers decide only with backoff: bugs %j', (broken, verdict) => {
  const script = [
    { start: { peer: 'S1', seq: 0, value: 'apple' } },
    { start: { peer: 'S3', seq: 0, value: 'banana' } },
    { until: { when: { decided: { seq: 0, peers: 3 } }, within: 1000 } },
  ];
  const cluster = { edition: 3, network: { delay: [20, 20] }, timers: { retry: 30 }, broken };
  for (let seed = 1; seed <= 3; seed++)
    expect(runToVerdict(scenario(script, { ...cluster, seed })).verdict).toBe(verdict);
});

test('each rule of the algorithm links to a run that ends in disagreement or never decides', {
  tags: ['slow'],
}, () => {
  const rules = ALGORITHM.text.split('\n').filter((line) => /^\d/.test(line));
  const ids = rules.map((rule) => /#scenario=([^)]+)/.exec(rule)?.[1]);
  expect(new Set(ids).size).toBe(12);
  const withoutDisagreement = ids.filter(
    (id) => !play(`${id}.json`).violations.some(({ property }) => property === 'SD-agreement'),
  );
  expect(withoutDisagreement).toEqual(['bugs/no-back-off']);
  expect(isChosen(play('bugs/no-back-off.json'))).toBe(false);
});
