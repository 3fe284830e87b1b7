import { Printer } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { useStore } from 'zustand';
import { Dialog } from '../../../design-system/Dialog';
import { usePageSession } from '../../../hooks/useSession';
import { type Deck, getDeck, PARTIAL_NOTE } from './deck';
import { Handout } from './Handout';
import { type HandoutOptions, handoutOptions } from './handoutOptions';

type Option = keyof HandoutOptions;

const LABELS: Readonly<Record<Option, readonly [label: string, hint: string]>> = {
  isWide: ['One slide per page', 'In 16:9. Print it to a PDF, for Beamer or any viewer.'],
  isCompact: ['Compact', 'Smaller clusters and captions, on fewer pages.'],
  hasQuestions: ['Questions', 'Each ends its page, because the next slide answers it.'],
  hasNotes: ['Speaker notes', 'Printed below each slide.'],
};

/** The options that make a difference to this handout. */
function listOptions({ playlist }: Deck, { isWide }: HandoutOptions): readonly Option[] {
  if (!playlist) return ['isWide'];
  return isWide ? ['isWide', 'hasQuestions'] : ['isWide', 'isCompact', 'hasQuestions', 'hasNotes'];
}

/** The handout's options. The handout is laid out behind it, so that it is ready to print. */
export function HandoutDialog(): ReactElement {
  const page = usePageSession();
  // The deck is taken once, since the run may play on behind the dialog.
  const [deck] = useState(() => getDeck(page));
  const options = useStore(handoutOptions);
  return (
    <Dialog title="Handout" className="handout-dialog" onClose={() => page.openForm(null)}>
      {deck.isPartial && <p>{PARTIAL_NOTE}</p>}
      {listOptions(deck, options).map((option) => (
        <label key={option}>
          <input
            type="checkbox"
            checked={options[option]}
            onChange={({ target }) => handoutOptions.setState({ [option]: target.checked })}
          />
          <span>
            {LABELS[option][0]} <small className="muted">{LABELS[option][1]}</small>
          </span>
        </label>
      ))}
      <button
        type="button"
        className="button button-primary"
        data-focus
        onClick={() => void document.fonts.ready.then(() => window.print())}
      >
        <Printer size={16} aria-hidden="true" /> Print
      </button>
      <Handout deck={deck} />
    </Dialog>
  );
}
