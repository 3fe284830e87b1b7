import { type ReactNode, useMemo } from 'react';
import { encodeQrCode } from './encodeQrCode.ts';
import { LinkTooLongNote } from './LinkTooLongNote.tsx';
import { QrCode } from './QrCode.tsx';

interface LinkQrCodeProps {
  readonly link: string;
  /** Shown only if there is a code. */
  readonly children: ReactNode;
}

/** A link's QR code, or the reason why it has none. */
export function LinkQrCode({ link, children }: LinkQrCodeProps): ReactNode {
  const code = useMemo(() => encodeQrCode(link), [link]);
  if (!code)
    return (
      <div className="share-no-code">
        <LinkTooLongNote link={link} />
      </div>
    );
  return (
    <>
      <QrCode code={code} />
      {children}
    </>
  );
}
