import { Fragment, type ReactNode } from 'react';
import { findValueMentions } from '#engine/session/views/valueMentions';
import { ValueChip } from '../design-system/ValueChip';
import { useSession } from '../hooks/useSession';

interface ValueTextProps {
  readonly text: string;
  /** Values besides the scenario's own. */
  readonly values?: readonly string[];
  /** Renders the prose between the values, which starts at `offset` in the text. */
  renderSpan?(span: string, offset: number): ReactNode;
}

/** A line must not break between a chip or a button and the punctuation that follows it. */
export const getLeadingPunctuation = (rest: string): string =>
  /^(?:’s\b|[.,;:?!)])*/.exec(rest)?.[0] ?? '';

/** Plain text in which the run's values are chips. */
export function ValueText({
  text,
  values,
  renderSpan = (span) => span,
}: ValueTextProps): ReactNode {
  const scenario = useSession((state) => state.scenario);
  let done = 0;
  const parts = findValueMentions(scenario, text, values).map(({ badge, start, end }) => {
    const before = renderSpan(text.slice(done, start), done);
    const punctuation = getLeadingPunctuation(text.slice(end));
    done = end + punctuation.length;
    return (
      <Fragment key={start}>
        {before}
        <span className="value-mention">
          <ValueChip {...badge} />
          {punctuation}
        </span>
      </Fragment>
    );
  });
  return (
    <>
      {parts}
      {renderSpan(text.slice(done), done)}
    </>
  );
}
