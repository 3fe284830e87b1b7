import { describe, expect, test } from 'vitest';
import { withPurityChecked } from '#testing/engine/safety/purity.testkit';
import { getSearchCounts, runSystemSearch } from '#testing/engine/safety/searches.testkit';
import type { ActorSystem } from './actorSystem.ts';
import { withIgnoresChecked } from './ignoredMessages.testkit.ts';
import { abdRegister } from './models/abdRegister.testkit.ts';
import { paxosRegister, paxosRegisterWithIgnores } from './models/paxosRegister.testkit.ts';

interface Count {
  count: number;
}

/** One node that counts its messages using `receive`. */
function counter(receive: (node: Count) => Count): ActorSystem<Count, string> {
  return {
    nodes: [{ count: 0 }],
    wires: ['a', 'b'].map((message) => ({ from: 0, to: 0, message })),
    ghost: null,
    receive: (_place, node) => ({ node: receive(node), sent: [] }),
    moves: () => [],
    move: (_place, node) => ({ node, sent: [] }),
  };
}

describe('the purity check', () => {
  test.each([
    ['the Paxos register', paxosRegister(3, 1)],
    ['the forgetful Paxos register', paxosRegisterWithIgnores(3, 1)],
    ['the register by majorities', abdRegister(2, 2)],
    // biome-ignore lint/suspicious/noExplicitAny: systems of any kind
  ] as [string, ActorSystem<any, any, any>][])('changes nothing about %s', (_name, system) => {
    expect(getSearchCounts(runSystemSearch(withPurityChecked(system)))).toEqual(
      getSearchCounts(runSystemSearch(system)),
    );
  });

  test('accepts a pure handler', () => {
    const system = counter(({ count }) => ({ count: count + 1 }));
    expect(runSystemSearch(withPurityChecked(system)).verdict).toBe('exhausted');
  });

  test('detects a handler that mutates its node', () => {
    const system = counter((node) => {
      node.count++;
      return node;
    });
    expect(() => runSystemSearch(withPurityChecked(system))).toThrow(TypeError);
  });

  test('detects a stateful handler', () => {
    let calls = 0;
    const system = counter(() => ({ count: calls++ }));
    expect(() => runSystemSearch(withPurityChecked(system))).toThrow('receive is not pure');
  });
});

describe('restrictions on ignored messages', () => {
  const counting = counter(({ count }) => ({ count: count + 1 }));

  test('does not happen in model E', { tags: ['slow'] }, () => {
    const checked = runSystemSearch(withIgnoresChecked(paxosRegisterWithIgnores(3, 2)));
    expect(checked).toMatchObject({ verdict: 'exhausted', states: 16_668 });
  });

  test('have an effect', () => {
    const system = { ...counting, ignores: () => true };
    expect(runSystemSearch(system)).toMatchObject({ states: 1 });
    expect(() => runSystemSearch(withIgnoresChecked(system))).toThrow('not without effect');
  });

  test('stop being ignored', () => {
    const system: typeof counting = {
      ...counting,
      receive: (_place, node, _from, message) =>
        message === 'b' && node.count === 0 ? null : { node: { count: node.count + 1 }, sent: [] },
      ignores: (_place, { count }, _from, message) => message === 'b' && count === 0,
    };
    expect(() => runSystemSearch(withIgnoresChecked(system))).toThrow('ignored no longer');
  });
});
