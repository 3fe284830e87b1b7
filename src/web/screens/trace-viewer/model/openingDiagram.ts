import type { ImportedStep, ImportedTrace } from '#coursework/lab-checker/trace';
import { type Finding, isAboutClients } from '#coursework/lab-checker/verdict/finding';
import { isDecision, isInVotesDiagram } from './traceVotesModel.ts';

export type DiagramName = 'Votes' | 'Timeline' | 'Log' | 'Client calls';

/**
 * The safety properties whose violations the votes diagram cannot show. They concern the order of
 * promises and the sender of a request.
 */
const NOT_ABOUT_VOTES = ['SD-promise-monotone', 'SD-number-unique'];

/**
 * Returns the diagram that best shows a violation, which the viewer opens first. Without a
 * violation, this is the timeline.
 */
export function getOpeningDiagram(
  { steps }: ImportedTrace,
  finding: Finding | undefined,
  proof: readonly ImportedStep[],
): DiagramName {
  if (!finding) return 'Timeline';
  const { violation, harm, slot } = finding;
  if (isAboutClients(violation)) return 'Client calls';
  if (slot === null || (!harm && NOT_ABOUT_VOTES.includes(violation.property))) return 'Timeline';
  const cited = proof.filter(({ line }) => [violation.line, ...violation.because].includes(line));
  const isDrawn = (step: ImportedStep) =>
    (step.position ?? slot) === slot && (isInVotesDiagram(step) || isDecision(step));
  if (!cited.every(isDrawn)) return 'Timeline';
  const hasVotes = steps.some(
    (step, i) => i <= (harm ?? violation).step && step.position === slot && step.act === 'accepted',
  );
  return hasVotes || cited.some(isInVotesDiagram) ? 'Votes' : 'Log';
}
