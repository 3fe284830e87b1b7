import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { capitalize } from '../../paxos/protocolLabels';
import { formatShortEntry } from '../../paxos/valueLabels';
import type { BasicServerReport } from '../../session/selectors/inspector';

export function BasicLearnerFacts({
  report: { learner, forgotten },
}: {
  report: BasicServerReport;
}) {
  const { decided, chosen } = useProtocolTerms();
  if (forgotten) return <p className="said">Forgotten: the instance is below Min here.</p>;
  return (
    <p className="said">
      {learner.value === null ? (
        `Not ${decided} here, whatever may be ${chosen}.`
      ) : (
        <>
          {capitalize(decided)}: <b className="mono">{formatShortEntry(learner.value)}</b>
        </>
      )}
    </p>
  );
}
