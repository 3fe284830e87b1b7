import type { CSSOptions } from 'vite';
import { BREAKPOINTS } from '../../src/web/design-system/breakpoints.ts';
import { CONTAINER_SIZES } from './containerSizes.ts';
import { namedBreakpoints } from './namedBreakpoints.ts';
import { restingPointer } from './restingPointer.ts';
import { withoutSymbolFonts } from './withoutSymbolFonts.ts';

/** How the build processes the style sheets of the page and of the manual. */
export const CSS_OPTIONS: CSSOptions = {
  postcss: {
    plugins: [
      namedBreakpoints({ ...BREAKPOINTS, ...CONTAINER_SIZES }),
      restingPointer(),
      withoutSymbolFonts(),
    ],
  },
};
