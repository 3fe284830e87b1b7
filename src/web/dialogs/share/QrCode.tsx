import type { QrCodeShape } from './encodeQrCode.ts';

/**
 * Draws a QR code as SVG. It is always dark on white, whatever the theme, so that cameras can read
 * it.
 */
export function QrCode({ code: { size, path } }: { readonly code: QrCodeShape }) {
  return (
    <svg
      className="share-code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="QR code of the link"
      shapeRendering="crispEdges"
    >
      <path d={path} />
    </svg>
  );
}
