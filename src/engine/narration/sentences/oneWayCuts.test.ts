import { expect, test } from 'vitest';
import { asText, says } from '#testing/captions.testkit';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { getHoldUp } from '../../session/views/holdUp.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import { canOnlySend, describeSendOnlyLeader } from './oneWayCuts.ts';

/** Cuts the links from all other servers to one server, which is the leader if there is one. */
function cutIncomingLinks(protocol, peers, clerks = 1) {
  const run = openRun({ protocol, peers, clerks });
  const { world } = run.state().snapshot;
  const [to = 1] = getLeaders(world);
  for (const { address: from } of world.nodes)
    if (from !== to) run.act({ type: 'cut', link: { from, to } });
  return { run, name: `S${to}` };
}

test.each([3, 5])(
  'with %i servers, a leader that can only send says why nobody replaces it',
  (peers) => {
    const { run, name } = cutIncomingLinks('multi', peers);
    const reason = asText(says.electionPrevented({ server: name }), '.');
    run.goByPhase();
    expect(run.caption()).toBe(reason);
    run.call();
    visitStops(run, () => expect(getHoldUp(run.state()).text).toBe(reason));
    run.step(300);
    const elections = run.state().trace.notables.filter(({ kind }) => kind === 'elect');
    expect(elections.filter(({ eventIndex }) => eventIndex > run.state().trace.actions[0])).toEqual(
      [],
    );
  },
);

test.each(['multi', 'pmmc'])(
  'in %s, no caption says that a leader cannot reach the majority that accepts its value',
  (protocol) => {
    const { run, name } = cutIncomingLinks(protocol, 3);
    run.call();
    const captions = run.goByPhase().map(({ caption }) => caption);
    expect(captions).toContain(
      asText(
        says.proposes({ server: name, value: 'a=x', place: 'slot 1' }),
        ', but cannot hear from a majority.',
      ),
    );
    expect(captions.join()).not.toContain('cannot reach');
  },
);

test('a proposer that can only send is not said to be cut off', () => {
  const { run } = cutIncomingLinks('basic', 3, 0);
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'A' } });
  run.goByPhase();
  expect(getHoldUp(run.state()).text).toBe('S1 can send to a majority, but cannot hear from one.');
});

test.each([
  [{ replyLoss: 1 }, { canSend: true, preventsElection: true }],
  [{ loss: 0.8 }, { canSend: true, preventsElection: false }],
  [{ loss: 1 }, { canSend: false, preventsElection: false }],
])('in a network with %j, nothing that is lost is said to arrive', (losses, expected) => {
  const { run } = cutIncomingLinks('multi', 3);
  run.act({ type: 'weather', weather: { ...run.state().snapshot.world.weather, ...losses } });
  const { snapshot } = run.state();
  const [leader] = getLeaders(snapshot.world);
  expect({
    canSend: canOnlySend(snapshot, leader),
    preventsElection: describeSendOnlyLeader(snapshot, leader) !== null,
  }).toEqual(expected);
});

test('a leader of PMMC that can only send is replaced, since its pongs need pings', () => {
  const { run, name } = cutIncomingLinks('pmmc', 3);
  run.call();
  run.goByPhase();
  expect(run.caption()).toContain(
    asText(says.stillBelieves({ server: name }), ', but cannot hear from a majority.'),
  );
});
