import type { RefObject } from 'react';
import { OpenFileButton } from '../../page/components/OpenFileButton';
import { usePageSession } from '../../page/hooks/useSession';
import { openSampleTrace } from './openSampleTrace';

const TRACE_HELPERS = [
  ['Go', 'trace.go'],
  ['Java', 'Trace.java'],
  ['Python', 'trace.py'],
  ['Rust', 'trace.rs'],
] as const;

/** Explains which kinds of files can be opened, and how. */
export function OpenFileSection({ place }: { readonly place: RefObject<HTMLElement | null> }) {
  const session = usePageSession();
  return (
    <section ref={place} className="sheet-own" aria-label="Your own lab">
      <h3>Your own lab</h3>
      <p>
        Open what your servers print. The page draws the run, and names the first line that breaks a
        rule of Paxos. It knows the log of DSLabs with{' '}
        <code className="mono">--log-level FINEST</code> and messages that Go prints with{' '}
        <code className="mono">{'"%d -> %d %T %+v"'}</code>, and learns other lines by patterns.
      </p>
      <p>
        Nothing is printed yet? A file to copy beside your code writes the best lines:{' '}
        {TRACE_HELPERS.map(([language, file]) => (
          <a key={file} href={`foreign/${file}`} download>
            {language}
          </a>
        ))}
      </p>
      <ul>
        <li>
          <b>A trace</b> of your own servers: timeline, log, and a verdict on every line.{' '}
          <code className="mono">paxoscope watch FILE</code> shows it while your test is writing it.
        </li>
        <li>
          <b>A history</b> of your clients’ calls: whether one order explains all answers.
        </li>
        <li>
          <b>The tests</b> of your lab stand above, as scenarios: see what each one asks for.
        </li>
        <li>
          <b>A scenario</b>, such as a run that was saved here: it plays again.
        </li>
        <li>
          <b>A playlist</b>, for a lecture: slides of several lessons. Overview in the presentation
          makes one.
        </li>
      </ul>
      <div className="sheet-acts">
        <OpenFileButton className="button button-primary">Open a file…</OpenFileButton>
        <button type="button" className="button" onClick={() => void openSampleTrace(session)}>
          See a trace with a mistake in it
        </button>
        <span>or drop the file on the page, or paste its text.</span>
      </div>
    </section>
  );
}
