import { encode } from 'uqr';

/**
 * A QR code as an SVG path. One unit is one module (a square of the code), and `size` includes the
 * blank border.
 */
export interface QrCodeShape {
  readonly size: number;
  readonly path: string;
  /**
   * Whether the code's squares are large enough for a phone at the back of a lecture hall to scan
   * it without zooming.
   */
  readonly isCoarse: boolean;
}

/**
 * The largest width, in modules (squares), of a full-screen QR code that a phone can scan from the
 * back row without zooming. `MAX_MODULES` is the limit with 2× zoom. Both are estimates for a
 * distance of six screen sizes, and a phone that needs three camera pixels for each module.
 */
const MAX_COARSE_MODULES = 61;
const MAX_MODULES = 125;

/**
 * The length of the longest link that gets a QR code. It is the capacity of a code that is
 * `MAX_MODULES` wide.
 */
export const MAX_QR_CHARACTERS = 1465;

/** The blank border that a camera needs to find the code, in modules. */
const QUIET_ZONE = 4;

/**
 * Encodes `text` as the smallest possible QR code, with as much error correction as fits that size.
 * Returns null if the code would be too dense to scan.
 */
export function encodeQrCode(text: string): QrCodeShape | null {
  if (text.length > MAX_QR_CHARACTERS) return null;
  const { size, data } = encode(text, { ecc: 'L', boostEcc: true, border: QUIET_ZONE });
  const modules = size - 2 * QUIET_ZONE;
  if (modules > MAX_MODULES) return null;
  const squares = data.flatMap((row, y) =>
    row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return { size, path: squares.join(''), isCoarse: modules <= MAX_COARSE_MODULES };
}
