import { expect, test } from 'vitest';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import {
  chooseRoute,
  DEFAULT_REQUEST_OPTIONS,
  getRoute,
  getSender,
  listServersToTry,
} from './requestOptions.ts';

const openCluster = (options) => openTestSandbox({ clerks: 2, ...options }).state();

/** For each of the two clients, its servers in order, such as "231". */
const listRoutes = (options, state) =>
  [101, 102].map((client) =>
    listServersToTry(state, client, getRoute(options, state.snapshot, client)).join(''),
  );

test('a click picks the sender and its first server, and leaves the other client’s alone', () => {
  const state = openCluster({});
  const options = chooseRoute(DEFAULT_REQUEST_OPTIONS, state, 102, 3);
  expect(getSender(options, state.snapshot)).toBe(102);
  expect(listRoutes(options, state)).toEqual(['123', '312']);
  expect(listRoutes({ ...options, only: true }, state)).toEqual(['1', '3']);
});

test('with a leader, a client asks all servers unless it was sent to one alone', () => {
  const state = openCluster({ protocol: 'multi' });
  const fromBasic = chooseRoute(DEFAULT_REQUEST_OPTIONS, openCluster({}), 101, 3);
  expect(listRoutes(fromBasic, state)).toEqual(['123', '123']);
  const alone = chooseRoute(fromBasic, state, 102, 1);
  expect(listRoutes(alone, state)).toEqual(['123', '1']);
  expect(listRoutes(chooseRoute(alone, state, 102, null), openCluster({}))).toEqual(['123', '231']);
});

test('a client or server that a smaller cluster lacks is no longer chosen', () => {
  const options = chooseRoute(DEFAULT_REQUEST_OPTIONS, openCluster({ peers: 5 }), 102, 5);
  expect(listRoutes(options, openCluster({}))).toEqual(['123', '231']);
  expect(getSender(options, openCluster({ clerks: 1 }).snapshot)).toBe(101);
});
