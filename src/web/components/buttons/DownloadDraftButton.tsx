import { Download } from 'lucide-react';
import { downloadFile } from '../../design-system/downloadFile.ts';
import type { StoredDraft } from '../../services/saving/savedRun.ts';
import { createExportFileName } from '../../services/saving/sessionExport.ts';

/** A button that downloads a draft lesson as a JSON file. */
export function DownloadDraftButton({ draft: { title, text } }: { readonly draft: StoredDraft }) {
  return (
    <button
      type="button"
      className="button"
      aria-label={`Download “${title}”`}
      onClick={() => downloadFile(createExportFileName(title, '.json'), 'application/json', text)}
    >
      <Download size={16} aria-hidden="true" /> Download
    </button>
  );
}
