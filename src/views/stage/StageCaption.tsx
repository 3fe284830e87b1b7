import { useMemo } from 'react';
import { toldOnStage } from '../../store/reading/onStage';
import { obstacleToProgress } from '../../store/reading/progress';
import { listed } from '../../store/reading/words';
import { firstBallotOf } from '../../store/session/firstBallot';
import { Prose } from '../common/Prose';
import { useSession, useVerbs } from '../common/useSession';

/** The one sentence that leads: what the story says, what it asks or, where it was left, what is tried. */
export function StageCaption() {
  const scenario = useSession((state) => state.scenario);
  const ballot = useMemo(() => firstBallotOf(scenario), [scenario]);
  const { text, question, leftAt } = useSession((state) => state.story);
  if (leftAt !== null) return <WhatIf />;
  const said = question?.question ?? text;
  const length =
    said && said.length > 230 ? 'long' : said && said.length > 130 ? 'medium' : 'short';
  return (
    <p className="st-caption" role="status" aria-live="polite" data-length={length}>
      {said === null ? scenario.summary || scenario.title : <Prose text={said} />}
      {ballot && said === ballot.text && (
        <small>
          {ballot.name} is a ballot: round {ballot.round}, by {ballot.server}. The higher one wins.
        </small>
      )}
    </p>
  );
}

/** More would hide the last. */
const MOST_TOLD = 2;

/** What the user changed, what now blocks progress, and the last event. */
function WhatIf() {
  const { whatIfs } = useVerbs('telling');
  const moment = useSession((state) => state.moment);
  const headline = useSession(({ narration }) => narration?.headline ?? '');
  // biome-ignore lint/correctness/useExhaustiveDependencies: it reads the branch up to this moment
  const done = useMemo(() => whatIfs().slice(-MOST_TOLD), [whatIfs, moment]);
  return (
    <p className="st-caption st-what-if" role="status" aria-live="polite">
      <strong>What if</strong> {done.length > 0 ? listed(done) : 'it goes another way'}?{' '}
      {obstacleToProgress(moment)}
      <small>{toldOnStage(moment, headline)}</small>
    </p>
  );
}
