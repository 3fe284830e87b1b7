import type { Highlight } from '../../session/selectors/highlight';
import type { RunTrace } from '../../session/selectors/runTrace';
import { curveToSvgPath } from './geometry/curve';
import type { MessageRoutes } from './geometry/messageRoutes';

/** Highlighting a long causal chain would cover every link and explain nothing. */
const MAX_CAUSES = 40;

/**
 * Highlights the route of the hovered or selected message and, with thinner lines, the routes of
 * its causes.
 */
export function HighlightedRoutes({
  ways,
  light,
  trace,
}: {
  ways: MessageRoutes;
  light: Highlight;
  trace: RunTrace;
}) {
  const { messages, causes } = light;
  if (messages.size !== 1) return null;
  const highlightedIds = [...[...causes].slice(-MAX_CAUSES), ...messages];
  return highlightedIds.map((id) => {
    const message = trace.messages[id - 1];
    if (!message) return null;
    const kind = messages.has(id) ? 'lit-way' : 'lit-way lit-cause';
    return (
      <path
        key={id}
        className={kind}
        d={curveToSvgPath(ways.between(message.from, message.to).curve)}
      />
    );
  });
}
