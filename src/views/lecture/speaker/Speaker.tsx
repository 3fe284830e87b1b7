import { ArrowLeft, ArrowRight, MonitorOff } from 'lucide-react';
import { useLayoutEffect } from 'react';
import { type FromAfar, pressedAfar } from '../../../store/commands/ofStage';
import { notesAt, questionsAfter } from '../../../store/page/asking';
import type { Programme, ToldBeat } from '../../../store/page/inOrder';
import { listed } from '../../../store/reading/words';
import { InStory, Said, Still } from '../Still';
import { BeatList } from './BeatList';
import { Clock } from './Clock';
import { Expected } from './Expected';
import type { FromSpeaker, Standing } from './words';
import './speaker.css';

export type Ask = (what: NonNullable<FromSpeaker['does']>) => void;

interface SpeakerProps {
  readonly programme: Programme;
  readonly standing: Standing;
  /** The stage does not answer. */
  readonly isLost: boolean;
  readonly ask: Ask;
}

/** What whoever tells a lecture sees: what is said now and next, notes, the time, and the keys of the stage. */
export function Speaker({ programme, standing, isLost, ask }: SpeakerProps) {
  useKeys(ask);
  const { title, beats } = programme;
  const { at, asked, isBlank } = standing;
  const [here, next] = [beats[at], beats[at + 1]];
  if (!here) return null;
  return (
    <div className="sp">
      <header className="sp-top">
        <h1>{title}</h1>
        <Clock />
      </header>
      <main className="sp-main">
        <div className="sp-left">
          <Now programme={programme} standing={standing} isLost={isLost} />
          <Notes of={here} notes={notesAt(programme, at)} />
        </div>
        <div className="sp-right">
          <section className="sp-next" aria-label="Next">
            <h2>{next ? 'Next' : 'This is the last beat'}</h2>
            {next && (
              <>
                <Still of={next} />
                <p>
                  <Said of={next} />
                </p>
              </>
            )}
          </section>
          {questionsAfter(programme, at).map((question) => (
            <Expected
              key={question.step}
              question={question}
              of={here}
              isAsked={question.step === asked}
            />
          ))}
          <BeatList beats={beats} at={at} onGo={(beat) => ask({ goTo: beat })} />
        </div>
      </main>
      <footer className="sp-controls">
        <button type="button" className="st-button" onClick={() => ask('back')}>
          <ArrowLeft aria-hidden="true" /> Back
        </button>
        <button type="button" className="st-button st-next" onClick={() => ask('next')}>
          Next <ArrowRight aria-hidden="true" />
        </button>
        <button
          type="button"
          className="st-button"
          aria-pressed={isBlank}
          onClick={() => ask('blank')}
        >
          <MonitorOff aria-hidden="true" /> Blank
        </button>
      </footer>
    </div>
  );
}

function Notes({ of, notes }: { readonly of: ToldBeat; readonly notes: string }) {
  return (
    <section className="sp-notes" aria-label="Notes">
      {notes ? (
        <InStory of={of}>
          {(prose) => notes.split(/\n+/).map((line) => <p key={line}>{prose(line)}</p>)}
        </InStory>
      ) : (
        <small>
          No notes for this beat. On the stage, Overview and Arrange have a place for them.
        </small>
      )}
    </section>
  );
}

/** What the stage shows. */
function Now({ programme: { beats }, standing, isLost }: Omit<SpeakerProps, 'ask'>) {
  const { at, isBlank, whatIf } = standing;
  const here = beats[at];
  if (!here) return null;
  return (
    <section className="sp-now" aria-label="Now">
      <h2>
        Now: beat {at + 1} of {beats.length}
        <em role="status">
          {isLost ? 'Looking for the stage …' : isBlank ? 'The screen is blank' : ''}
        </em>
      </h2>
      <p className="sp-said">
        {whatIf ? (
          <>
            <strong>What if</strong> {listed(whatIf.done)}?
          </>
        ) : (
          <Said of={here} />
        )}
      </p>
      <Still of={here} moment={whatIf?.moment ?? null} />
    </section>
  );
}

/** The keys that tell, wherever the focus is: a clicker may be heard by this window or by the other. */
function useKeys(ask: Ask): void {
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const does: FromAfar | null = pressedAfar(event);
      const isOnButton = event.key === ' ' && event.target instanceof HTMLButtonElement;
      if (!does || isOnButton) return;
      event.preventDefault();
      ask(does);
    }
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [ask]);
}
