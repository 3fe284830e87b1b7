import { formatThousands } from '#protocols/shared/ruleText';
import { MAX_QR_CHARACTERS } from './encodeQrCode.ts';

/** Explains why there is no QR code and how to get a shorter link. */
export function LinkTooLongNote({ link }: { readonly link: string }) {
  return (
    <p className="muted">
      This link has {formatThousands(link.length)} characters. Links of up to{' '}
      {formatThousands(MAX_QR_CHARACTERS)} get a QR code. A link stays short if it opens a built-in
      scenario and you have added only a few actions or captions.
    </p>
  );
}
