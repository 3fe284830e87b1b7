const ID = '\0without-zoom-transitions';

/** With no transition running, there is nothing to interrupt. */
const CODE = `
import { selection } from 'd3-selection';
export function interrupt() {}
export const interpolateZoom = null;
selection.prototype.interrupt = function () { return this; };
`;

/**
 * Leaves out the code with which d3-zoom animates a double click, which the timeline turns off.
 * d3-zoom otherwise only asks it to interrupt such an animation.
 * @returns {import('vite').Plugin}
 */
export function withoutZoomTransitions() {
  return {
    name: 'without-zoom-transitions',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^d3-(transition|interpolate)$/ },
      handler: (_, importer) => (importer?.includes('d3-zoom') ? ID : null),
    },
    load: { filter: { id: /without-zoom-transitions$/ }, handler: () => CODE },
  };
}
