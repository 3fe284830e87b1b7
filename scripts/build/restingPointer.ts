import type { Plugin } from 'postcss';

/**
 * A PostCSS plugin that turns `:hover` off while the root has the attribute `data-pointer-resting`,
 * without changing any rule's specificity.
 */
export function restingPointer(): Plugin {
  return {
    postcssPlugin: 'resting-pointer',
    Rule(rule) {
      rule.selector = rule.selector.replace(
        /:hover(?!:where)/g,
        ':hover:where(:not([data-pointer-resting] *))',
      );
    },
  };
}
