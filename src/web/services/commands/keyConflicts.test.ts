import { describe, expect, test } from 'vitest';
import type { SteppingMode } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';
import { parseEventSearch } from '#engine/session/state/eventSearch';
import { playToEnd } from '#testing/engine/branch.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { createLayoutStore, setMaximizedPanel } from '../layout.ts';
import { MESSAGE_COMMANDS, SELECT_COMMAND, SERVER_COMMANDS } from './clusterCommands.ts';
import { getCommandKeys, type KeyBinding } from './command.ts';
import { NETWORK_COMMANDS } from './networkCommands.ts';
import { PAGE_COMMANDS } from './pageCommands.ts';

type Keyed = { readonly id: string; readonly keys?: KeyBinding; readonly yieldsToFocus?: true };

/**
 * Commands that share a key, as "x: kill, restart". None may be enabled at the same time in the
 * same context.
 */
function conflictsOf(possible: readonly Keyed[], stepping: SteppingMode = 'events'): string[] {
  const keys = new Set(possible.flatMap((command) => getCommandKeys(command, stepping)));
  return [...keys].flatMap((key) => {
    const ids = possible
      .filter((one) => getCommandKeys(one, stepping).includes(key))
      .map(({ id }) => id);
    return ids.length > 1 ? [`${key}: ${ids.join(', ')}`] : [];
  });
}

/** Page shortcuts that a focused item overrides although the command does not declare it. */
function hiddenBy(ofTargets: readonly Keyed[], ofPage: readonly Keyed[]): string[] {
  return (['events', 'beats'] as const).flatMap((stepping) => {
    const heard = ofTargets.flatMap((one) => getCommandKeys(one, stepping));
    return ofPage.flatMap((one) =>
      getCommandKeys(one, stepping)
        .filter((key) => heard.includes(key) && !one.yieldsToFocus)
        .map((key) => `${key}: ${one.id}`),
    );
  });
}

test('two commands on one key are detected, also in a lesson', () => {
  const step = { id: 'step', keys: { events: 'a b', beats: 'b' } };
  const kill = { id: 'kill', keys: 'a' };
  expect(conflictsOf([step, kill])).toEqual(['a: step, kill']);
  expect(conflictsOf([step, kill], 'beats')).toEqual([]);
});

describe('key bindings do not conflict', () => {
  const LESSON = scenario([{ say: 'A' }, { run: 30 }, { say: 'B' }, { run: 100 }]);
  const layout = createLayoutStore();
  const place = { layout, panel: 'Cluster' } as const;

  const SITUATIONS: Readonly<Record<string, (session: Session) => void>> = {
    'at the beginning': () => {},
    'with something selected': (session) => session.select({ kind: 'server', server: 1 }),
    'with a notice': (session) => session.notices.showToast('Hello.'),
    'with one panel in full size': () => setMaximizedPanel(layout, 'Log'),
    'while it plays': (session) => session.playback.play(),
    'after acts, one undone, and a search'(session) {
      session.playback.step();
      session.actions.perform({ type: 'partition', groups: [[1], [2, 3]] }, '');
      session.actions.perform({ type: 'crash', node: 1 }, '');
      session.actions.undo();
      session.search.ask(parseEventSearch('S1'));
    },
  };

  test.each(Object.keys(SITUATIONS))('on the page %s', (situation) => {
    for (const stepping of ['events', 'beats'] as const) {
      setMaximizedPanel(layout, null);
      const { session, state } = createTestSession(LESSON);
      session.lesson.setSteppingMode(stepping);
      SITUATIONS[situation]?.(session);
      const possible = [
        ...PAGE_COMMANDS.filter((one) => one.isEnabled(state(), place)),
        ...NETWORK_COMMANDS.filter((one) => one.isEnabled(state().snapshot, null)),
      ];
      expect(possible.length).toBeGreaterThan(5);
      expect(conflictsOf(possible, stepping)).toEqual([]);
    }
  });

  const check = { fire: { peer: 'S1', timer: 'heartbeatCheck' } };
  const start = { start: { peer: 'S1', seq: 0, value: 'x' } };
  const SNAPSHOTS: readonly (readonly [string, object, readonly unknown[]])[] = [
    ['the library', { protocol: 'basic' }, [start, { kill: 'S2' }, { pause: 'S3' }]],
    ['a candidate', {}, [check, check, { deaf: ['S2'] }]],
    ['a held message', {}, [check, check, { hold: { kind: 'p1a', to: 'S2' } }]],
  ];

  test.each(SNAPSHOTS)('at a server and at a message: %s', (_, cluster, script) => {
    const { snapshot } = playToEnd(script, cluster);
    for (const server of [1, 2, 3]) {
      const possible = SERVER_COMMANDS.filter((one) => one.isEnabled(snapshot, server));
      expect(conflictsOf([...possible, SELECT_COMMAND])).toEqual([]);
    }
    const envelopes = [...snapshot.world.wires, ...snapshot.world.held];
    expect(envelopes.length).toBeGreaterThan(0);
    for (const { id } of envelopes) {
      const possible = MESSAGE_COMMANDS.filter((one) => one.isEnabled(snapshot, id));
      expect(conflictsOf([...possible, SELECT_COMMAND])).toEqual([]);
    }
  });

  test('on a focused item as on the page, unless the page’s command yields', () => {
    const ofTargets = [...MESSAGE_COMMANDS, ...SERVER_COMMANDS, SELECT_COMMAND];
    const ofPage = [...PAGE_COMMANDS, ...NETWORK_COMMANDS];
    expect(hiddenBy(ofTargets, ofPage)).toEqual([]);
    const kill = { id: 'kill', keys: 'x' };
    const close = { id: 'close', keys: { events: '', beats: 'x' } };
    expect(hiddenBy([kill], [close])).toEqual(['x: close']);
    expect(hiddenBy([kill], [{ ...close, yieldsToFocus: true }])).toEqual([]);
  });
});
