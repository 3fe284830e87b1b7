import type { AtRule, Plugin } from 'postcss';

/**
 * A PostCSS plugin that replaces `(--NAME)` in media and container queries, so that components and style sheets
 * share one table.
 * @param queries by name
 */
export function namedBreakpoints(queries: Readonly<Record<string, string>>): Plugin {
  function replaceNames(rule: AtRule): void {
    rule.params = rule.params.replace(/\(--([\w-]+)\)/g, (_, name) => {
      const query = queries[name];
      if (query === undefined) throw rule.error(`There is no breakpoint named "${name}".`);
      return query;
    });
  }
  return {
    postcssPlugin: 'named-breakpoints',
    AtRule: { media: replaceNames, container: replaceNames },
  };
}
