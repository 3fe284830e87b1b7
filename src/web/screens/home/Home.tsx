import { ChevronDown } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { PUZZLES_TITLE } from '#engine/scenario/course/puzzles';
import { TOUR_ID } from '#engine/scenario/course/tour';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { PuzzleLink } from '../../components/puzzles/PuzzleLink.tsx';
import { onPlainClick } from '../../design-system/onPlainClick.ts';
import { useClickWord } from '../../design-system/useClickWord.ts';
import { ScreenDialogs } from '../../dialogs/share/ScreenDialogs.tsx';
import { useSessionPart } from '../../hooks/useSession.ts';
import { browserFrameScheduler } from '../../services/browser.ts';
import { createHash } from '../../services/url/urlOptions.ts';
import { CourseMap } from './CourseMap.tsx';
import { LiveCluster } from './LiveCluster.tsx';
import { createLiveRun } from './liveRun.ts';
import { useContinue } from './useContinue.ts';
import { useHomeScroll } from './useHomeScroll.ts';
import './hero.css';
import './home.css';

/** The home page, with an introduction, a live demo cluster and the course overview. */
export function Home(): ReactElement {
  const { openInView } = useSessionPart('scenarios');
  const { continueInSandbox, showSandbox, showHome } = useSessionPart('screens');
  const place = useContinue();
  const [run] = useState(() => createLiveRun(browserFrameScheduler));
  const { page, course, onScroll } = useHomeScroll();

  function openSandbox(): void {
    const { run: current, path } = run.session.record.getCurrentRun();
    if (run.hasVisitorActed()) void continueInSandbox(current.scenario, path);
    else void showSandbox();
  }

  const click = useClickWord();
  return (
    <>
      <main ref={page} className="home" onScroll={onScroll}>
        <div className="hero">
          <div className="hero-intro frame">
            <div className="hero-text">
              <h1>
                See how <span className="hero-subject">Paxos agrees</span>
              </h1>
              <p>
                {`Three servers keep one log. ${click} an arrow to drop a message, or a server to crash it. They still agree.`}
              </p>
            </div>
            <div className="hero-actions">
              <a
                className="button button-primary button-large"
                href={createHash('stage', [`scenario=${TOUR_ID}`])}
                onClick={onPlainClick(() => void openInView(TOUR_ID, 'stage'))}
              >
                Paxos in ten minutes
              </a>
              <PuzzleLink className="button button-large">{PUZZLES_TITLE}</PuzzleLink>
              <button
                type="button"
                className="button button-large"
                title="Return to your own run, or start one"
                onClick={openSandbox}
              >
                Open the sandbox
              </button>
              {place && (
                <button
                  type="button"
                  className="button button-large"
                  aria-describedby="hero-note"
                  onClick={place.go}
                >
                  Continue
                </button>
              )}
              {place && <small id="hero-note">{place.description}</small>}
            </div>
          </div>
          <ErrorBoundary name="The live cluster">
            <LiveCluster run={run} />
          </ErrorBoundary>
          <div className="hero-course frame">
            <button
              type="button"
              className="button button-plain"
              onClick={() => showHome('course')}
            >
              {`The course: ${COURSE_LESSONS.length} lessons`}
              <ChevronDown size={16} aria-hidden="true" />
            </button>
          </div>
        </div>
        <section ref={course} className="course-map sheet" aria-label="Course" tabIndex={-1}>
          <CourseMap />
        </section>
      </main>
      <ScreenDialogs hash={createHash('home', [])} shares="Opens this page.">
        The cluster on this page is a running simulation: click a server’s line to crash or restart
        it, or an arrow to drop the message. Click a chapter’s name to play the run from there. The
        course explains what you see, the sandbox lets you experiment, and Check your lab reads the
        logs of your own implementation.
      </ScreenDialogs>
    </>
  );
}
