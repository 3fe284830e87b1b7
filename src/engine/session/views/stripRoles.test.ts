import { describe, expect, test } from 'vitest';
import { formatAddress } from '#simulator/address';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { getNextBallot } from '../../snapshot/singleValue.ts';
import { beginBallot, createNetworkScenario, handleMessage } from '../sandbox/networkRun.ts';
import { getRoleViews } from './roleViews.ts';
import { getStripRoles, type StripRole } from './stripRoles.ts';
import { getCaptionSubject } from './subject.ts';

const ROLES = {
  basic: ['proposer', 'acceptor', 'learner'],
  multi: ['leader', 'acceptor', 'learner'],
  pmmc: ['replica', 'leader', 'scout', 'commander', 'acceptor'],
};

/** What the strip must show at each kind of milestone. */
const MOVES = {
  basic: {
    prepare: /proposer, \w+ to preparing: (it has a value|it has no decision yet)/,
    accept: /proposer, preparing to accepting: a majority promised/,
    decided: /proposer, accepting to decided: a majority accepted.*learner, unaware to decided/,
  },
  multi: {
    prepare: /leader, following to electing: it hears from no leader/,
    elected: /leader, electing to leading: a majority promised/,
    accept: /leader, leading to leading: it has a value to propose/,
    decided: /leader, leading to leading: a majority accepted.*learner, .*told of a decision/,
  },
  pmmc: {
    // A server's own acceptor can preempt it within the event in which it starts or wins an election.
    prepare:
      /scout, waiting to (waiting: its leader needs promises|preempted.*acceptor.*a higher promise)/,
    elected:
      /leader, (scouting to active|active to waiting).*scout, waiting to adopted: a majority promised/,
    accept: /commander, waiting to waiting: its leader needs votes/,
    decided: /commander, waiting to decided: a majority accepted/,
  },
};

const formatMoves = (roles: readonly StripRole[]): string =>
  roles
    .filter(({ main }) => main)
    .map(
      ({ machine, main, reason }) =>
        `${machine.chart.role}, ${main.from} to ${main.to}: ${reason.text}`,
    )
    .join('; ');

/** Steps by phase through two requests. The server that decides the first crashes before the second. */
function stepThroughRequests(protocol, peers: number) {
  const { session, state, put, caption } = openTestSandbox({ protocol, peers });
  const stops = [];
  function stepToRest(): void {
    session.playback.pause();
    do {
      const subject = getCaptionSubject(state());
      const kind = state().captionTopic.parts?.[0].kind;
      stops.push({
        subject,
        kind,
        caption: caption(),
        roles: getStripRoles(subject, session.record),
      });
    } while (stops.length < 60 && session.playback.nextPhase());
  }
  put();
  stepToRest();
  const crashed = stops.find(({ kind }) => kind === 'decided').subject.server;
  session.actions.perform({ type: 'crash', node: crashed }, '');
  put();
  stepToRest();
  return { stops, crashed, records: session.record };
}

describe('a reason fits every cause of its transition:', () => {
  function listMoves(run, server: number): string {
    const subject = { ...getCaptionSubject(run.state()), server };
    return formatMoves(getStripRoles(subject, run.session.record));
  }

  test('a vote after the majority is not said to be too few', () => {
    const run = openRun({ protocol: 'multi' });
    run.call();
    for (let i = 0; i < 30 && !run.caption().includes('already had the 2 it needs'); i++)
      run.step();
    expect(listMoves(run, 2)).toBe('leader, leading to leading: one more vote');
  });

  test('a retry by hand blames no timer, and a copied prepare is not called too low', () => {
    const run = openRun({});
    const { session, state } = run;
    session.open(createNetworkScenario(3), null);
    const propose = () => beginBallot(session, getNextBallot(state().snapshot, 1));
    const findPrepare = () => state().snapshot.world.wires.findLast(({ to }) => to === 2).id;
    propose();
    session.actions.performByHand({ type: 'duplicate', wire: findPrepare() }, '');
    handleMessage(session, 'deliver', findPrepare());
    handleMessage(session, 'deliver', findPrepare());
    expect(listMoves(run, 2)).toBe('acceptor, promised to promised: the ballot is not higher');
    propose();
    expect(listMoves(run, 1)).toContain('preparing to preparing: it has no decision yet');
  });
});

describe.each(['basic', 'multi', 'pmmc'])('%s', (protocol) => {
  test.each([3, 5])(
    'with %i servers, every stop shows the transition of its caption',
    { tags: ['slow'] },
    (peers) => {
      const { stops } = stepThroughRequests(protocol, peers);
      const moves = MOVES[protocol];
      expect(stops.map(({ kind }) => kind)).toEqual(expect.arrayContaining(Object.keys(moves)));
      for (const { kind, roles, caption, subject } of stops) {
        expect(roles.map(({ machine }) => machine.chart.role)).toEqual(ROLES[protocol]);
        if (kind === 'answered') expect(formatMoves(roles)).toBe('');
        if (!moves[kind]) continue;
        expect(formatMoves(roles), caption).toMatch(moves[kind]);
        expect(caption).toContain(formatAddress(subject.server));
      }
    },
  );

  test('the strip stays with the proposer through an undisturbed request', {
    tags: ['slow'],
  }, () => {
    const { stops } = stepThroughRequests(protocol, 3);
    const [proposing, chosen] = ['accept', 'chosen'].map(
      (wanted) => stops.find(({ kind }) => kind === wanted).subject.server,
    );
    expect(chosen).toBe(proposing);
  });

  test.each([1, 2, 3])('when S%i crashes, the strip shows that server', (node) => {
    const { session, state } = openTestSandbox({ protocol });
    session.actions.perform({ type: 'crash', node }, '');
    expect(getCaptionSubject(state()).server).toBe(node);
  });

  test('however far back the events reach, each role is in the state that its server has', {
    tags: ['slow'],
  }, () => {
    const { stops, records, crashed } = stepThroughRequests(protocol, 3);
    const { run } = records.getCurrentRun();
    for (const stop of stops) {
      for (const server of [1, 2, 3]) {
        const subject = { ...stop.subject, server, firstEvent: 1 };
        const views = getRoleViews(subject, { run, records, eventIndex: subject.lastEvent });
        for (const [index, role] of getStripRoles(subject, records).entries()) {
          const hasFinished = views[index].note?.startsWith('none');
          if (hasFinished) expect(role.state).not.toBe('waiting');
          else expect(role.state).toBe(views[index].state);
          if (role.main) expect(role.main.to).toBe(role.state);
        }
      }
    }
    const afterCrash = { ...stops.at(-1).subject, server: crashed, firstEvent: 1 };
    for (const role of getStripRoles(afterCrash, records))
      expect(role).toMatchObject({ note: 'crashed', main: null });
  });
});
