import { ssrModuleExportsKey } from 'vite/module-runner';

// An export that is still undefined belongs to an import cycle, and keeps its getter.
const REPLACE_GETTERS = `
for (const [name, value] of Object.entries(${ssrModuleExportsKey}))
  if (value !== undefined) Object.defineProperty(${ssrModuleExportsKey}, name, { value });
`;

// V8 stores the exports in a hash table, and so cannot inline a call to one. It gives an object a
// fixed shape once it has enumerated it as a prototype.
const FIX_SHAPE = `
for (const name in Object.create(${ssrModuleExportsKey})) break;
`;

/**
 * Vitest calls a getter on every use of an import, which slows the simulator. No module of ours
 * reassigns an export, so this replaces the getters with their values once a module has loaded.
 * @returns {import('vite').Plugin}
 */
export function plainExports() {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform: {
      filter: { id: /\.ts$/ },
      handler: (code) => ({ code: code + REPLACE_GETTERS + FIX_SHAPE, map: null }),
    },
  };
}
