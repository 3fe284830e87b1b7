// The order of the folders in src, and the Biome rules that enforce it.
// `npm run schema` writes them to layers.json, which biome.json extends.

/** A folder may import only from those before it. Further names are its subfolders, in order. */
const LAYERS = [
  ['lib'],
  ['simulator'],
  ['protocols/shared'],
  ['protocols/api'],
  ['protocols/basic'],
  ['protocols/multi'],
  ['protocols/pmmc'],
  ['protocols/registry'],
  ['engine/safety'],
  ['engine/scenario'],
  ['engine/export'],
  ['engine/snapshot'],
  ['engine/history'],
  ['engine/narration', 'facts', 'stops', 'sentences'],
  [
    'engine/session',
    'state',
    'views',
    'playback',
    'lesson',
    'drafts',
    'sandbox',
    'experiments',
    'comparison',
  ],
  ['coursework/tables'],
  ['coursework/practice'],
  ['coursework/log-setup'],
  ['coursework/lab-checker'],
  ['cli'],
  ['web/design-system'],
  ['web/diagrams'],
  ['web/services'],
  ['web/hooks'],
  ['web/components'],
  [
    'web/panels',
    'inspector',
    'state-machines',
    'key-value',
    'paxos-library',
    'explore',
    'log',
    'timeline',
    'events',
    'cluster',
    'safety',
  ],
  ['web/slides'],
  ['web/dialogs', 'help', 'forms', 'library', 'compare', 'branches', 'recent-runs', 'share'],
  [
    'web/screens',
    'presentation',
    'editor',
    'sandbox',
    'trace-viewer',
    'home',
    'practice',
    'reference',
  ],
  ['web/startup'],
  // Test kits come last, so no product code may import them.
  ['testing'],
];

const FOLDERS = LAYERS.map(([folder = '']) => folder);
const groupOf = (folder: string): string => folder.split('/')[0] ?? '';
const GROUPS = [...new Set(FOLDERS.map(groupOf))];
/** These serve the page, so the coursework and the commands must not come to depend on them. */
const PLAYBACK_AND_CAPTIONS = ['#engine/{snapshot,history,narration,session}/**'];
/** The code that reads a run, or a particular protocol's roles. */
const RUNS = [
  '#protocols/registry/{protocols,protocolTypes}',
  '#protocols/api/protocolInspector',
  '#protocols/shared/{chartPlan,roleStatecharts,sharedChartPlans,logAcceptorSummary,leaderMessageIcons}',
  ...PLAYBACK_AND_CAPTIONS,
];
const REACT = ['react', 'react-dom/**'];
const NO_TESTS = ['!**/*.test.*', '!**/*.testkit.*'];
const HIGHER_LAYER = 'This imports a higher layer: see ARCHITECTURE.md.';

export type Pattern = { group: string[]; message: string; importNamePattern?: string };

const ONE_PROTOCOL: Pattern = {
  group: ['**/{basic,multi,pmmc}', '**/{basic,multi,pmmc}/**'],
  message: 'Only the registries import a specific protocol.',
};

const RUNNING_MACHINES: Pattern = {
  group: ['xstate'],
  importNamePattern: '(createActor|transition|initialTransition|getNextSnapshot)',
  message: 'Only src/simulator/stepper.ts runs machines.',
};

const REACT_BINDINGS: Pattern = {
  group: [...REACT, 'lucide-react', 'zustand'],
  message: 'Services do not use React: move this to hooks or components, or use zustand/vanilla.',
};

const isBelow = (folder: string, other: string): boolean =>
  FOLDERS.indexOf(folder) < FOLDERS.indexOf(other);

/** Matches relative imports that climb out of a folder and straight into one of `names`. */
const climbingInto = (names: string[]): string[] =>
  names.length === 0
    ? []
    : [`{..,../..,../../..,../../../..,../../../../..}/{${names.join(',')}}/**`];

/** What a folder must not import. */
function higherLayers(folder: string, alsoForbidden: string[] = []): Pattern {
  const own = groupOf(folder);
  const higher = FOLDERS.filter((other) => isBelow(folder, other) && groupOf(other) === own);
  const group = [
    ...climbingInto(higher.map((other) => other.slice(own.length + 1))),
    ...GROUPS.slice(GROUPS.indexOf(own) + 1).map((other) => `#${other}/**`),
    // An import from another group begins with its name, as in `#engine/history/whatIf`.
    ...climbingInto(GROUPS),
    ...(own === 'web' ? ['#cli/**'] : REACT),
    ...(own === 'coursework' || own === 'cli' ? PLAYBACK_AND_CAPTIONS : []),
    ...(folder === 'coursework/practice' ? ['#engine/export/**'] : []),
    ...alsoForbidden,
  ];
  return { group, message: HIGHER_LAYER };
}

const restrict = (includes: string[], patterns: Pattern[]): object => ({
  includes: [...includes, ...NO_TESTS],
  linter: { rules: { style: { noRestrictedImports: { level: 'error', options: { patterns } } } } },
});

