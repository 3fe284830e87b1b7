import { type ReactNode, useMemo } from 'react';
import { encodeQrCode } from './encodeQrCode.ts';
import { LinkTooLongNote } from './LinkTooLongNote.tsx';
import { QrCode } from './QrCode.tsx';

interface LinkQrCodeProps {
  readonly link: string;
  /** Content to show after the QR code. It is left out if the link is too long for a code. */
  readonly children: ReactNode;
}

/** Shows a link as a QR code, or explains that the link is too long for one. */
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
