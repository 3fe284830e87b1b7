import { ArrowLeft, ArrowRight, MonitorOff } from 'lucide-react';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { type LoadedSlide, startsNewRun } from '#engine/session/lesson/playlistSlides';
import { formatList } from '#protocols/shared/ruleText';
import { useWindowKeys } from '../../../../design-system/useWindowKeys.ts';
import {
  findSpeakerCommand,
  type SpeakerCommandId,
} from '../../../../services/commands/presentationCommands.ts';
import { LessonTextScope, SlideText, SlideThumbnail } from '../../deck/SlideThumbnail.tsx';
import { getQuestionsAfterSlide, getSpeakerNotes } from '../slideExtras.ts';
import { LectureClock } from './LectureClock.tsx';
import { QuestionPreview } from './QuestionPreview.tsx';
import { SlideList } from './SlideList.tsx';
import type { MessageFromSpeaker, PresentationStatus } from './speakerMessages.ts';
import './speakerView.css';

export type SendSpeakerCommand = (what: NonNullable<MessageFromSpeaker['does']>) => void;

interface SpeakerViewProps {
  readonly playlist: LoadedPlaylist;
  readonly status: PresentationStatus;
  /**
   * A notice to show while the presentation window is not responding, or null while it is
   * connected.
   */
  readonly absence: string | null;
  readonly sendCommand: SendSpeakerCommand;
}

/** The lecturer's view: current and next slide, notes, clock and presentation controls. */
export function SpeakerView({ playlist, status, absence, sendCommand }: SpeakerViewProps) {
  useSpeakerKeys(sendCommand);
  const { title, slides } = playlist;
  const { at, asked, isBlank } = status;
  const [current, next] = [slides[at], slides[at + 1]];
  if (!current)
    return (
      <main className="speaker-waiting" data-announce>
        <h1>This run has no slides</h1>
        <p>The clicker still works here. Notes return when you present a lesson.</p>
      </main>
    );
  return (
    <div className="speaker">
      <header className="speaker-top">
        <h1>{title}</h1>
        <LectureClock />
      </header>
      <main className="speaker-main">
        <div className="speaker-left">
          <CurrentSlide playlist={playlist} status={status} absence={absence} />
          <Notes of={current} notes={getSpeakerNotes(playlist, at)} />
        </div>
        <div className="speaker-right">
          <section className="speaker-next" aria-label="Next">
            <h2>{next ? 'Next' : 'This is the last slide'}</h2>
            {next && (
              <>
                <SlideThumbnail of={next} />
                <p>
                  <SlideText of={next} isNewRun={startsNewRun(slides, at + 1)} />
                </p>
              </>
            )}
          </section>
          {getQuestionsAfterSlide(playlist, at).map((question) => (
            <QuestionPreview
              key={question.step}
              question={question}
              of={current}
              isAsked={question.step === asked}
            />
          ))}
          <SlideList
            slides={slides}
            currentIndex={at}
            onSelect={(slide) => sendCommand({ goTo: slide })}
          />
        </div>
      </main>
      <footer className="speaker-controls">
        <button type="button" className="presentation-button" onClick={() => sendCommand('back')}>
          <ArrowLeft aria-hidden="true" /> Back
        </button>
        <button
          type="button"
          className="presentation-button presentation-next"
          onClick={() => sendCommand('next')}
        >
          Next <ArrowRight aria-hidden="true" />
        </button>
        <button
          type="button"
          className="presentation-button"
          aria-pressed={isBlank}
          onClick={() => sendCommand('blank')}
        >
          <MonitorOff aria-hidden="true" /> Blank
        </button>
      </footer>
    </div>
  );
}

function Notes({ of, notes }: { readonly of: LoadedSlide; readonly notes: string }) {
  return (
    <section className="speaker-notes" aria-label="Notes">
      {notes ? (
        <LessonTextScope of={of}>
          {(prose) => notes.split(/\n+/).map((line) => <p key={line}>{prose(line)}</p>)}
        </LessonTextScope>
      ) : (
        <small>
          No notes for this slide. To add some, choose Overview and then Arrange in the
          presentation.
        </small>
      )}
    </section>
  );
}

function CurrentSlide({
  playlist: { slides },
  status,
  absence,
}: Omit<SpeakerViewProps, 'sendCommand'>) {
  const { at, figureStep = 0, isBlank, whatIf } = status;
  const current = slides[at];
  if (!current) return null;
  return (
    <section className="speaker-now" aria-label="Now">
      <h2>
        Now: slide {at + 1} of {slides.length}
        <em data-announce>{absence ?? (isBlank ? 'The screen is blank' : '')}</em>
      </h2>
      <p className="speaker-caption">
        {whatIf ? (
          <>
            <strong>What if</strong> {formatList(whatIf.done)}?
          </>
        ) : (
          <SlideText of={current} isNewRun={startsNewRun(slides, at)} />
        )}
      </p>
      <SlideThumbnail of={current} step={figureStep} snapshot={whatIf?.snapshot ?? null} />
    </section>
  );
}

/**
 * Handles the presentation keys here too, because a clicker sends them to whichever window has
 * focus.
 */
function useSpeakerKeys(sendCommand: SendSpeakerCommand): void {
  useWindowKeys((event) => {
    const command: SpeakerCommandId | null = findSpeakerCommand(event);
    const isOnButton = event.key === ' ' && event.target instanceof HTMLButtonElement;
    if (!command || isOnButton) return;
    event.preventDefault();
    sendCommand(command);
  });
}
