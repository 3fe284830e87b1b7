import { useState } from 'react';
import { Dialog } from '../../design-system/Dialog.tsx';
import { useWindowKeys } from '../../design-system/useWindowKeys.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { normalizeKeyPress, withoutShift } from '../../services/commands/command.ts';
import {
  FILE_LINK_NOTE,
  getPageUrl,
  isLocalUrl,
  isOpenedFromFile,
} from '../../services/url/pageUrl.ts';
import { createHash } from '../../services/url/urlOptions.ts';
import { encodeQrCode } from './encodeQrCode.ts';
import { LinkTooLongNote } from './LinkTooLongNote.tsx';
import { QrCode } from './QrCode.tsx';
import { useRunTitle } from './useRunTitle.ts';
import { useShareLink } from './useShareLink.ts';
import './share.css';

/**
 * The maximum length of a link whose QR code can still be scanned from the back of a lecture hall.
 * A longer link gives a code that is too dense.
 */
const MAX_COARSE_CHARACTERS = 321;

/** A full-screen QR code of the link to the current event, for a lecture hall to scan. */
export function QrCodeDialog() {
  const openForm = useSessionPart('openForm');
  const { view } = useSessionPart('layout').getState();
  const encoded = useShareLink(MAX_COARSE_CHARACTERS - getPageUrl().length);
  const id = useSession((state) => state.scenarioId);
  const title = useRunTitle();
  const [fromStart, setFromStart] = useState(false);

  const run = encoded.ok ? getPageUrl(encoded.hash) : null;
  const start =
    id && getPageUrl(createHash(view === 'write' ? 'sandbox' : view, [`scenario=${id}`]));
  const link = fromStart ? start : run;
  const code = link ? encodeQrCode(link) : null;
  const extent = !fromStart && encoded.ok && encoded.isSingleSlide ? 'Opens only this slide.' : '';

  // The shortcut that opens the dialog also closes it.
  useWindowKeys((event) => {
    if (withoutShift(normalizeKeyPress(event) ?? '') === 'q') openForm(null);
  });

  return (
    <Dialog title={title} className="code-dialog" onClose={() => openForm(null)}>
      <div className="code-place">
        {!encoded.ok && <p className="muted">There is no link to this run: {encoded.reason}</p>}
        {code && <QrCode code={code} />}
        {link && !code && <LinkTooLongNote link={link} />}
        {start && !fromStart && !code && (
          <button type="button" className="button" onClick={() => setFromStart(true)}>
            Show a code for the unchanged scenario
          </button>
        )}
        {code && <p>{`${extent} ${getScanHint(code.isCoarse)}`.trim()}</p>}
      </div>
    </Dialog>
  );
}

function getScanHint(isCoarse: boolean): string {
  if (isOpenedFromFile()) return FILE_LINK_NOTE;
  if (isLocalUrl(getPageUrl()))
    return 'This page’s address works only on this computer, so phones cannot open it.';
  return isCoarse ? '' : 'From the back rows: zoom in with your camera.';
}
