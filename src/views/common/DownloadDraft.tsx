import { Download } from 'lucide-react';
import type { StoredDraft } from '../../store/page/draftStorage';
import { fileName } from '../../store/page/files';
import { saveText } from '../share/saveText';

/** Saves a draft as a scenario file. */
export function DownloadDraft({ draft: { title, text } }: { readonly draft: StoredDraft }) {
  return (
    <button
      type="button"
      className="button"
      aria-label={`Download “${title}”`}
      onClick={() => saveText(fileName(title, '.json'), 'application/json', text)}
    >
      <Download size={16} aria-hidden="true" /> Download
    </button>
  );
}
