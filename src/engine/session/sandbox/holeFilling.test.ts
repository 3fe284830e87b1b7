import { describe, expect, test } from 'vitest';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getLogCell } from '../../snapshot/logCells.ts';
import { createExperimentScenario, getExperiments } from '../experiments/experiments.ts';
import { fillHole, type Hole, planHoleFill } from './holeFilling.ts';

describe.each(PROTOCOL_NAMES)('%s', (protocol) => {
  const slot = getProtocol(protocol).hasLeader ? 1 : 2;

  /** Stops the experiment where its hole first appears, without the rest of its script. */
  function makeHole() {
    const experiment = getExperiments(protocol).find(({ title }) => title === 'Make a hole');
    if (!experiment) throw new Error('No such experiment');
    const scenario = createExperimentScenario(experiment, { protocol, peers: 3 });
    const end = scenario.script.findIndex(
      ({ verb, arg }) => verb === 'until' && JSON.stringify(arg).includes('hole'),
    );
    const { session, state, frames } = createTestSession({
      ...scenario,
      script: scenario.script.slice(0, end + 1),
    });
    session.playback.goToEnd();
    const server = [1, 2, 3].find((one) => getLogCell(state().snapshot, one, slot).hole) ?? 0;
    const plan = (hole: Hole = { server, slot }) =>
      planHoleFill(session.record.getCurrentRun().run, state().snapshot, hole);
    return { session, state, frames, server, plan };
  }

  test('the offered actions send messages at once, and a no-op is decided', () => {
    const { session, state, frames, server, plan } = makeHole();
    // A leader that lives on would retransmit its own value.
    if (getProtocol(protocol).commandRole === 'leader')
      session.actions.perform({ type: 'crash', node: server }, '');
    const fill = plan();
    if (!fill) throw new Error('No hole');
    const sent = state().trace.messages.length;
    fillHole(session, fill);
    expect(state().trace.messages.length).toBeGreaterThan(sent);
    const decided = new Set<string | null>();
    for (let frame = 0; frame < 1000 && state().playing; frame++) {
      frames(1);
      for (const one of [1, 2, 3]) {
        const cell = getLogCell(state().snapshot, one, slot);
        if (cell.state === 'decided') decided.add(cell.value);
      }
    }
    expect([...decided]).toEqual(['no-op']);
    expect(state().snapshot.violations).toEqual([]);
  });

  test('a decided cell has no offer, and with every server down the offer says why not', () => {
    const { session, server, plan } = makeHole();
    expect(plan({ server, slot: slot + 1 })).toBeNull();
    for (const node of [1, 2, 3]) session.actions.perform({ type: 'crash', node }, '');
    expect(plan()).toEqual({ actions: [], explanation: expect.stringContaining('Restart one') });
  });
});
