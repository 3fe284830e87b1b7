import { FileUp } from 'lucide-react';
import { BundledFileLink } from '../../components/BundledFileLink.tsx';
import { OpenFileButton } from '../../components/buttons/OpenFileButton.tsx';
import { usePageSession } from '../../hooks/useSession.ts';
import { openSampleTrace } from './files/openSampleTrace.ts';
import './checkStartPage.css';

const TRACE_WRITERS = ['trace.go', 'Trace.java', 'trace.py', 'trace.rs'];

/** The first screen of "Check your lab": choosing log files, and how to produce them. */
export function CheckStartPage() {
  const session = usePageSession();
  return (
    <main className="check-start">
      <h2>Check your lab</h2>
      <p>
        Open the log of your own Paxos implementation. Paxoscope checks it against the safety
        properties and explains the first line that violates one.
      </p>
      <div className="check-start-drop">
        <FileUp size={32} aria-hidden="true" />
        <p>
          <strong>Drop a log here</strong>, or all of them together if each server has its own.
          Nothing is uploaded.
        </p>
        <div>
          <OpenFileButton className="button button-primary">Choose files…</OpenFileButton>
          <button type="button" className="button" onClick={() => void openSampleTrace(session)}>
            Open a sample with a bug
          </button>
        </div>
      </div>
      <h3>How to produce a log</h3>
      <div className="check-start-recipes">
        <section aria-labelledby="recipe-writer">
          <h4 id="recipe-writer">MIT lab, or your own project</h4>
          <p>
            Copy one file into your project:{' '}
            {TRACE_WRITERS.map((name) => (
              <BundledFileLink key={name} path={`foreign/${name}`}>
                {name}
              </BundledFileLink>
            ))}
          </p>
          <p>
            Call it for each message and decision, as its first lines show. Run your tests, then
            open <code>paxos.jsonl</code>.
          </p>
        </section>
        <section aria-labelledby="recipe-dslabs">
          <h4 id="recipe-dslabs">DSLabs</h4>
          <p>No code changes are needed. Save the output of a test:</p>
          <pre>
            ./run-tests.py --lab 3 --test-num 16 --log-level FINEST &gt; paxos.log 2&gt;&amp;1
          </pre>
        </section>
        <section aria-labelledby="recipe-own">
          <h4 id="recipe-own">Your own print statements</h4>
          <p>
            Open the log as it is. If its format is unknown, you can describe its lines with regular
            expressions.
          </p>
        </section>
      </div>
      <p>
        On the command line, <code>paxoscope check FILE…</code> gives the same verdict, and{' '}
        <code>paxoscope watch FILE…</code> updates it while your tests run.
      </p>
    </main>
  );
}
