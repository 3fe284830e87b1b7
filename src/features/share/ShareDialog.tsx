import { getPageUrl } from '../../page/pageUrl';
import { createRunHash } from '../../page/urlHash';
import { Dialog } from '../../ui/Dialog';
import { ImageExportMenu } from '../image-export/ImageExportMenu';
import { ExportSection } from './ExportSection';
import { LinkSection } from './LinkSection';
import { RecordingSection } from './RecordingSection';
import { SavedSessionSection } from './SavedSessionSection';
import { useShareLink } from './useShareLink';
import './share.css';

/** Offers a link, a recording, exports and images, and a way to discard the session. */
export function ShareDialog({ onClose }: { onClose(): void }) {
  const encoded = useShareLink();
  return (
    <Dialog title="Share" onClose={onClose}>
      {encoded === null && <p className="said">Making the link…</p>}
      {encoded?.ok === false && (
        <p className="form-error" role="alert">
          There is no link to this run: {encoded.reason}
        </p>
      )}
      {encoded?.ok && <LinkSection link={getPageUrl(createRunHash(encoded.text))} />}
      <RecordingSection />
      <ExportSection />
      <ImageExportMenu />
      <SavedSessionSection onDone={onClose} />
    </Dialog>
  );
}
