import fc from 'fast-check';
import { expect } from 'vitest';
import { getAt } from '../../lib/intMap';
import { getProtocol } from '../../protocols/registry';
import { getRoleDiscs } from '../../session/views/roleDiscs';
import { getStripRoles } from '../../session/views/stripRoles';
import { getSubject } from '../../session/views/subject';
import { testCases } from '../../testing/lib/cases.testkit';
import {
  arbitraryTurn,
  COMMON_USER_VERBS,
  getUserAction,
  pickItem,
  repeatVerb,
} from '../../testing/random/randomRun.testkit';
import { openTestSandbox } from '../../testing/session/sandbox.testkit';
import { layoutRow } from './layoutRow';
import { getRowArrows } from './rowArrows';

const INITIAL = { proposer: 'idle', acceptor: 'untouched', learner: 'unaware' };
const DISC_SIZE = 1.3;

/** Reads a machine's state straight from the server's memory or disk. */
function readState(protocol, { state, disk }, role, slot) {
  const server = state ?? disk?.peer;
  if (!server) return undefined;
  if (role === 'scout') return server.scouts?.[0]?.value;
  if (role === 'commander')
    return server.commanders?.find(({ context }) => context.slot === slot)?.value;
  if (protocol !== 'basic') return server[role]?.value;
  const instance = getAt(server.instances, slot);
  if (instance) return instance[role]?.value;
  const isGone = slot < server.min || (!state && role === 'proposer');
  return isGone ? undefined : INITIAL[role];
}

function checkRole(snapshot, view, subject, places) {
  const { protocol, world, facts } = snapshot;
  const { role } = view.machine.chart;
  const options = { discCount: world.nodes.length, hidesDetour: false };
  const { states, marks } = layoutRow(
    view,
    getRoleDiscs(snapshot, view, subject),
    subject.server,
    options,
  );
  const isShortLived = role === 'scout' || role === 'commander';
  const finishedIn = isShortLived && view.main?.to !== 'waiting' && view.main?.to;
  const real = world.nodes.flatMap((node) => {
    const state =
      (node.address === subject.server && finishedIn) ||
      readState(protocol, node, role, subject.seq);
    const hasProposed = getAt(facts.instances, subject.seq)?.begun.some(
      ({ proposer }) => proposer === node.address,
    );
    const liveKind =
      role === 'proposer' && state === 'decided' && !hasProposed ? 'bystander' : 'running';
    return state
      ? `${node.address} ${state} ${node.status === 'crashed' ? 'crashed' : liveKind}`
      : [];
  });
  const drawn = marks.flatMap(({ servers, state, kind }) =>
    servers.map((server) => `${server} ${state} ${kind}`),
  );
  expect(drawn.sort(), role).toEqual(real);

  const misplaced = marks.filter((mark) => {
    const { x, width } = states.find(({ name }) => name === mark.state);
    const isOnState = Math.abs(mark.x - x - width / 2) < (width - DISC_SIZE) / 2;
    return (
      !isOnState || marks.some((other) => other !== mark && Math.abs(other.x - mark.x) < DISC_SIZE)
    );
  });
  expect(misplaced).toEqual([]);

  const bold = getRowArrows(view, states).filter(({ isTaken }) => isTaken);
  expect(bold.map(({ id }) => id)).toEqual(view.main ? [`${view.main.from} ${view.main.to}`] : []);

  const place = states.map(({ x }) => x).join();
  places[role] ??= place;
  expect(place).toBe(places[role]);
}

const TURNS = fc.array(arbitraryTurn([...repeatVerb(8, 'put'), ...COMMON_USER_VERBS], 30), {
  minLength: 8,
  maxLength: 12,
});

for (const protocol of ['basic', 'multi', 'pmmc'])
  testCases(
    `${protocol}: every disc stands on its machine's real state, and no state moves`,
    20,
    (numRuns) => {
      const bugs = getProtocol(protocol).bugs.flatMap(({ rules }) => rules);
      fc.assert(
        fc.property(
          TURNS,
          fc.constantFrom(3, 4, 5, 9),
          fc.boolean(),
          fc.nat(),
          (turns, peers, hasBug, pick) => {
            const { session, state, put } = openTestSandbox({ protocol, peers, clerks: 2 });
            if (hasBug)
              session.actions.perform({ type: 'rules', broken: [pickItem(bugs, pick).id] }, '');
            const places = {};
            function stepAndCheck(count) {
              for (let i = 0; i < count; i++) {
                session.playback.step();
                const subject = getSubject(state(), session.record);
                for (const view of getStripRoles(subject, session.record))
                  checkRole(state().snapshot, view, subject, places);
              }
            }
            put(0);
            put(1, [3, 2, 1]);
            stepAndCheck(pick % 40);
            session.actions.perform({ type: 'crash', node: 1 + (pick % peers) }, '');
            for (const turn of turns) {
              stepAndCheck(turn.rest);
              const action = turn.verb !== 'put' && getUserAction(state().snapshot.world, turn);
              if (action) session.actions.perform(action, '');
              else put(turn.pick % 2);
            }
          },
        ),
        { numRuns, endOnFailure: true },
      );
    },
  );
