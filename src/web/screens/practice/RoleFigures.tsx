import type { ReactElement, ReactNode } from 'react';
import { formatAcceptor } from '#coursework/practice/narration';
import {
  type AcceptorProblem,
  formatRequest,
  type ProposerProblem,
} from '#coursework/practice/nextProblems';
import type { TableVote } from '#coursework/practice/table';
import { Subscripts } from '../../design-system/Subscripts.tsx';
import { TableValue } from './Votes.tsx';
import './roleFigures.css';

function Vote({ vote }: { readonly vote: TableVote | null }): ReactNode {
  if (!vote) return 'no vote';
  return (
    <>
      <TableValue value={vote.value} /> at {vote.ballot}
    </>
  );
}

/**
 * Shows the labs' variable names, such as "(n_p)", after the label of a row in an acceptor's card.
 */
function Variables({ text }: { readonly text: string }): ReactElement {
  return (
    <span className="role-variables" translate="no">
      (<Subscripts text={text} />)
    </span>
  );
}

/** A figure of a request arriving at an acceptor, with a card that shows the acceptor's state. */
export function AcceptorFigure({
  acceptor: { promised, vote },
  request,
}: AcceptorProblem): ReactElement {
  return (
    <div className="role-figure">
      <p className="role-message">
        <span className="role-arrow" translate="no">
          {formatRequest(request)}
        </span>
      </p>
      <div className="role-card">
        <h2>Acceptor</h2>
        <dl>
          <dt>
            promised <Variables text="n_p" />
          </dt>
          <dd>{promised}</dd>
          <dt>
            accepted <Variables text="v_a at n_a" />
          </dt>
          <dd>
            <Vote vote={vote} />
          </dd>
        </dl>
      </div>
    </div>
  );
}

/**
 * A figure of promises arriving at a proposer, with a card that shows its ballot and its own value.
 */
export function ProposerFigure({ size, own, promises }: ProposerProblem): ReactElement {
  return (
    <div className="role-figure">
      <ol className="role-message">
        {promises.map(({ from, ballot, vote }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a duplicated promise differs only in its place
          <li key={index}>
            <b className="practice-server">{formatAcceptor(from)}</b>{' '}
            <span className="role-arrow" translate="no">
              promise({ballot}, <Vote vote={vote} />)
            </span>
          </li>
        ))}
      </ol>
      <div className="role-card">
        <h2>Proposer</h2>
        <dl>
          <dt>ballot</dt>
          <dd>{own.ballot}</dd>
          <dt>own value</dt>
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
