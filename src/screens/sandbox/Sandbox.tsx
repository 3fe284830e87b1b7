import { type ReactElement, type ReactNode, useRef } from 'react';
import { useStore } from 'zustand';
import { ErrorBoundary } from '../../page/components/ErrorBoundary';
import { HeaderTools } from '../../page/components/HeaderTools';
import { ThrottledRender } from '../../page/components/ThrottledRender';
import { useDownload, usePrefetch } from '../../page/hooks/useDownload';
import { useEmbeddedIn } from '../../page/hooks/useEmbeddedIn';
import { useKeyboardShortcuts } from '../../page/hooks/useKeyboardShortcuts';
import { usePageSession } from '../../page/hooks/useSession';
import { ActiveBugsBanner } from '../../panels/safety/bugs/ActiveBugsBanner';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { LessonEditor } from '../editor/LessonEditor';
import { ActiveDialog } from './ActiveDialog';
import { CaptionTools } from './caption/CaptionTools';
import { EmbedHint } from './caption/EmbedHint';
import { LessonCaption } from './caption/LessonCaption';
import { NarrationBar } from './caption/NarrationBar';
import { PrintLayout } from './layout/PrintLayout';
import { loadPanelLayout } from './loadPanelLayout';
import type { PictureFit } from './picture/fitPicture';
import { SandboxPicture } from './picture/SandboxPicture';
import { usePictureFit } from './picture/usePictureFit';
import { PlaybackBar } from './playback/PlaybackBar';
import { MoreMenu } from './toolbar/MoreMenu';
import { Toolbar } from './toolbar/Toolbar';
import { useShowsOnePicture } from './useShowsOnePicture';
import './sandbox.css';

/** The sandbox screen: the header's tools, the caption, the picture or panels, and the dock. */
export function Sandbox(): ReactElement {
  const session = usePageSession();
  const isEmbedded = useEmbeddedIn() !== null;
  const isPrinted = useMediaQuery('print');
  const view = useStore(session.layout, (layout) => layout.view);
  const isEditing = view === 'write';
  const showsOnePicture = useShowsOnePicture();
  const [panels, fit] = usePictureFit();
  useKeyboardShortcuts();
  return (
    <>
      <main className="sandbox">
        {isEmbedded && !isEditing && <h1 className="visually-hidden">Paxoscope</h1>}
        {!isEditing && (
          <ThrottledRender pace="legible">
            <HeaderTools>
              <ErrorBoundary name="The toolbar">
                <Toolbar />
              </ErrorBoundary>
            </HeaderTools>
            <ErrorBoundary name="The caption">
              <div className="sandbox-top">
                <div className="sandbox-words">
                  <div className="sandbox-caption">
                    <NarrationBar />
                  </div>
                  {isEmbedded && showsOnePicture && <EmbedHint />}
                </div>
                <CaptionTools />
              </div>
            </ErrorBoundary>
          </ThrottledRender>
        )}
        <ErrorBoundary name="The caption">
          <ActiveBugsBanner />
          {!isEditing && (
            <ThrottledRender pace="legible">
              <LessonCaption />
            </ThrottledRender>
          )}
        </ErrorBoundary>
        <div ref={panels} className="sandbox-panels">
          <ErrorBoundary key={String(isEditing)} name="The layout">
            {isEditing ? (
              <LessonEditor menu={!isEmbedded && <MoreMenu />} />
            ) : (
              <RunView fit={fit} />
            )}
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
function RunView({ fit }: { readonly fit: PictureFit | null }): ReactNode {
  const { layout } = usePageSession();
  const showsOnePicture = useShowsOnePicture();
  const panels = useDownload(showsOnePicture ? null : loadPanelLayout, () =>
    layout.setState({ view: 'sandbox', columns: null, full: null }),
  );
  usePrefetch(loadPanelLayout);
  const hasShownPicture = useRef(false);
  hasShownPicture.current ||= showsOnePicture;
  if (panels) return <panels.PanelLayout />;
  return hasShownPicture.current && fit && <SandboxPicture fit={fit} />;
}
