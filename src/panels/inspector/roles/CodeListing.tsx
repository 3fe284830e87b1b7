import type { ReactElement } from 'react';
import { getExecutedLines, type RolePseudocode } from '../../../paxos/pseudocode';
import { useChartText } from './useChartText';
import './pseudocode.css';

interface CodeListingProps {
  readonly group: RolePseudocode;
  /** The rules whose lines are marked. */
  readonly rules: readonly string[];
  /** What happened in their event. */
  readonly effects: readonly string[];
  /** The tag on a line that a bug has changed. */
  readonly changeLabel: string;
}

export function CodeListing({
  group,
  rules,
  effects,
  changeLabel,
}: CodeListingProps): ReactElement {
  const text = useChartText();
  const ran = getExecutedLines(group.lines, rules, effects);

  return (
    <ol className="code" aria-label={`Pseudo-code of the ${group.role}`}>
      {group.lines.map((line, i) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: the lines are static and not unique
          key={i}
          className="code-line"
          aria-current={ran.has(line) ? 'step' : undefined}
          data-indent={line.indent}
          style={{ paddingInlineStart: `${line.indent + 1}em` }}
        >
          {line.isChanged ? (
            <>
              <b>{text(line.text)}</b> <span className="code-change">{changeLabel}</span>
            </>
          ) : (
            text(line.text)
          )}
        </li>
      ))}
    </ol>
  );
}
