import { Check, ChevronRight, X } from 'lucide-react';
import type { CSSProperties, ReactElement, ReactNode } from 'react';
import type { LineValue } from '#engine/session/views/lineValues';
import { useChartText } from '../roles/useChartText';
import type { ShownLine } from './foldLines';
import { RunValue } from './MessageText';
import './codeListing.css';

interface CodeListingProps {
  readonly role: string;
  readonly lines: readonly ShownLine[];
  /** The lines ran before the event that the screen shows, so they are not marked as current. */
  readonly isEarlier?: boolean;
  /** The tag on a line that a bug has changed. */
  readonly changeLabel: string;
  onUnfold?(): void;
}

/** The words of control flow, and the actions that reach the network or the disk. */
const KEYWORD = /^(else if|else|if|on|to|when|whenever|while|for|every|wait|send|reply|write)\b/;

/** Pseudo-code in which the lines that ran are marked, with this run's values beside them. */
export function CodeListing({
  role,
  lines,
  isEarlier,
  changeLabel,
  onUnfold,
}: CodeListingProps): ReactElement {
  const text = useChartText();
  return (
    <ol className="code step-code" aria-label={`Pseudo-code of the ${role}`}>
      {lines.map((line, i) => (
        <li
          key={line.index}
          aria-current={line.hasRun && !isEarlier ? 'step' : undefined}
          data-ran={line.hasRun}
          data-nested={line.indent > 0}
          data-follows-fold={line.indent > 0 && lines[i - 1]?.index !== line.index - 1}
          style={{ '--indent': line.indent } as CSSProperties}
        >
          {line.isFolded ? (
            <button type="button" className="code-fold" title="Show all lines" onClick={onUnfold}>
              <ChevronRight size="1em" aria-hidden="true" />
              {`${text(line.text)} …`}
            </button>
          ) : (
            <span translate="no">{markKeyword(text(line.text))}</span>
          )}{' '}
          {line.isChanged && <span className="code-change">{changeLabel}</span>}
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

function markKeyword(text: string): ReactNode {
  const keyword = KEYWORD.exec(text)?.[0];
  if (!keyword) return text;
  return (
    <>
      <b>{keyword}</b>
      {text.slice(keyword.length)}
    </>
  );
}

function StepValue({
  text,
  value,
  holds,
  isFailure,
}: LineValue & { readonly isFailure: boolean }): ReactElement {
  const answer = holds ? 'yes' : 'no';
  const Sign = holds ? Check : X;
  return (
    <b className="step-value" data-failure={isFailure}>
      <span>{text}</span>
      {holds !== undefined && (
        <span title={answer}>
          <Sign size="1em" strokeWidth={3} aria-hidden="true" />
          <span className="visually-hidden">{`? ${answer}`}</span>
        </span>
      )}
      {value !== undefined && (
        <>
          {' '}
          <RunValue value={value} />
        </>
      )}
    </b>
  );
}