function restrictLayer([folder = '', ...subfolders]: string[]): object[] {
  const common = folder === 'simulator' ? [ONE_PROTOCOL] : [ONE_PROTOCOL, RUNNING_MACHINES];
  if (subfolders.length === 0)
    return [restrict([`src/${folder}/**`], [higherLayers(folder), ...common])];
  const ownFiles = restrict([`src/${folder}/*`], [higherLayers(folder), ...common]);
  const ordered = subfolders.map((subfolder, index) => {
    const siblings = climbingInto(subfolders.slice(index + 1));
    // session.ts assembles the folders below `sandbox`, so those must not import it.
    const isPartOfSession = folder === 'engine/session' && index < subfolders.indexOf('sandbox');
    if (isPartOfSession) siblings.push('{..,../..}/session.ts');
    return restrict([`src/${folder}/${subfolder}/**`], [higherLayers(folder, siblings), ...common]);
  });
  return [ownFiles, ...ordered];
}

/** The timeline's stages have subfolders, each of which may import only from those before it. */
const TIMELINE_FOLDERS = {
  model: ['selection', 'arrows', 'columns', 'bands'],
  layout: ['geometry', 'labels', 'phases', 'axis', 'bands', 'columns'],
};

const anyOf = (stages: string[]): string[] => stages.map((stage) => `**/${stage}/**`);

/**
 * What each stage of a diagram must not import. Only a model reads a run, and only a view uses
 * React. A diagram's types and sizes serve all three stages, so they import none.
 */
const FORBIDDEN_IN_STAGE = {
  types: [...RUNS, ...REACT, ...anyOf(['model', 'layout', 'view'])],
  model: [...REACT, ...anyOf(['layout', 'view'])],
  layout: [...RUNS, ...REACT, ...anyOf(['model', 'view'])],
  view: [...RUNS, ...anyOf(['model'])],
};

const restrictDiagram = (includes: string[], forbidden: string[]): object =>
  restrict(includes, [higherLayers('web/diagrams', forbidden), ONE_PROTOCOL, RUNNING_MACHINES]);

function restrictTimelineFolders(stage: 'model' | 'layout'): object[] {
  const folders = TIMELINE_FOLDERS[stage];
  return folders.map((folder, index) => {
    const laterFolders = folders.slice(index + 1).map((later) => `../${later}/**`);
    // The files directly in the stage assemble its folders.
    const forbidden = [...FORBIDDEN_IN_STAGE[stage], ...laterFolders, '../*'];
    return restrictDiagram([`src/web/diagrams/timeline/${stage}/${folder}/**`], forbidden);
  });
}

const DIAGRAM_RULES = [
  restrictDiagram(['src/web/diagrams/**'], FORBIDDEN_IN_STAGE.view),
  restrictDiagram(
    ['src/web/diagrams/*/*', 'src/web/diagrams/*/types/**'],
    FORBIDDEN_IN_STAGE.types,
  ),
  restrictDiagram(['src/web/diagrams/*/model/**'], FORBIDDEN_IN_STAGE.model),
  restrictDiagram(['src/web/diagrams/*/layout/**'], FORBIDDEN_IN_STAGE.layout),
  ...restrictTimelineFolders('model'),
  ...restrictTimelineFolders('layout'),
];

/** Of several overrides that match a file, the last one counts. */
export const LAYER_RULES = {
  overrides: [
    ...LAYERS.flatMap(restrictLayer),
    // The one exception to the order: the union of the protocols' types.
    restrict(
      ['src/protocols/api/{settings,world}.ts'],
      [higherLayers('protocols/api', ['!../registry/protocolTypes.ts']), ONE_PROTOCOL],
    ),
    restrict(
      [
        'src/protocols/registry/{protocols,protocolTypes,presenters,inspectors,pseudocode,rulesRun,statecharts,chartPlans,bugDescriptions,smallSearches}.ts',
      ],
      [higherLayers('protocols/registry')],
    ),
    // Practice problems are marked by basic Paxos's machines and Multi-Paxos's takeover rule.
    restrict(
      ['src/coursework/practice/{machines,takeover}.ts'],
      [higherLayers('coursework/practice'), RUNNING_MACHINES],
    ),
    // The search algorithms work for any system of actors.
    restrict(
      ['src/engine/safety/{explorer,linearizability}/**', '!src/engine/safety/explorer/worker/**'],
      [higherLayers('engine/safety', ['#protocols/**', '!#protocols/api/**'])],
    ),
    // Components in the design system take only props.
    restrict(['src/web/design-system/**'], [higherLayers('web/design-system', RUNS), ONE_PROTOCOL]),
    restrict(
      ['src/web/services/**'],
      [higherLayers('web/services'), REACT_BINDINGS, ONE_PROTOCOL, RUNNING_MACHINES],
    ),
    // A subpath import cannot end in `?worker`.
    restrict(
      ['src/web/startup/workers.ts'],
      [
        higherLayers('web/startup', ['!**/worker/worker*', '!**/explore/worker*']),
        ONE_PROTOCOL,
        RUNNING_MACHINES,
      ],
    ),
    ...DIAGRAM_RULES,
  ],
};
