import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { getQuestions } from '../../history/questions.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { resolveSlideOptions, type SlideOptions } from './slideOptions.ts';

const say = (keys: object = {}): object => ({ say: { text: 'A slide.', ...keys } });
const ask = (keys: object = {}): object => ({
  ask: { question: 'Q?', options: ['a', 'b'], answer: 0, because: 'So.', ...keys },
});
const start = (seq = 0, value = 'x'): object => ({ start: { peer: 'S1', seq, value } });

/** The options of each slide and question, in order. */
function resolveAll(lesson: Scenario): SlideOptions[] {
  let slide = -1;
  return lesson.script.flatMap(({ verb }, index) => {
    if (verb === 'say') return resolveSlideOptions(lesson, { slide: ++slide });
    const question = getQuestions(lesson).find(({ step }) => step === index);
    return question ? resolveSlideOptions(lesson, { slide, question }) : [];
  });
}

const listOption = <K extends keyof SlideOptions>(key: K, script: object[], cluster: object = {}) =>
  resolveAll(scenario(script, cluster)).map((options) => options[key]);

function diagramsOf(protocol: string, ...shows: (string[] | undefined)[]): string[] {
  const script = shows.map((show) => say({ show }));
  return listOption('diagrams', script, { protocol }).map((diagrams) => diagrams.join(' '));
}

test('a slide gets exactly the diagrams that it lists', () => {
  expect(
    diagramsOf('basic', ['timeline'], ['log', 'timeline'], ['key/value'], ['cluster'], undefined),
  ).toEqual(['timeline', 'timeline log', 'log', 'cluster', 'cluster']);
});

test('the log stays beside the cluster throughout a lesson', () => {
  expect(diagramsOf('basic', ['cluster'], ['cluster', 'log'])).toEqual([
    'cluster log',
    'cluster log',
  ]);
});

test('a slide that lists no diagram gets the default of its protocol', () => {
  expect(diagramsOf('multi', undefined, ['timeline'])).toEqual(['cluster log', 'timeline']);
  expect(diagramsOf('basic', ['events'])).toEqual(['cluster']);
});

test('the log joins the cluster for what happens in the run, not for what a slide expects', () => {
  const claim = say({ expect: { max: { peer: 'S1', is: 0 } } });
  expect(listOption('diagrams', [start(), claim])).toEqual([['cluster']]);
  expect(listOption('diagrams', [start(), start(1), say()])).toEqual([['cluster', 'log']]);
});

const DEFAULTS = {
  point: null,
  showsHeartbeats: false,
  timers: 'fired',
  showsDropped: true,
  showsPast: true,
  hiddenMessages: [],
  namesSlots: false,
  showsPiggyback: false,
  chosenSlots: 'all',
  showsBug: true,
  showsViolation: true,
};

test.each([
  [{ draw: ['heartbeats'] }, { showsHeartbeats: true }],
  [{ draw: ['timers'] }, { timers: 'all' }],
  [{ draw: ['timers'], hide: ['timers'] }, { timers: 'none' }],
  [{ draw: ['slots'] }, { namesSlots: true }],
  [{ draw: ['piggyback'] }, { showsPiggyback: true }],
  [{ hide: ['dropped'] }, { showsDropped: false }],
  [{ hide: ['past'] }, { showsPast: false }],
  [{ hide: ['chosen'] }, { chosenSlots: [] }],
  [{ hide: ['bug'] }, { showsBug: false }],
  [{ hide: ['violation'] }, { showsViolation: false }],
  [{ hide: [{ kind: 'accept' }] }, { hiddenMessages: [{ kind: 'accept' }] }],
])('%j changes one option of its own slide', (keys, change) => {
  expect(resolveAll(scenario([say(), say(keys), say()]))).toMatchObject([
    DEFAULTS,
    { ...DEFAULTS, ...change },
    DEFAULTS,
  ]);
});

test('request ids are on all slides or on none', () => {
  expect(listOption('showsRequestIds', [say(), say()])).toEqual([false, false]);
  for (const name of ['ids', 'duplicates'])
    expect(listOption('showsRequestIds', [say(), say({ draw: [name] })])).toEqual([true, true]);
});

describe('a question', () => {
  test('has each key of its slide that it does not set', () => {
    const point = [{ server: 'S1' }];
    const slide = say({ point, draw: ['slots'], hide: ['past'] });
    const script = [slide, ask(), ask({ draw: ['timers'] }), ask({ point: [], hide: [] })];
    expect(resolveAll(scenario(script)).slice(1)).toMatchObject([
      { point, namesSlots: true, showsPast: false },
      { point, namesSlots: false, timers: 'all', showsPast: false },
      { point: null, namesSlots: true, showsPast: true },
    ]);
  });

  test('hides ★ unless it asks for it', () => {
    const questions = [ask(), ask({ draw: ['chosen'] }), ask({ point: [{ chosen: 1 }] })];
    const script = [say({ point: [{ chosen: 0 }] }), ...questions, say()];
    expect(listOption('chosenSlots', script)).toEqual(['all', [], 'all', [1], 'all']);
  });
});

describe('a bug is named', () => {
  const named = (...script: object[]) => listOption('showsBug', script).map(Number).join('');

  test('after the last question by default', () => {
    expect(named(say(), ask(), say(), ask(), say(), say())).toBe('000011');
    expect(named(say(), say())).toBe('11');
  });

  test('from the first stop that draws it', () => {
    const bug = { draw: ['bug'] };
    expect(named(say(), say(bug), ask({ hide: ['bug'] }), say(), ask())).toBe('01011');
    expect(named(say(), ask(bug), say())).toBe('011');
  });
});

describe('the parts of the log', () => {
  test('have room throughout the run, and appear when they are first named', () => {
    const store = { point: [{ server: 'S1', part: 'store' }] };
    const script = [say(), say(store), ask({ draw: ['min'] }), say()];
    const both = ['min', 'store'];
    expect(listOption('logParts', script)).toEqual([both, both, both, both]);
    expect(listOption('introducedParts', script)).toEqual([[], ['store'], both, both]);
  });

  test('follow from the run if none is named', () => {
    const partsOf = (script: object[], cluster = {}) =>
      listOption('introducedParts', [say(), ...script, say()], cluster)[0];
    expect(partsOf([])).toEqual(['waiting']);
    expect(partsOf([], { clerks: 1 })).toEqual(['waiting']);
    const put = [{ call: { clerk: 'C1', op: 'put', key: 'k', value: 'x' } }, { run: 200 }];
    expect(partsOf(put, { clerks: 1, delivery: 'auto' })).toEqual(['store', 'waiting']);
    expect(partsOf([{ done: { peer: 'S1', seq: 0 } }])).toEqual(
      expect.arrayContaining(['done', 'min', 'blocking']),
    );
  });
});

test('a recorded reconfiguration counts like a scripted one', () => {
  const recorded = { propose: { peer: 'S1', value: 'reconfigure(S1 S2)' } };
  for (const step of [recorded, { reconfigure: { peers: ['S1', 'S2'] } }])
    expect(listOption('logParts', [step, say()], { protocol: 'pmmc' })[0]).toContain('window');
});

test('no wording changes an option', () => {
  const write = (value: string, text: string, option: string) =>
    resolveAll(
      scenario(
        [start(0, value), { run: 100 }, say({ text }), ask({ options: [option, 'No'] }), say()],
        { broken: ['count-replies'] },
      ),
    );
  const text = 'Suppose a heartbeat to client C1 is dropped, so the timer of a slot in the window';
  expect(write('a', text, 'a vote')).toEqual(write('b', 'Assume nothing.', 'Yes'));
});
