import type { ReactElement } from 'react';
import { getExecutedLines, type RolePseudocode } from '../../../paxos/pseudocode';
import { useChartText } from './useChartText';
import { useScrollToCurrent } from './useScrollToCurrent';
import './pseudocode.css';

interface CodeListingProps {
  readonly group: RolePseudocode;
  /** The rules whose lines are marked. */
  readonly rules: readonly string[];
  /** The tag on a line that a bug has changed. */
  readonly changeLabel: string;
  /** Whether the lines scroll by themselves if they do not fit. */
  readonly scrolls?: boolean;
}

export function CodeListing({
  group,
  rules,
  changeLabel,
  scrolls = false,
}: CodeListingProps): ReactElement {
  const text = useChartText();
  const ran = getExecutedLines(group.lines, rules);
  const scroller = useScrollToCurrent<HTMLOListElement>(scrolls ? `${group.role} ${rules}` : null);
  return (
    <ol
      ref={scroller}
      className="code"
      aria-label={`Pseudo-code of the ${group.role}`}
      tabIndex={scrolls ? 0 : undefined}
    >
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
