import { sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, asText, says, startsWith } from '#testing/captions.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { formatClerkCall } from '../../../snapshot/keyValue.ts';
import { ROUND_MS } from './leg.ts';
import { createReader } from './readingTime.ts';

const BACKLOG = /with (\d+) more queued/;
const TURN = startsWith(
  /C(\d)’s (.+) /,
  anyOf(says.answered(), /returns .+/, 'finds nothing'),
  /\. C1 sends (.+), with/,
);
const FRAME_MS = 50;

function openWithRequests(options, requests) {
  const sandbox = openTestSandbox(options);
  const { session, state } = sandbox;
  const { nodes, clerks } = state().snapshot.world;
  const servers = nodes.map(({ address }) => address);
  for (const [op, value, client = 0] of requests) {
    const request = { type: 'call', call: { op, key: 'a', value, servers } };
    session.actions.perform({ type: 'call', node: clerks[client].address, request }, '');
    session.playback.autoplay();
    sandbox.frames(4);
  }
  return sandbox;
}

const puts = (values: string) => [...values].map((value) => ['put', value]);
const getTexts = (captions) => captions.map(({ text }) => text);
const countAnswers = ({ state }) =>
  state().snapshot.facts.calls.filter(({ returnedAt }) => returnedAt !== null).length;

describe.each(PROTOCOL_NAMES)('a backlog in %s', (protocol) => {
  test('five quick Puts are at rest within 35 seconds, and only the last has its phases told', {
    tags: protocol === 'basic' ? [] : ['slow'],
  }, () => {
    const sandbox = openWithRequests({ protocol }, puts('xyzuv'));
    const captions = sandbox.playOut();
    const clicksMs = 5 * 4 * FRAME_MS;
    expect(clicksMs + sum(captions, ({ ms }) => ms)).toBeLessThanOrEqual(35_000);
    expect(countAnswers(sandbox)).toBe(5);
    expect(getTexts(captions.slice(0, 4))).toEqual([
      'C1 sends one request at a time: now a=x, with 4 more queued.',
      asText('C1’s ', says.answered({ value: 'a=x' }), '. C1 sends a=y, with 3 more queued.'),
      asText('C1’s ', says.answered({ value: 'a=y' }), '. C1 sends a=z, with 2 more queued.'),
      asText('C1’s ', says.answered({ value: 'a=z' }), '. C1 sends a=u, with 1 more queued.'),
    ]);
    expect(captions[4].text).toMatch(says.answered({ value: 'a=u' }));
    for (const { ms } of captions.slice(1, 4)) expect(ms).toBeLessThanOrEqual(ROUND_MS + FRAME_MS);
    expect(getTexts(captions.slice(4))).toContainEqual(expect.stringMatching(/a=v.* chosen/));
  });

  testSeeds('its caption is true and can be read, and every request is answered', 6, (seed) => {
    const pick = createPicker(seed);
    const clerks = pick([1, 1, 2]);
    const requests = [...'xyzuv'].map((value) => [
      pick(['put', 'append', 'get']),
      value,
      pick(clerks),
    ]);
    const sandbox = openWithRequests({ protocol, clerks, peers: pick([3, 5]) }, requests);
    const { session, state, caption, frames, playOut } = sandbox;
    const getWorld = () => state().snapshot.world;
    const act = (action) => session.actions.perform(action, '');
    const { crash, drop, cutOff } = createFaults(getWorld, act, pick);
    const first = caption();
    frames(pick(100));
    pick([crash, drop, cutOff])();
    expect(caption()).not.toMatch(BACKLOG);

    const captions = playOut(() => {
      const [, count] = BACKLOG.exec(caption()) ?? [];
      const queued = sum(getWorld().clerks, (clerk) => clerk.state.context.queue.size);
      if (count) expect(Number(count)).toBe(queued);
      const [, client, answered, sent] = TURN.exec(caption()) ?? [];
      if (!client) return;
      const calls = state().snapshot.facts.calls.filter(({ clerk }) => clerk % 100 === +client);
      expect(calls.slice(-2).map(formatClerkCall)).toEqual(
        [answered, sent].map((name) => name.replace(/[“”]/g, '')),
      );
      expect(calls.at(-2).returnedAt).not.toBeNull();
    });
    const getReadingMs = createReader();
    getReadingMs(first);
    const hurried = captions.filter(
      ({ text, ms }) => BACKLOG.test(text) && ms < getReadingMs(text),
    );
    expect(hurried).toEqual([]);
    expect(countAnswers(sandbox)).toBe(5);
  });
});

test('Next phase keeps the phases of a request that has others behind it, and so does Pause', () => {
  const { session, caption, frames } = openWithRequests({}, puts('xy'));
  frames(16);
  session.playback.pause();
  expect(caption()).toMatch(startsWith(says.proposes({ server: 'S1', value: 'a=x' })));
  session.playback.nextPhase();
  expect(caption()).toMatch(startsWith(says.majorityPromised()));
  session.playback.playOn();
  expect(caption()).toMatch(BACKLOG);
});

test('the result of a Get is told, although its answer has no stop', () => {
  const { playOut } = openWithRequests({}, [['put', 'x'], ['get', ''], ...puts('yz')]);
  expect(getTexts(playOut())).toContain(
    'C1’s “get a” returns x. C1 sends a=y, with 1 more queued.',
  );
});

test('a request that meets a fault is told phase by phase, and the next one is routine again', () => {
  const { session, frames, playOut } = openWithRequests({}, puts('xyz'));
  frames(10);
  session.actions.perform({ type: 'crash', node: 3 }, '');
  const texts = getTexts(playOut());
  const firstRoutine = texts.findIndex((text) => BACKLOG.test(text));
  expect(texts.slice(0, firstRoutine)).toContainEqual(expect.stringMatching(/a=x.* chosen/));
  expect(texts[firstRoutine]).toContain('sends a=y');
});

test('a client’s only request is told phase by phase, while another client has a backlog', () => {
  const { playOut } = openWithRequests({ protocol: 'multi', clerks: 2 }, [
    ...puts('xyz'),
    ['put', 'w', 1],
  ]);
  expect(getTexts(playOut())).toContainEqual(expect.stringMatching(/a=w.* chosen/));
});
