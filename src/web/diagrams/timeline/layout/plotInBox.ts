/*
 * Converts the size of a timeline's container, in pixels, into a font size and the layout options,
 * which are in em.
 */

import type { Size } from '#lib/geometry';
import type { SharedRows } from '../../rowScale.ts';
import type { TimelineLane } from '../types/marks.ts';
import type { LayoutOptions } from './axis/layoutOptions.ts';
import { measurePlot } from './geometry/geometry.ts';

/** The size of a timeline's container and, as `em`, the smallest allowed text size, in px. */
export interface TimelineBox extends Size {
  readonly em: number;
}

export type TimelineDensity = 'presentation' | 'compact';

export interface PlotInBox {
  /** The size of an em, in px. */
  readonly fontSize: number;
  /** The layout's options, for an evenly spaced axis that is not zoomed. */
  readonly options: LayoutOptions & { readonly nameWidth: number };
}

const MAX_STRETCH = 4;

/**
 * Returns the font size and the layout options for a timeline in this box.
 * @param rows the rows that the timeline shares with a log beside it, if there is one
 */
export function fitPlotInBox(
  box: TimelineBox,
  lanes: readonly TimelineLane[],
  density: TimelineDensity,
  rows: SharedRows | undefined,
): PlotInBox {
  const plot = measurePlot(box, lanes, density, rows?.fontSize, rows?.pictureWidth);
  const { fontSize, nameWidth, plotWidth } = plot;
  return {
    fontSize,
    options: {
      width: plotWidth,
      height: box.height / fontSize,
      nameWidth,
      laneScale: rows?.scale,
      maxStretch: MAX_STRETCH,
      spacing: 'even',
      zoom: 1,
    },
  };
}
