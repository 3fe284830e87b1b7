import {
  type ReactElement,
  type ReactNode,
  type Ref,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
} from 'react';
import { boxesOverlap, type Point } from '#lib/geometry';
import { getPartWidth } from '../layout/geometry/geometry.ts';
import {
  advanceShare,
  getHopLeg,
  type Hop,
  type TimelineMotion,
} from '../layout/geometry/motion.ts';
import type { TimelineLayout } from '../layout/layout.ts';
import {
  CHIP_HEIGHT,
  getPointOnRoute,
  getTokenBox,
  listRoutes,
  type PlacedToken,
} from '../layout/placeTokens.ts';
import { getArrowLook, getArrowTone, getLook } from '../types/marks.ts';
import { BASELINE, type ToPixels } from './LabelText.tsx';
import './tokens.css';

export interface TokensHandle {
  /**
   * Returns the id of the in-flight message whose dot or box is currently at this point of the
   * timeline, or null.
   */
  findAt(point: Point): number | null;
}

interface TokensProps {
  readonly tokens: readonly PlacedToken[];
  readonly layout: TimelineLayout;
  /** The clock or transition that moves the messages. Without it, they stay still. */
  readonly motion: TimelineMotion | undefined;
  readonly px: ToPixels;
  readonly ref: Ref<TokensHandle>;
  /** The content to draw above the messages' trails and below the moving messages themselves. */
  readonly children: ReactNode;
}

/** How far an animated message has travelled. `share` is the fraction of its arrow. */
interface Position {
  readonly share: number;
  /**
   * What last moved the message: a part of an animated transition, the playback clock, or nothing.
   * `at` is that transition's progress or the clock's time then.
   */
  readonly driver: Hop | 'clock' | null;
  readonly at: number;
  /**
   * The virtual time at which the position was computed. `step` is the event that the timeline
   * showed then.
   */
  readonly time: number;
  readonly step: number;
  readonly element: Element;
}

/**
 * A message is animated only if its flight lasts at least this many real milliseconds. A shorter
 * flight would only flicker.
 */
const MIN_FLIGHT_MS = 90;
/**
 * The minimum real time, in ms, that a held message takes to move from its sender to the point on
 * its arrow where it waits.
 */
const SET_OUT_MS = 200;
const DROP_MS = 450;
/** The radius of the dot for a message in flight, in em, for normal and for pale messages. */
const DOT_RADIUS = { strong: 0.33, pale: 0.2 };
const REACH = 0.25;

const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/**
 * Draws the messages in flight as dots or boxes on their arrows. Each animation frame updates their
 * attributes directly, without a React render.
 */
export function Tokens(props: TokensProps): ReactElement {
  const { layout, motion, px, ref } = props;
  const trails = useRef<SVGGElement>(null);
  const layer = useRef<SVGGElement>(null);
  const endings = useRef<SVGGElement>(null);
  const positions = useRef(new Map<number, Position>());
  const speed = motion && !motion.hop ? motion.speed : 0;
  const tokens = props.tokens.filter(
    ({ journey }) =>
      journey.isHeld || journey.end.time - journey.sent.time >= MIN_FLIGHT_MS * speed,
  );

  useImperativeHandle(ref, () => ({
    findAt(point) {
      const hit = tokens.findLast((token) => {
        const share = positions.current.get(token.journey.id)?.share ?? token.rest;
        return boxesOverlap(getTokenBox(token, share), { ...point, width: 0, height: 0 }, REACH);
      });
      return hit?.journey.id ?? null;
    },
  }));

  useLayoutEffect(() => {
    const moving = motion && !prefersReducedMotion() ? motion : undefined;
    const step = layout.model.currentStep;
    const hop = moving?.hop;
    const isMerged = tokens.some(({ journey }) => hop && journey.sent.step > hop.from);

    function move(token: PlacedToken, old: Position | undefined): Omit<Position, 'element'> {
      const { journey, rest } = token;
      const time = moving?.getTime() ?? 0;
      if (moving && hop) {
        const at = moving.getProgress();
        const start = old?.share ?? (journey.sent.step > hop.from ? 0 : rest);
        const leg = getHopLeg(journey, hop, rest, isMerged);
        const share = advanceShare(start, leg, old?.driver === hop ? old.at : 0, at);
        return { share, driver: hop, at, time, step };
      }
      if (speed > 0 && moving) {
        const start = journey.sent.time;
        const leg = journey.isHeld
          ? { start, end: Math.max(journey.end.time, start + SET_OUT_MS * speed), target: rest }
          : { start, end: journey.end.time, target: 1 };
        const share = advanceShare(old?.share ?? 0, leg, old?.time ?? leg.start, time);
        return { share, driver: 'clock', at: time, time, step };
      }
      // Pause leaves a token where the user saw it.
      const isPaused = old?.driver === 'clock' && old.step === step && old.time === time;
      return isPaused ? old : { share: rest, driver: null, at: 0, time, step };
    }

    function draw(): void {
      tokens.forEach((token, i) => {
        const { id } = token.journey;
        const trail = trails.current?.children[i];
        const element = layer.current?.children[i];
        if (!trail || !element) return;
        const position = move(token, positions.current.get(id));
        positions.current.set(id, { ...position, element });
        trail.setAttribute('points', getTrailPoints(token, position.share, px));
        element.setAttribute('transform', getTransform(token, position.share, px));
        // In a hop that covers both a request and its reply, a message is drawn only between its
        // own sending and arrival.
        const isAtLane = isMerged && (position.share === 0 || position.share === 1);
        element.setAttribute('visibility', isAtLane ? 'hidden' : 'visible');
      });
    }

    for (const [id, position] of positions.current) {
      if (tokens.some(({ journey }) => journey.id === id)) continue;
      positions.current.delete(id);
      if (moving && endings.current) endAtCross(id, position, layout, endings.current, px);
    }
    draw();
    const isTravelling = speed > 0 || Boolean(hop);
    return isTravelling ? moving?.subscribe(draw) : undefined;
  });

  return (
    <>
      <g ref={trails} className="timeline-tokens">
        {tokens.map((token) => renderTrail(token, px))}
      </g>
      {props.children}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing here takes the focus, and the arrows have the names */}
      <g className="timeline-tokens" aria-hidden="true">
        <g ref={layer}>{tokens.map((token) => renderToken(token, px))}</g>
        <g ref={endings} />
      </g>
    </>
  );
}

