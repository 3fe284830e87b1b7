import { type KeyboardEvent, useEffect, useId, useMemo, useReducer, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { OpenFileButton } from '../../page/components/OpenFileButton';
import {
  type CatalogueCategory,
  type CatalogueSection,
  filterDrafts,
  getCourseSections,
  getLibrarySections,
  searchCatalogue,
} from '../../page/course/catalogueSections';
import { parseQuery } from '../../page/course/searchQuery';
import { useActions } from '../../page/hooks/useSession';
import type { LibraryMode } from '../../page/layout';
import type { CatalogueEntry } from '../../page/loadScenario';
import { findLesson } from '../../scenario/course/course';
import { Dialog } from '../../ui/Dialog';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { TermDefinition } from '../help/TermDefinition';
import { DraftList } from './DraftList';
import { LibraryItem } from './LibraryItem';
import { ResetProgressButton } from './ResetProgressButton';
import { addRecentScenario, getRecentScenarioIds } from './recentScenarios';
import './libraryDialog.css';

const KEY_OFFSETS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 8,
  PageUp: -8,
};

const LIBRARY_CATEGORIES: readonly CatalogueCategory[] = ['More scenarios', 'Bugs', 'Lab tests'];

/**
 * The course and, behind it, the library. Typing searches both, the arrow keys move and Enter
 * opens.
 */
export function LibraryDialog({ from, onClose }: { readonly from: LibraryMode; onClose(): void }) {
  const { catalogue, openById, openInView, openPlaylist, openText } = useActions('scenarios');
  const { showEditor } = useActions('screens');
  const [text, setText] = useState('');
  const [isCourseChosen, setCourseChosen] = useState(from === 'course');
  const isSearching = text.trim() !== '';
  const showsCourse = isCourseChosen && !isSearching;
  const drafts = useActions('drafts');
  const allDrafts = useStore(drafts.store).all;
  const shownDrafts = showsCourse ? [] : filterDrafts(allDrafts, text);
  const [recent] = useState(getRecentScenarioIds);
  const library = useMemo(() => getLibrarySections(catalogue, recent), [catalogue, recent]);
  const groups = useMemo(() => {
    if (isSearching) return searchCatalogue(catalogue, text);
    return showsCourse ? getCourseSections(catalogue) : library;
  }, [catalogue, text, isSearching, showsCourse, library]);
  const entries = useMemo(() => groups.flatMap((group) => group.entries), [groups]);
  const lessonIndex = (findLesson(useActions('store').getState().scenarioId)?.number ?? 1) - 1;
  const [activeIndex, setActiveIndex] = useState(showsCourse ? lessonIndex : 0);
  const [, showProgress] = useReducer((resets: number) => resets + 1, 0);
  const list = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  // On a touch screen, focusing the search field would cover the list with the keyboard.
  const hasMouse = !useMediaQuery('(hover: none)');
  const name = useId();
  const getListId = (groupIndex: number) => `${name}-list-${groupIndex}`;
  useCloseWhenOpened(onClose);
  useEffect(() => {
    list.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' });
  }, []);

  function choose({ id }: CatalogueEntry): void {
    if (findLesson(id)) void openInView(id, 'stage');
    else {
      addRecentScenario(id);
      void openById(id);
    }
  }

  function moveTo(next: number, block: ScrollLogicalPosition = 'nearest'): void {
    const clamped = Math.max(0, Math.min(entries.length - 1, next));
    setActiveIndex(clamped);
    list.current?.querySelectorAll('[role="option"]')[clamped]?.scrollIntoView({ block });
  }

  /** Renders at once, so that the caller can scroll to what appears. */
  function show(isCourse: boolean, index: number): void {
    flushSync(() => {
      setText('');
      setCourseChosen(isCourse);
      setActiveIndex(index);
    });
    list.current?.scrollTo({ top: 0 });
    if (hasMouse) field.current?.focus({ preventScroll: true });
  }

  function goTo(category: CatalogueCategory): void {
    const first = library.findIndex((group) => group.category === category);
    show(false, getGroupStartIndex(library, first));
    list.current?.querySelectorAll('[role="group"]')[first]?.scrollIntoView();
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
    <Dialog
      title={showsCourse ? 'Course' : isSearching ? 'Search' : 'Library'}
      className="library"
      onClose={onClose}
    >
      <input
        ref={field}
        data-focus={hasMouse || undefined}
        className="library-search"
        role="combobox"
        aria-label="Search"
        aria-expanded={groups.length > 0}
        aria-controls={groups.map((_, i) => getListId(i)).join(' ') || undefined}
        aria-activedescendant={entries[activeIndex] && `${name}-${activeIndex}`}
        placeholder="Search lessons and scenarios: no-op, livelock, stale read …"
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
      <nav className="library-parts" aria-label="Parts">
        <button
          type="button"
          className="button button-plain"
          aria-pressed={showsCourse}
          onClick={() => show(true, lessonIndex)}
        >
          Course
        </button>
        <button
          type="button"
          className="button button-plain"
          aria-pressed={!isCourseChosen && !isSearching}
          onClick={() => show(false, 0)}
        >
          Library
        </button>
        {LIBRARY_CATEGORIES.map((category) => (
          <button
            key={category}
            type="button"
            className="button button-plain"
            onClick={() => goTo(category)}
          >
            {category}
          </button>
        ))}
        <button
          type="button"
          className="button button-link library-open"
          onClick={() => void showEditor()}
        >
          Write a lesson
        </button>
        <OpenFileButton className="button button-link">Open a file…</OpenFileButton>
      </nav>
      <div ref={list} className="library-all">
        {parseQuery(text).terms.map((entry) => (
          <p key={entry.term}>
            <TermDefinition entry={entry} />
          </p>
        ))}
        <DraftList
          drafts={shownDrafts}
          onOpen={(id) => void drafts.open(id)}
          onDelete={(id) => {
            drafts.remove(id);
            field.current?.focus();
          }}
        />
        {entries.length + shownDrafts.length === 0 && (
          <p role="status">No lesson or scenario matches. Try fewer words.</p>
        )}
        {groups.map(({ title, playlist, entries: listed }, groupIndex) => (
          // biome-ignore lint/a11y/useSemanticElements: a group of links, not a form fieldset
          <div key={title} role="group" aria-label={title}>
            <div className="library-section">
              <span aria-hidden="true">{title}</span>
              {playlist && (
                <button
                  type="button"
                  aria-label={`Lecture playlist: ${title}`}
                  onClick={() => void openPlaylist(playlist)}
                >
                  Lecture playlist
                </button>
              )}
            </div>
            <div id={getListId(groupIndex)} role="listbox" aria-label={title}>
              {listed.map((entry, i) => {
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
          </div>
        ))}
        {showsCourse ? (
          <p className="library-foot">
            Your progress is saved on this device. <ResetProgressButton onReset={showProgress} />
          </p>
        ) : (
          <p className="library-foot">
            You can also drop a scenario or playlist file on the page, or paste its text.
          </p>
        )}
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
