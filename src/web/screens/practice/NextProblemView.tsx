import { type ReactElement, useState } from 'react';
import { formatAcceptor } from '#coursework/practice/narration';
import {
  type AcceptorProblem,
  formatOptionalVote,
  formatRequest,
  markNextProblem,
  type NextProblem,
  type ProposerProblem,
} from '#coursework/practice/nextProblems';
import { toPhrase } from '#protocols/shared/phrase';
import { Subscripts } from '../../design-system/Subscripts';
import { usePhraseFormatter } from '../../services/hooks/useVocabulary';
import { LeaderFigure } from './LeaderFigure';
import { Choices, ProblemLayout, Verdict } from './ProblemLayout';
import { TableValue } from './Votes';

interface NextProblemProps {
  readonly problem: NextProblem;
  onAnswer(isRight: boolean): void;
}

/** "What happens next?": the student plays an acceptor, a proposer or a new leader for one step. */
export function NextProblemView({ problem, onAnswer }: NextProblemProps): ReactElement {
  const { questions, explanation } = markNextProblem(problem);
  const [picks, setPicks] = useState<Readonly<Record<string, string>>>({});
  const format = usePhraseFormatter();
  const isComplete = (given: typeof picks): boolean => questions.every(({ label }) => given[label]);
  const isRight = (given: typeof picks): boolean =>
    questions.every(({ label, right }) => given[label] === right);
  const [isMarked, setMarked] = useState(false);

  function mark(given: typeof picks): void {
    setMarked(true);
    onAnswer(isRight(given));
  }

  function pick(given: typeof picks): void {
    setPicks(given);
    if (questions.length === 1) mark(given);
  }

  const reply = (
    <>
      <div className="practice-questions">
        {questions.map(({ label, options, right, why }) => (
          <div key={label} className="practice-question">
            {questions.length > 1 && <p>{label}</p>}
            <Choices
              label={label}
              options={options}
              picked={picks[label] ?? null}
              right={isMarked ? right : null}
              onPick={(option) => pick({ ...picks, [label]: option })}
            />
            {isMarked && why && <small>{why}</small>}
          </div>
        ))}
      </div>
      {!isMarked && questions.length > 1 && (
        <div className="practice-actions">
          <button
            type="button"
            className="button button-primary"
            disabled={!isComplete(picks)}
            onClick={() => mark(picks)}
          >
            Check
          </button>
        </div>
      )}
      {isMarked && (
        <Verdict
          kind={isRight(picks) ? 'right' : 'wrong'}
          title={isRight(picks) ? 'Right.' : 'Not quite.'}
        >
          <p>{format(toPhrase(explanation))}</p>
        </Verdict>
      )}
    </>
  );
  return <ProblemLayout {...present(problem, isMarked)} reply={reply} />;
}

function present(
  problem: NextProblem,
  isMarked: boolean,
): { question: string; lesson: number; figure: ReactElement } {
  if ('logs' in problem) {
    const figure = <LeaderFigure problem={problem} isMarked={isMarked} />;
    return { question: 'What does the new leader propose in each slot?', lesson: 10, figure };
  }
  if ('acceptor' in problem) {
    const question = 'A message reaches this acceptor. What does it do?';
    return { question, lesson: 2, figure: <AcceptorFigure {...problem} /> };
  }
  const question = 'These promises reach a proposer. What does it propose?';
  return { question, lesson: 3, figure: <ProposerFigure {...problem} /> };
}

function AcceptorFigure({ acceptor: { promised, vote }, request }: AcceptorProblem): ReactElement {
  return (
    <div className="role-figure">
      <p className="role-message" data-kind={request.kind}>
        {formatRequest(request)}
      </p>
      <div className="role-card">
        <h2>Acceptor</h2>
        <dl>
          <dt>
            <Subscripts text="Promise (n_p)" />
          </dt>
          <dd>{promised}</dd>
          <dt>
            <Subscripts text="Latest vote (v_a at n_a)" />
          </dt>
          <dd>
            {vote ? (
              <>
                <TableValue value={vote.value} /> at {vote.ballot}
              </>
            ) : (
              'no vote'
            )}
          </dd>
        </dl>
      </div>
    </div>
  );
}

function ProposerFigure({ size, own, promises }: ProposerProblem): ReactElement {
  return (
    <div className="role-figure">
      <ol className="role-message" data-kind="prepare">
        {promises.map(({ from, ballot, vote }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a duplicated promise differs only in its place
          <li key={index}>
            <b className="role-sender">{formatAcceptor(from)}</b> promise({ballot},{' '}
            {formatOptionalVote(vote)})
          </li>
        ))}
      </ol>
      <div className="role-card">
        <h2>Proposer</h2>
        <dl>
          <dt>Ballot</dt>
          <dd>{own.ballot}</dd>
          <dt>Own value</dt>
          <dd>
            <TableValue value={own.value} />
          </dd>
        </dl>
      </div>
      <p className="practice-legend">
        There are {size} acceptors. This proposer is not one of them, so it has no promise of its
        own to count.
      </p>
    </div>
  );
}
