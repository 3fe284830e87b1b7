import type { ReactElement } from 'react';
import { CHANGES } from '#coursework/practice/changes';
import { getChangeId } from '#coursework/practice/problems';
import { onPlainClick } from '../../design-system/onPlainClick.ts';
import {
  createPracticeHash,
  linkToProblem,
  PRACTICE_TITLES,
} from '../../services/url/practiceLink.ts';
import { type FirstAnswerResult, getChangesByResult, type Progress } from './progress.ts';
import './changeResults.css';

const GROUPS: readonly (readonly [FirstAnswerResult, string])[] = [
  ['missed', 'Missed'],
  ['unanswered', 'Not answered'],
  ['unrecorded', 'Answered before misses were recorded'],
  ['right', 'Right'],
];

interface ChangeResultsProps {
  readonly progress: Progress;
  onOpen(id: string): void;
}

/**
 * The results page of the "Is this change safe?" problems. It groups the problems by whether the
 * student's first answer was right.
 */
export function ChangeResults({ progress, onOpen }: ChangeResultsProps): ReactElement {
  const groups = getChangesByResult(progress);
  const isPerfect = groups.right.length === CHANGES.length;
  return (
    <>
      <h1 tabIndex={-1}>
        {isPerfect
          ? `You judged all ${CHANGES.length} changes correctly.`
          : `Your results for the ${CHANGES.length} changes`}
      </h1>
      <div className="practice-card change-results">
        <p className="muted">
          {`Open a change to try it again; only your first answer counts. Next problem goes on to “${PRACTICE_TITLES.table}”`}
        </p>
        {GROUPS.filter(([result]) => groups[result].length > 0).map(([result, heading]) => (
          <section key={result} aria-label={heading} data-result={result}>
            <h2>{`${heading} (${groups[result].length})`}</h2>
            <ul>
              {groups[result].map((change) => (
                <li key={change.id}>
                  <a
                    href={createPracticeHash(linkToProblem(getChangeId(change)))}
                    onClick={onPlainClick(() => onOpen(getChangeId(change)))}
                  >
                    {change.title}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </>
  );
}
