import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useActions } from '../../page/hooks/useSession';
import type { LibraryMode } from '../../page/layout';
import type { CatalogueEntry } from '../../page/loadScenario';
import { Dialog } from '../../ui/Dialog';
import {
  type CatalogueCategory,
  type CatalogueSection,
  filterDrafts,
  getCatalogueSections,
} from './catalogueSections';
import { DraftList } from './DraftList';
import { LibraryItem } from './LibraryItem';
import { OpenFileSection } from './OpenFileSection';
import { addRecentScenario, getRecentScenarioIds } from './recentScenarios';
import './libraryDialog.css';

const KEY_OFFSETS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 8,
  PageUp: -8,
};

/** A searchable list of all scenarios. Typing filters, the arrow keys move and Enter opens. */
export function LibraryDialog({ from, onClose }: { readonly from: LibraryMode; onClose(): void }) {
  const { catalogue, openById, openText } = useActions('scenarios');
  const [text, setText] = useState('');
  const drafts = useActions('drafts');
  const shownDrafts = filterDrafts(useStore(drafts.store).all, text);
  const [recent] = useState(getRecentScenarioIds);
  const groups = useMemo(
    () => getCatalogueSections(catalogue, text, recent),
    [catalogue, text, recent],
  );
  const entries = useMemo(() => groups.flatMap((group) => group.entries), [groups]);
  const [activeIndex, setActiveIndex] = useState(0);
  const list = useRef<HTMLDivElement>(null);
  const openFileSection = useRef<HTMLElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const name = useId();
  useCloseWhenOpened(onClose);
  useEffect(() => {
    if (from === 'own') openFileSection.current?.scrollIntoView();
  }, [from]);

  function choose({ id }: CatalogueEntry): void {
    addRecentScenario(id);
    void openById(id);
  }

  function moveTo(next: number, block: ScrollLogicalPosition = 'nearest'): void {
    const clamped = Math.max(0, Math.min(entries.length - 1, next));
    setActiveIndex(clamped);
    list.current?.querySelectorAll('[role="option"]')[clamped]?.scrollIntoView({ block });
  }

  function goTo(part: CatalogueCategory): void {
    const first = groups.findIndex((group) => group.category === part);
    setActiveIndex(getGroupStartIndex(groups, first));
    list.current?.querySelectorAll('[role="group"]')[first]?.scrollIntoView();
    field.current?.focus({ preventScroll: true });
  }

  function onKeyDown(event: KeyboardEvent): void {
    const entry = entries[activeIndex];
    const move = KEY_OFFSETS[event.key];
    if (move) moveTo(activeIndex + move);
    else if (event.key === 'Enter' && entry) choose(entry);
    else if (event.key === 'Enter' && shownDrafts[0]) void drafts.open(shownDrafts[0].id);
    else return;
    event.preventDefault();
  }

  return (
    <Dialog title="What would you like to see?" className="sheet" onClose={onClose}>
      <input
        ref={field}
        data-focus
        className="sheet-search"
        role="combobox"
        aria-label="Search"
        aria-expanded="true"
        aria-controls={name}
        aria-activedescendant={entries[activeIndex] && `${name}-${activeIndex}`}
        placeholder="Search: hole, partition, leader …"
        autoComplete="off"
        spellCheck={false}
        enterKeyHint="go"
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setActiveIndex(0);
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
        {[...new Set(groups.map(({ category }) => category))].map((part) => (
          <button key={part} type="button" onClick={() => goTo(part)}>
            {part}
          </button>
        ))}
        <button type="button" onClick={() => openFileSection.current?.scrollIntoView()}>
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
          {groups.map((group, groupIndex) => (
            // biome-ignore lint/a11y/useSemanticElements: a listbox cannot contain a fieldset
            <div key={group.title} role="group" aria-label={group.title}>
              <div className="sheet-shelf" aria-hidden="true">
                {group.title}
              </div>
              {group.entries.map((entry, i) => {
                const index = getGroupStartIndex(groups, groupIndex) + i;
                return (
                  <LibraryItem
                    key={entry.id}
                    id={`${name}-${index}`}
                    entry={entry}
                    isActive={index === activeIndex}
                    onChoose={() => choose(entry)}
                  />
                );
              })}
            </div>
          ))}
        </div>
        <OpenFileSection place={openFileSection} />
      </div>
    </Dialog>
  );
}

const getGroupStartIndex = (groups: readonly CatalogueSection[], groupIndex: number): number =>
  groups.slice(0, groupIndex).reduce((sum, { entries }) => sum + entries.length, 0);

/**
 * Closes the dialog when anything is opened (from the list, by drop or by paste) or a new error is
 * reported.
 */
function useCloseWhenOpened(onClose: () => void): void {
  const store = useActions('store');
  const imported = useActions('imported');
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const unsubscribers = [
      imported.subscribe(() => close.current()),
      store.subscribe(({ scenario, problem }, before) => {
        const isNewProblem = problem !== null && problem !== before.problem;
        if (scenario !== before.scenario || isNewProblem) close.current();
      }),
    ];
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  }, [store, imported]);
}
