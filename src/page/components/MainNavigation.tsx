import type { MouseEvent } from 'react';
import { useStore } from 'zustand';
import { useActions, useSession } from '../hooks/useSession';
import { FIRST_LESSON_ID } from '../initialView';
import { createHash } from '../urlOptions';
import './mainNavigation.css';

/** Links to the three parts of the product. */
export function MainNavigation() {
  const layout = useActions('layout');
  const { openSandbox } = useActions('scenarios');
  const imported = useActions('imported');
  const hasImported = useStore(imported) !== null;
  const view = useStore(layout, (state) => (hasImported ? 'check' : state.view));
  const isInSandbox = view !== 'stage' && view !== 'check';
  const hasLesson = useSession(({ scenario }) => scenario.playback?.step === 'beats');

  /** A lesson that was opened in the sandbox continues where it is. */
  const openCourse = () =>
    layout.setState(isInSandbox && hasLesson ? { view: 'stage' } : { libraryMode: 'course' });

  function closeImported(): void {
    layout.setState({ view: 'check' });
    imported.setState(null, true);
  }

  return (
    <nav className="main-navigation" aria-label="Main">
      <a
        href={createHash('stage', [`scenario=${FIRST_LESSON_ID}`])}
        aria-current={view === 'stage' ? 'page' : undefined}
        onClick={onPlainClick(openCourse)}
      >
        Course
      </a>
      <a
        href={createHash('sandbox', [])}
        aria-current={isInSandbox ? 'page' : undefined}
        title="Start a new run with three servers and a client"
        onClick={onPlainClick(() => void openSandbox())}
      >
        Sandbox
      </a>
      <a
        href={createHash('check', [])}
        aria-current={view === 'check' ? 'page' : undefined}
        onClick={hasImported ? onPlainClick(closeImported) : undefined}
      >
        Check your lab
      </a>
    </nav>
  );
}

/** Leaves clicks that open a new tab or window to the browser. */
const onPlainClick = (open: () => void) => (event: MouseEvent) => {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  open();
};
