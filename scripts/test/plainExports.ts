import type { Plugin } from 'vite';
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
 * Replaces the getters of a module's exports with their values once the module has loaded. This is
 * safe because none of our modules reassigns an export.
 */
export function plainExports(): Plugin {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform: {
      filter: { id: /\.ts$/ },
      handler: (code) => ({ code: code + REPLACE_GETTERS + FIX_SHAPE, map: null }),
    },
  };
}