function getTransform(token: PlacedToken, share: number, px: ToPixels): string {
  const { x, y } = getPointOnRoute(token, share);
  return `translate(${px(x)} ${px(y)})`;
}

function getTrailPoints(token: PlacedToken, share: number, px: ToPixels): string {
  if (token.trailY === null) return '';
  const { x, y } = getPointOnRoute(token, share);
  return [token.x1, token.trailY, x, y].map(px).join(' ');
}

function renderTrail(token: PlacedToken, px: ToPixels): ReactElement {
  const { journey, isPale, isPointed, rest } = token;
  return (
    <polyline
      key={journey.id}
      className="timeline-trail"
      data-tone={getArrowTone(journey)}
      data-look={getArrowLook(journey)}
      data-pale={isPale || undefined}
      data-strong={isPointed || undefined}
      points={getTrailPoints(token, rest, px)}
    />
  );
}

/**
 * Renders the dot or box of a message in flight at its paused position, which is where a
 * prerendered page shows it.
 */
function renderToken(token: PlacedToken, px: ToPixels): ReactElement {
  const { journey, chip, isPale, rest } = token;
  const width = chip ? getPartWidth(chip) : 0;
  return (
    <g
      key={journey.id}
      className="timeline-token"
      data-token={journey.id}
      data-held={journey.awaitsRelease || undefined}
      data-tone={getArrowTone(journey)}
      data-look={getArrowLook(journey)}
      data-pale={isPale || undefined}
      transform={getTransform(token, rest, px)}
    >
      {chip ? (
        <g data-look={getLook(chip)}>
          <rect
            x={px(-width / 2)}
            y={px(-CHIP_HEIGHT / 2)}
            width={px(width)}
            height={px(CHIP_HEIGHT)}
            rx={px(0.45)}
          />
          <text y={px(BASELINE)}>{chip.text}</text>
        </g>
      ) : (
        <circle r={px(DOT_RADIUS[isPale ? 'pale' : 'strong'])} />
      )}
    </g>
  );
}

/**
 * Animates a message that was dropped in flight: a copy of its dot or box moves on to the cross
 * that marks the loss, and fades there.
 */
function endAtCross(
  id: number,
  { element, share }: Position,
  layout: TimelineLayout,
  parent: Element,
  px: ToPixels,
): void {
  const route = listRoutes(layout).find(({ journey }) => journey.id === id);
  if (route?.journey.status !== 'dropped' || share === 1) return;
  const copy = parent.appendChild(element.cloneNode(true) as Element);
  copy.removeAttribute('data-token');
  const atCross = `translate(${px(route.x2)}px, ${px(route.y2)}px)`;
  const start = element.getAttribute('transform')?.replace(/\((\S+) (\S+)\)/, '($1px, $2px)');
  const frames = [
    { transform: start ?? atCross, opacity: 1 },
    { transform: atCross, opacity: 1, offset: 0.55 },
    { transform: `${atCross} scale(0.3)`, opacity: 0 },
  ];
  const animation = copy.animate(frames, { duration: DROP_MS, fill: 'forwards' });
  animation.onfinish = () => copy.remove();
}
