import type { Plugin } from 'postcss';

/**
 * A PostCSS plugin that removes the fonts' subset "extra", so that symbols such as ★ and ✓ come from
 * the system's fonts. The few that the page uses would add 104 kB to a first visit.
 */
export function withoutSymbolFonts(): Plugin {
  return {
    postcssPlugin: 'without-symbol-fonts',
    Once(sheet) {
      sheet.walkAtRules('font-face', (face) => {
        if (String(face).includes('-extra-')) face.remove();
      });
    },
  };
}
