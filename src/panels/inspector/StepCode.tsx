import type { CSSProperties, ReactElement } from 'react';
import type { LineValue } from '../../session/views/lineValues';
import type { StepLine } from '../../session/views/roleStep';
import { RunValue } from './MessageText';
import { useChartText } from './roles/useChartText';

interface StepCodeProps {
  readonly role: string;
  readonly lines: readonly StepLine[];
  /** The lines ran before the event that the screen shows, so they are not marked as current. */
  readonly isEarlier: boolean;
}

/** Pseudo-code in which the lines that ran are marked, with this run's values beside them. */
export function StepCode({ role, lines, isEarlier }: StepCodeProps): ReactElement {
  const text = useChartText();
  return (
    <ol className="step-code" aria-label={`Pseudo-code of the ${role}`}>
      {lines.map((line, i) => (
        <li
          key={line.index}
          aria-current={line.hasRun && !isEarlier ? 'step' : undefined}
          data-ran={line.hasRun}
          data-follows-fold={i > 0 && lines[i - 1]?.index !== line.index - 1}
          style={{ '--indent': line.indent } as CSSProperties}
        >
          <span>
            <span>{text(line.text)}</span>
            {line.isChanged && (
              <>
                {' '}
                <span className="code-change">bug</span>
              </>
            )}
          </span>{' '}
          {line.value && (
            <StepValue
              {...line.value}
              isFailure={line.value.holds === false && Boolean(line.shows?.endsWith('promised'))}
            />
          )}
        </li>
      ))}
    </ol>
  );
}

function StepValue({
  text,
  value,
  holds,
  isFailure,
}: LineValue & { readonly isFailure: boolean }): ReactElement {
  const answer = holds ? 'yes' : 'no';
  return (
    <b className="step-value" data-failure={isFailure}>
      <span>{holds === undefined ? text : `${text} ${answer}`}</span>
      {value !== undefined && (
        <>
          {' '}
          <RunValue value={value} />
        </>
      )}
    </b>
  );
}
