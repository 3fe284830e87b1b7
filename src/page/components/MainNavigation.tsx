import type { MouseEvent } from 'react';
import { useStore } from 'zustand';
import { useActions, useSession } from '../hooks/useSession';
import { INTRODUCTION_LESSON_ID } from '../initialView';
import { createHash } from '../urlOptions';
import './mainNavigation.css';

/** Links to the three parts of the product. */
export function MainNavigation() {
  const layout = useActions('layout');
  const { openSandbox, openInView } = useActions('scenarios');
  const view = useStore(layout, (state) => state.view);
  const isPresenting = view === 'stage';
  const hasLesson = useSession(({ scenario }) => scenario.playback?.step === 'beats');

  function openCourse(): void {
    if (isPresenting) layout.setState({ libraryMode: 'all' });
    else if (hasLesson) layout.setState({ view: 'stage' });
    else void openInView(INTRODUCTION_LESSON_ID, 'stage');
  }

  return (
    <nav className="main-navigation" aria-label="Main">
      <a
        href={createHash('stage', [`scenario=${INTRODUCTION_LESSON_ID}`])}
        aria-current={isPresenting ? 'page' : undefined}
        onClick={onPlainClick(openCourse)}
      >
        Course
      </a>
      <a
        href={createHash('sandbox', [])}
        aria-current={isPresenting || view === 'check' ? undefined : 'page'}
        title="Start a new run with three servers and a client"
        onClick={onPlainClick(() => void openSandbox())}
      >
        Sandbox
      </a>
      <a href={createHash('check', [])} aria-current={view === 'check' ? 'page' : undefined}>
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
