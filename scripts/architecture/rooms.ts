/** What one room of `src` may know. */
export interface Room {
  /** Rooms it may import from. Its own room goes without saying. */
  readonly imports: readonly string[];
  /** Packages it may use; `node:` stands for all of Node's own modules. */
  readonly packages: readonly string[];
  /** Packages and rooms of which it may import types, on top of the above. */
  readonly types?: readonly string[];
  /** For a room inside a room: its neighbours there that it may import from. Absent: all of them. */
  readonly neighbours?: readonly string[];
  /** True where a run must replay from its choices alone: no clock, no unseeded dice. */
  readonly deterministic?: true;
}

const STORE = {
  imports: ['base', 'protocol', 'kv', 'sim', 'cluster', 'check', 'scenarios'],
  packages: ['valibot', 'zustand'],
  types: ['xstate'],
};

const EVERY_ROOM = [
  'base',
  'protocol',
  'kv',
  'sim',
  'cluster',
  'check',
  'scenarios',
  'store',
  'views',
];

/**
 * The arrows of the architecture. A path below a room (`check/explorer`) is a room inside a room and
 * the longest match counts.
 */
export const ROOMS: Readonly<Record<string, Room>> = {
  base: { imports: [], packages: ['xstate'], deterministic: true },
  protocol: { imports: ['base'], packages: ['xstate'], deterministic: true },
  kv: { imports: ['base', 'protocol'], packages: ['xstate'], deterministic: true },

  // The kernel moves actors of any kind. It is taught and tested with a toy.
  sim: { imports: ['base'], packages: [], deterministic: true },

  // What a cluster is, whatever it runs: one descriptor a protocol, in one list.
  cluster: { imports: ['base', 'protocol', 'kv', 'sim'], packages: [], deterministic: true },

  // Properties speak about Paxos; searching and linearizability work for any protocol.
  check: {
    imports: ['base', 'protocol', 'kv', 'sim', 'cluster'],
    packages: [],
    deterministic: true,
  },
  'check/explorer': { imports: ['base', 'sim'], packages: [], deterministic: true },
  'check/explorer/worker': {
    imports: ['base', 'protocol', 'kv', 'sim', 'cluster'],
    packages: [],
    deterministic: true,
  },
  'check/linearizability': { imports: ['base', 'sim'], packages: [], deterministic: true },

  scenarios: {
    imports: ['base', 'protocol', 'kv', 'sim', 'cluster', 'check'],
    packages: ['valibot'],
  },
  // Writes the JSON schema that is published beside the page; never part of the page.
  'scenarios/format/publishedSchema': {
    imports: ['base', 'protocol', 'kv', 'sim', 'cluster', 'check'],
    packages: ['valibot', '@valibot/to-json-schema'],
  },
  'scenarios/cli': {
    imports: ['base', 'protocol', 'kv', 'sim', 'cluster', 'check'],
    packages: ['valibot', 'node:'],
  },

  store: STORE,
  // What can be asked of a moment or a trace; what moves the cursor; files, links and the last session; and all that a
  // person can do, by buttons, menus and keys.
  'store/reading': { ...STORE, neighbours: [] },
  'store/session': { ...STORE, neighbours: ['store/reading'] },
  'store/page': { ...STORE, neighbours: ['store/reading', 'store/session'] },
  'store/commands': { ...STORE, neighbours: ['store/reading', 'store/session', 'store/page'] },

  // Views read the moment under the cursor and draw it; of all else they see only the shape.
  views: {
    imports: ['scenarios', 'store'],
    packages: [
      'd3',
      'lucide-react',
      'radix-ui',
      'react',
      'react-dom',
      'uqr',
      'zustand',
      '@fontsource-variable/inter',
      '@fontsource-variable/jetbrains-mono',
    ],
    types: [...EVERY_ROOM, 'xstate'],
  },
};

/** What may lie in `src` outside the rooms. `main.tsx` wires everything and may import everything. */
export const OUTSIDE_ROOMS = [
  'main.tsx',
  'architecture.test.ts',
  'docs.test.ts',
  'fileNames.test.ts',
  'vite-env.d.ts',
];

/** What a role needs to write down its machine. Running a machine is the stepper's business. */
export const MACHINE_WORDS = ['setup', 'assign', 'enqueueActions', 'and', 'or', 'not'];

/** Only the one stepper in `base` may call these: all that runs machines runs them the same way. */
export const STEPPING_CALLS = ['transition', 'initialTransition', 'getNextSnapshot', 'createActor'];

/** Who asks which protocol runs has no answer for the next one: all but these ask what its descriptor says. */
export const PROTOCOL_NAMES = ['basic', 'multi', 'pmmc'];
export const KNOW_PROTOCOLS = ['protocol', 'cluster', 'scenarios/format'];

export const CLOCK_AND_DICE = ['Math.random', 'Date.now', 'performance.now', 'Date'];
