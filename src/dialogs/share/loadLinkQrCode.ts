/** A link can be copied without its QR code, so the encoder is no part of a screen's download. */
export const loadLinkQrCode = () => import('./LinkQrCode');
