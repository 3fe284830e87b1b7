import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { BasicServerReport } from '../../session/selectors/inspector';
import { capitalize } from '../../session/selectors/protocolLabels';
import { formatShortEntry } from '../../session/selectors/valueLabels';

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
