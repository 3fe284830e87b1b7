// The order of the folders in src, and the Biome rules that enforce it.
// `npm run schema` writes them to layers.json, which biome.json extends.

/** A folder may import only from those before it. Further names are its subfolders, in order. */
const LAYERS = [
  ['lib'],
  ['sim'],
  ['paxos'],
  ['protocol-api'],
  ['protocols'],
  ['cluster'],
  ['check'],
  ['scenario'],
  ['practice'],
  ['export'],
  ['trace-import'],
  ['cli'],
  ['run', 'snapshot', 'history'],
  ['narration', 'facts', 'stops', 'sentences'],
  ['session', 'state', 'views', 'playback', 'lesson', 'drafts', 'sandbox', 'experiments'],
  ['ui'],
  ['diagrams'],
  ['page'],
  [
    'panels',
    'inspector',
    'state-machines',
    'key-value',
    'explore',
    'log',
    'timeline',
    'events',
    'cluster',
    'safety',
  ],
  ['slides'],
  ['dialogs', 'help', 'forms', 'library', 'compare', 'share'],
  ['screens', 'presentation', 'editor', 'sandbox', 'trace-viewer', 'home', 'practice'],
  ['app'],
  // Test kits come last, so no product code may import them.
  ['testing'],
];

const FOLDERS = LAYERS.map(([folder = '']) => folder);
const RUN_FOLDERS = ['protocols', 'run', 'narration', 'session'];
const REACT = ['react', 'react-dom/**'];
const NO_TESTS = ['!**/*.test.*', '!**/*.testkit.*'];
const HIGHER_LAYER = 'This imports a higher layer: see ARCHITECTURE.md.';

/** @typedef {{ group: string[], message: string, importNamePattern?: string }} Pattern */

/** @type {Pattern} */
const ONE_PROTOCOL = {
  group: ['**/{basic,multi,pmmc}', '**/{basic,multi,pmmc}/**'],
  message: 'Only the registries import a specific protocol.',
};

/** @type {Pattern} */
const RUNNING_MACHINES = {
  group: ['xstate'],
  importNamePattern: '(createActor|transition|initialTransition|getNextSnapshot)',
  message: 'Only src/sim/stepper.ts runs machines.',
};

/** @param {string} folder @param {string} other */
const isBelow = (folder, other) => FOLDERS.indexOf(folder) < FOLDERS.indexOf(other);

/**
 * Matches relative imports that climb out of a folder and straight into one of `names`.
 * @param {string[]} names
 */
const climbingInto = (names) =>
  names.length === 0 ? [] : [`{..,../..,../../..,../../../..}/{${names.join(',')}}/**`];

/**
 * What a folder must not import.
 * @param {string} folder
 * @param {string[]} [alsoForbidden]
 * @returns {Pattern}
 */
function higherLayers(folder, alsoForbidden = []) {
  const group = [
    ...climbingInto(FOLDERS.filter((other) => isBelow(folder, other))),
    ...(isBelow('cli', folder) ? climbingInto(['cli']) : []),
    ...(isBelow(folder, 'ui') ? REACT : []),
    ...alsoForbidden,
  ];
  return { group, message: HIGHER_LAYER };
}

/** @param {string[]} includes @param {Pattern[]} patterns */
const restrict = (includes, patterns) => ({
  includes: [...includes, ...NO_TESTS],
  linter: { rules: { style: { noRestrictedImports: { level: 'error', options: { patterns } } } } },
});

/** @param {string[]} layer */
function restrictLayer([folder = '', ...subfolders]) {
  const common = folder === 'sim' ? [ONE_PROTOCOL] : [ONE_PROTOCOL, RUNNING_MACHINES];
  if (subfolders.length === 0)
    return [restrict([`src/${folder}/**`], [higherLayers(folder), ...common])];
  const ownFiles = restrict([`src/${folder}/*`], [higherLayers(folder), ...common]);
  const ordered = subfolders.map((subfolder, index) => {
    // From a panel, `../cluster` is a sibling and `../../cluster` is src/cluster.
    const siblings = subfolders
      .slice(index + 1)
      .flatMap((name) => (FOLDERS.includes(name) ? [`../${name}/**`] : climbingInto([name])));
    // session.ts assembles the folders below `sandbox`, so those must not import it.
    const isPartOfSession = folder === 'session' && index < subfolders.indexOf('sandbox');
    if (isPartOfSession) siblings.push('../session');
    return restrict([`src/${folder}/${subfolder}/**`], [higherLayers(folder, siblings), ...common]);
  });
  return [ownFiles, ...ordered];
}

