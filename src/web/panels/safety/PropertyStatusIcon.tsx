import type { PropertyView } from '#engine/session/views/safety';

/**
 * The icon for a safety property's status. Each status has its own shape: a ticked circle (holds),
 * an outlined triangle (a broken protocol rule), a filled triangle (a violated guarantee, such as
 * agreement) and an empty ring (untested).
 */
export function PropertyStatusIcon({
  state,
  kind,
}: {
  state: PropertyView['state'];
  kind?: PropertyView['kind'] | undefined;
}) {
  return (
    <svg
      className={`property-status property-status-${state}`}
      data-kind={kind}
      viewBox="-8 -8 16 16"
      aria-hidden="true"
    >
      {SHAPES[state]}
    </svg>
  );
}

const SHAPES = {
  holds: (
    <>
      <circle r={6.5} />
      <path className="property-status-glyph" d="M-3 0.2l2.2 2.4l4 -4.8" />
    </>
  ),
  broken: (
    <>
      <path className="property-status-outline" d="M0 -7.2l7.6 13.4h-15.2z" />
      <path className="property-status-ground" d="M0 -4l4.8 8.4h-9.6z" />
      <path className="property-status-glyph" d="M0 -1.2v2.6M0 3v0.4" />
    </>
  ),
  untested: <circle r={5.5} />,
} as const;
