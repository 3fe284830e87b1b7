import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { CatalogueEntry } from '../../store/page/catalogue';
import { draftsMatching, type Part, type Shelf, shelvesOf } from '../../store/page/choosing';
import type { Choosing } from '../../store/page/layout';
import { recentIds, remember } from '../../store/page/recent';
import { Dialog } from '../common/Dialog';
import { useVerbs } from '../common/useSession';
import { DraftList } from './DraftList';
import { Entry } from './Entry';
import { OwnFiles } from './OwnFiles';
import './sheet.css';

const MOVES: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 8,
  PageUp: -8,
};

/** All that can be opened, with a sentence about each. Typing searches, arrows move, Enter opens. */
export function Sheet({ from, onClose }: { readonly from: Choosing; onClose(): void }) {
  const { catalogue, openById, openText } = useVerbs('scenarios');
  const [text, setText] = useState('');
  const drafts = useVerbs('drafts');
  const shownDrafts = draftsMatching(useStore(drafts.store).all, text);
  const [recent] = useState(recentIds);
  const shelves = useMemo(() => shelvesOf(catalogue, text, recent), [catalogue, text, recent]);
  const entries = useMemo(() => shelves.flatMap((shelf) => shelf.entries), [shelves]);
  const [at, setAt] = useState(0);
  const list = useRef<HTMLDivElement>(null);
  const own = useRef<HTMLElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const name = useId();
  useCloseWhenOpened(onClose);
  useEffect(() => {
    if (from === 'own') own.current?.scrollIntoView();
  }, [from]);

  function choose({ id }: CatalogueEntry): void {
    remember(id);
    void openById(id);
  }

  function moveTo(next: number, block: ScrollLogicalPosition = 'nearest'): void {
    const kept = Math.max(0, Math.min(entries.length - 1, next));
    setAt(kept);
    list.current?.querySelectorAll('[role="option"]')[kept]?.scrollIntoView({ block });
  }

  function goTo(part: Part): void {
    const first = shelves.findIndex((shelf) => shelf.part === part);
    setAt(beginOf(shelves, first));
    list.current?.querySelectorAll('[role="group"]')[first]?.scrollIntoView();
    field.current?.focus({ preventScroll: true });
  }

  function onKeyDown(event: KeyboardEvent): void {
    const entry = entries[at];
    const move = MOVES[event.key];
    if (move) moveTo(at + move);
    else if (event.key === 'Enter' && entry) choose(entry);
    else if (event.key === 'Enter' && shownDrafts[0]) void drafts.open(shownDrafts[0].id);
    else return;
    event.preventDefault();
  }

  return (
    <Dialog title="What would you like to see?" look="sheet" onClose={onClose}>
      <input
        ref={field}
        data-focus
        className="sheet-search"
        role="combobox"
        aria-label="Search"
        aria-expanded="true"
        aria-controls={name}
        aria-activedescendant={entries[at] && `${name}-${at}`}
        placeholder="Search: hole, partition, leader …"
        autoComplete="off"
        spellCheck={false}
        enterKeyHint="go"
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setAt(0);
          list.current?.scrollTo({ top: 0 });
        }}
        onKeyDown={onKeyDown}
        onPaste={(event) => {
          const pasted = event.clipboardData.getData('text/plain').trim();
          if (!/^[[{]/.test(pasted)) return;
          event.preventDefault();
          void openText(pasted);
        }}
      />
      <nav className="sheet-parts" aria-label="Parts">
        {[...new Set(shelves.map(({ part }) => part))].map((part) => (
          <button key={part} type="button" onClick={() => goTo(part)}>
            {part}
          </button>
        ))}
        <button type="button" onClick={() => own.current?.scrollIntoView()}>
          Your own
        </button>
      </nav>
      <div ref={list} className="sheet-all">
        <DraftList
          drafts={shownDrafts}
          onOpen={(id) => void drafts.open(id)}
          onDelete={(id) => {
            drafts.remove(id);
            field.current?.focus();
          }}
        />
        {entries.length + shownDrafts.length === 0 && (
          <p role="status">Nothing here has these words. Fewer letters find more.</p>
        )}
        <div id={name} role="listbox" aria-label="Scenarios">
          {shelves.map((shelf, nth) => (
            // biome-ignore lint/a11y/useSemanticElements: no fieldset may stand in a list box
            <div key={shelf.title} role="group" aria-label={shelf.title}>
              <div className="sheet-shelf" aria-hidden="true">
                {shelf.title}
              </div>
              {shelf.entries.map((entry, i) => {
                const place = beginOf(shelves, nth) + i;
                return (
                  <Entry
                    key={entry.id}
                    id={`${name}-${place}`}
                    entry={entry}
                    isActive={place === at}
                    onChoose={() => choose(entry)}
                  />
                );
              })}
            </div>
          ))}
        </div>
        <OwnFiles place={own} />
      </div>
    </Dialog>
  );
}

/** How many entries stand before a shelf. */
const beginOf = (shelves: readonly Shelf[], nth: number): number =>
  shelves.slice(0, nth).reduce((sum, { entries }) => sum + entries.length, 0);

/** Whatever is opened, from here, by a drop or by a paste, takes the place of the choice; so does what went wrong. */
function useCloseWhenOpened(onClose: () => void): void {
  const store = useVerbs('store');
  const foreign = useVerbs('foreign');
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const leave = [
      foreign.subscribe(() => close.current()),
      store.subscribe(({ scenario, problem }, before) => {
        const isNews = problem !== null && problem !== before.problem;
        if (scenario !== before.scenario || isNews) close.current();
      }),
    ];
    return () => {
      for (const end of leave) end();
    };
  }, [store, foreign]);
}