/** The timeline's stages have subfolders, each of which may import only from those before it. */
const TIMELINE_FOLDERS = {
  model: ['arrows', 'columns', 'bands'],
  layout: ['geometry', 'labels', 'phases', 'axis', 'bands', 'columns'],
};

/** @param {string[]} stages */
const anyOf = (stages) => stages.map((stage) => `**/${stage}/**`);

/**
 * What each stage of a diagram must not import. Only a model reads a run, and only a view uses
 * React. A diagram's types and sizes serve all three stages, so they import none.
 */
const FORBIDDEN_IN_STAGE = {
  types: [...climbingInto(RUN_FOLDERS), ...REACT, ...anyOf(['model', 'layout', 'view'])],
  model: [...REACT, ...anyOf(['layout', 'view'])],
  layout: [...climbingInto(RUN_FOLDERS), ...REACT, ...anyOf(['model', 'view'])],
  view: [...climbingInto(RUN_FOLDERS), ...anyOf(['model'])],
};

/** @param {string[]} includes @param {string[]} forbidden */
const restrictDiagram = (includes, forbidden) =>
  restrict(includes, [higherLayers('diagrams', forbidden), ONE_PROTOCOL, RUNNING_MACHINES]);

/** @param {'model' | 'layout'} stage */
function restrictTimelineFolders(stage) {
  const folders = TIMELINE_FOLDERS[stage];
  return folders.map((folder, index) => {
    const laterFolders = folders.slice(index + 1).map((later) => `../${later}/**`);
    // The files directly in the stage assemble its folders.
    const forbidden = [...FORBIDDEN_IN_STAGE[stage], ...laterFolders, '../*'];
    return restrictDiagram([`src/diagrams/timeline/${stage}/${folder}/**`], forbidden);
  });
}

const DIAGRAM_RULES = [
  restrictDiagram(['src/diagrams/**'], FORBIDDEN_IN_STAGE.view),
  restrictDiagram(['src/diagrams/*/*', 'src/diagrams/*/types/**'], FORBIDDEN_IN_STAGE.types),
  restrictDiagram(['src/diagrams/*/model/**'], FORBIDDEN_IN_STAGE.model),
  restrictDiagram(['src/diagrams/*/layout/**'], FORBIDDEN_IN_STAGE.layout),
  ...restrictTimelineFolders('model'),
  ...restrictTimelineFolders('layout'),
];

/** Of several overrides that match a file, the last one counts. */
export const LAYER_RULES = {
  overrides: [
    ...LAYERS.flatMap(restrictLayer),
    // The one exception to the order: the union of the protocols' types.
    restrict(
      ['src/protocol-api/{settings,world}.ts'],
      [higherLayers('protocol-api', ['!../protocols/protocolTypes']), ONE_PROTOCOL],
    ),
    restrict(['src/protocols/{registry,protocolTypes}.ts'], [higherLayers('protocols')]),
    restrict(
      ['src/cluster/{presenters,inspectors,pseudocode,statecharts,chartPlans,bugDescriptions}.ts'],
      [higherLayers('cluster')],
    ),
    // Practice problems are marked by basic Paxos's machines and Multi-Paxos's takeover rule.
    restrict(['src/practice/{machines,takeover}.ts'], [higherLayers('practice'), RUNNING_MACHINES]),
    // The search algorithms work for any system of actors.
    restrict(
      ['src/check/{explorer,linearizability}/**', '!src/check/explorer/worker/**'],
      [higherLayers('check', climbingInto(['paxos', 'protocols', 'cluster']))],
    ),
    // Components in src/ui take only props.
    restrict(['src/ui/**'], [higherLayers('ui', climbingInto(RUN_FOLDERS))]),
    ...DIAGRAM_RULES,
  ],
};
