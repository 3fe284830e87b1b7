import { type ReactElement, type ReactNode, useRef } from 'react';
import { useStore } from 'zustand';
import { ErrorBoundary } from '../../page/components/ErrorBoundary';
import { ThrottledRender } from '../../page/components/ThrottledRender';
import { useDownload, usePrefetch } from '../../page/hooks/useDownload';
import { useEmbeddedIn } from '../../page/hooks/useEmbeddedIn';
import { useKeyboardShortcuts } from '../../page/hooks/useKeyboardShortcuts';
import { usePageSession } from '../../page/hooks/useSession';
import { ActiveBugsBanner } from '../../panels/safety/bugs/ActiveBugsBanner';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { LessonEditor } from '../editor/LessonEditor';
import { ActiveDialog } from './ActiveDialog';
import { LessonCaption } from './caption/LessonCaption';
import { NarrationBar } from './caption/NarrationBar';
import { PrintLayout } from './layout/PrintLayout';
import { loadPanelLayout } from './loadPanelLayout';
import { SandboxPicture } from './picture/SandboxPicture';
import { NextActionHint } from './playback/NextActionHint';
import { PlaybackBar } from './playback/PlaybackBar';
import { MoreMenu } from './toolbar/MoreMenu';
import { RunSettings } from './toolbar/RunSettings';
import { Toolbar } from './toolbar/Toolbar';
import { useShowsOnePicture, useShowsPhonePicture } from './useShowsOnePicture';
import './sandbox.css';

/** The sandbox screen: toolbar, caption, picture or panels, and playback bar. */
export function Sandbox(): ReactElement {
  const session = usePageSession();
  const isEmbedded = useEmbeddedIn() !== null;
  const isPrinted = useMediaQuery('print');
  const view = useStore(session.layout, (layout) => layout.view);
  const isEditing = view === 'write';
  const hasHint = useShowsPhonePicture();
  useKeyboardShortcuts();
  return (
    <>
      <main className="sandbox">
        {!isEditing && (
          <div className="sandbox-top">
            <ThrottledRender pace="legible">
              <ErrorBoundary name="The toolbar">
                <Toolbar />
              </ErrorBoundary>
              <ErrorBoundary name="The caption">
                <div className="sandbox-caption" data-hint={hasHint}>
                  <NarrationBar />
                  {hasHint && <NextActionHint />}
                  {view !== 'sandbox' && !isEmbedded && <RunSettings />}
                </div>
              </ErrorBoundary>
            </ThrottledRender>
          </div>
        )}
        <ErrorBoundary name="The caption">
          <ActiveBugsBanner />
          {!isEditing && (
            <ThrottledRender pace="legible">
              <LessonCaption />
            </ThrottledRender>
          )}
        </ErrorBoundary>
        <div className="sandbox-panels">
          <ErrorBoundary key={String(isEditing)} name="The layout">
            {isEditing ? <LessonEditor menu={!isEmbedded && <MoreMenu />} /> : <RunView />}
          </ErrorBoundary>
        </div>
        {isPrinted && <PrintLayout />}
      </main>
      <footer className="sandbox-footer">
        <ErrorBoundary name="The playback bar">
          <ThrottledRender pace="close">
            <PlaybackBar />
          </ThrottledRender>
        </ErrorBoundary>
      </footer>
      <ErrorBoundary name="A dialog">
        <ActiveDialog />
      </ErrorBoundary>
    </>
  );
}

/** The picture stays until the panels have arrived. If they cannot be downloaded, Details closes again. */
function RunView(): ReactNode {
  const { layout } = usePageSession();
  const showsOnePicture = useShowsOnePicture();
  const panels = useDownload(showsOnePicture ? null : loadPanelLayout, () =>
    layout.setState({ view: 'sandbox', columns: null, full: null }),
  );
  usePrefetch(loadPanelLayout);
  const hasShownPicture = useRef(false);
  hasShownPicture.current ||= showsOnePicture;
  return panels ? <panels.PanelLayout /> : hasShownPicture.current && <SandboxPicture />;
}
