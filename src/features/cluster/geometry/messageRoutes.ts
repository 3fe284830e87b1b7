import type { Address } from '../../../sim/address';
import type { ClusterLayout } from './clusterLayout';
import { approximateCurveLength, type Curve, curveBetween, FIRST_CLERK_ADDRESS } from './curve';
import { getLabelOffsets, type LabelOffset } from './labelOffsets';
import type { CenteredBox } from './placeMessageLabels';

/** The path and label positions of messages from one node to another. */
export interface MessageRoute {
  readonly curve: Curve;
  /** Minimum distance between two messages, as a fraction of the route. */
  readonly gap: number;
  /** Candidate label positions, best first. */
  readonly labels: readonly LabelOffset[];
  /** True if clerks are collapsed into groups. Their messages then overlap and get no labels. */
  readonly crowded: boolean;
}

/** The routes of a layout, computed on demand and cached. */
export interface MessageRoutes {
  readonly cards: readonly CenteredBox[];
  readonly iconSize: number;
  readonly textSize: number;
  readonly textHeight: number;
  /** Message size relative to the theme's. */
  readonly zoom: number;
  between(from: Address, to: Address): MessageRoute;
}

const ICON_SIZE = 13;
/** Distance between icon centres, in icon sizes. */
const ICON_SPACING = 1.2;
/** In em. */
const CHAR_WIDTH = 0.6;
const LINE_HEIGHT = 1.25;
const TEXT_SIZE = 12;

/**
 * @param labelLength characters to reserve for a message label; the default fits a ballot like
 * "12.S3"
 */
export function createMessageRoutes(
  layout: ClusterLayout,
  scale: number,
  labelLength = 5,
): MessageRoutes {
  // Messages grow more slowly than cards. Text never gets smaller than the normal theme's.
  const zoom = Math.max(1 / scale, Math.sqrt(layout.card.zoom));
  const markSize = Math.round(ICON_SIZE * scale * zoom);
  const textSize = TEXT_SIZE * scale * zoom;
  const text = { width: labelLength * CHAR_WIDTH * textSize, height: LINE_HEIGHT * textSize };
  const cache = new Map<string, MessageRoute>();
  const clerksShare = layout.clerkSpots.length < layout.clerks.length;
  return {
    cards: layout.centers.map((middle) => ({ ...middle, ...layout.card })),
    iconSize: markSize,
    textSize,
    textHeight: text.height,
    zoom,
    between(from, to) {
      const key = `${from}-${to}`;
      let route = cache.get(key);
      if (!route) {
        const curve = curveBetween(layout, from, to);
        const labels = getLabelOffsets(layout, curve, markSize, text);
        const gap = (markSize * ICON_SPACING) / approximateCurveLength(curve);
        const crowded = clerksShare && Math.max(from, to) >= FIRST_CLERK_ADDRESS;
        route = { curve, gap, labels, crowded };
        cache.set(key, route);
      }
      return route;
    },
  };
}
