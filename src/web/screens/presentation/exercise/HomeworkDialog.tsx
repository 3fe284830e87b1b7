import { range } from 'd3-array';
import { useMemo, useRef, useState } from 'react';
import { isSolved, judgeAttempt } from '#engine/scenario/exercise/attempt';
import {
  encodeHomeworkLink,
  recordAttempt,
  truncatePath,
} from '#engine/scenario/exercise/homework';
import type { Scenario } from '#engine/scenario/format/index';
import type { RunPath } from '#engine/scenario/sharing/replay';
import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { FileLinkNote } from '../../../components/FileLinkNote.tsx';
import { copyText } from '../../../design-system/copyText.ts';
import { Dialog } from '../../../design-system/Dialog.tsx';
import { usePageSession } from '../../../hooks/useSession.ts';
import { downloadScenario } from '../../../services/saving/saveRecording.ts';
import { getPageUrl } from '../../../services/url/pageUrl.ts';
import { createRunHash } from '../../../services/url/urlHash.ts';
import '../../../dialogs/share/share.css';

interface HomeworkDialogProps {
  readonly attempt: Attempt;
  /**
   * The dialog's title, which also selects its content. "Hand in" leaves out the section for
   * instructors, whose link a student could hand in by mistake.
   */
  readonly title: 'Homework' | 'Hand in';
  onClose(): void;
}

/**
 * The dialog in which a student gets a link or file to hand in their attempt, and an instructor
 * gets a link to set the exercise as homework.
 */
export function HomeworkDialog({ attempt, title, onClose }: HomeworkDialogProps) {
  const { record, store, exercise } = usePageSession();
  const { run, setup } = attempt.exercise;
  const [attemptPath, setupPath] = useMemo(() => {
    const { path } = record.getCurrentRun();
    // If the solution is being shown, its moves are not part of the attempt.
    const end = exercise.findSolutionStart() ?? store.getState().eventIndex;
    return [truncatePath(path, end), truncatePath(path, setup.length)];
  }, [record, store, exercise, setup]);
  // Under automatic delivery, an attempt runs on before it is graded.
  const solves = useMemo(() => {
    const indexes = range(setup.length + 1, attemptPath.length + 1);
    const events = indexes.flatMap((index) => record.eventAt(index) ?? []);
    return events.length > 0 && isSolved(judgeAttempt(attempt.exercise, events));
  }, [record, attemptPath, setup, attempt.exercise]);
  const [saved, setSaved] = useState('');
  const save = () => setSaved(downloadScenario(recordAttempt(run.scenario, attemptPath)));
  return (
    <Dialog title={title} className="homework" onClose={onClose}>
      {title === 'Homework' && <h3>Hand in your attempt</h3>}
      <p>
        {solves ? 'It solves the exercise.' : 'It does not solve the exercise yet.'} Send your
        instructor the link or the file.
      </p>
      <CopyLink name="attempt" scenario={run.scenario} path={attemptPath} />
      <div className="homework-row">
        <button type="button" className="button" onClick={save}>
          Save attempt as a file
        </button>
        <span role="status">{saved}</span>
      </div>
      {title === 'Homework' && (
        <>
          <h3>Set it as homework</h3>
          <p>
            For instructors: this link opens the exercise without its solution or speaker notes.
            Check submissions with <code>paxoscope grade "LINK" FOLDER</code>.
          </p>
          <CopyLink name="homework" scenario={run.scenario} path={setupPath} />
        </>
      )}
      <FileLinkNote />
    </Dialog>
  );
}

interface CopyLinkProps {
  readonly name: 'attempt' | 'homework';
  readonly scenario: Scenario;
  readonly path: RunPath;
}

function CopyLink({ name, scenario, path }: CopyLinkProps) {
  const field = useRef<HTMLInputElement>(null);
  const encoded = useMemo(() => encodeHomeworkLink(scenario, path), [scenario, path]);
  const [status, setStatus] = useState('');
  if (!encoded.ok) return <p role="alert">There is no link: {encoded.reason}</p>;
  const link = getPageUrl(createRunHash(encoded.text, 'stage'));
  const copy = async () =>
    setStatus((await copyText(link, field.current)) ? 'Copied.' : 'Copy the selected link.');
  return (
    <div className="homework-row">
      <input
        ref={field}
        className="share-link mono"
        aria-label={`Link to the ${name}`}
        readOnly
        value={link}
        onFocus={(event) => event.target.select()}
      />
      <button
        type="button"
        className={name === 'attempt' ? 'button button-primary' : 'button'}
        onClick={() => void copy()}
      >
        Copy {name} link
      </button>
      <span role="status">{status}</span>
    </div>
  );
}
