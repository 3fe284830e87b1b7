/**
 * Loads the QR code components lazily. A link can be copied without its QR code, so no screen waits
 * for the encoder at startup.
 */
export const loadQrCodes = (): Promise<typeof import('./qrCodes.ts')> => import('./qrCodes.ts');
