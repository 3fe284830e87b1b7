import type { Plugin } from 'vite';
import { Visitor } from 'vite';

/**
 * Empties the descriptions in the file format's schemas. Only the published JSON schemas show them,
 * and `npm run schema` writes those from the source.
 */
export function withoutSchemaDescriptions(): Plugin {
  return {
    name: 'without-schema-descriptions',
    apply: 'build',
    enforce: 'post',
    transform: {
      filter: { id: /src[\\/]engine[\\/]scenario[\\/]format[\\/]/ },
      handler(code) {
        const texts: { start: number; end: number }[] = [];
        new Visitor({
          CallExpression({ callee, arguments: args }) {
            const text = args.at(-1);
            const name = code.slice(callee.start, callee.end);
            if (['v.description', 'described'].includes(name) && text?.type === 'Literal')
              texts.push(text);
          },
        }).visit(this.parse(code));
        const emptied = texts
          .sort((a, b) => b.start - a.start)
          .reduce((rest, { start, end }) => `${rest.slice(0, start)}''${rest.slice(end)}`, code);
        return { code: emptied, map: null };
      },
    },
  };
}
