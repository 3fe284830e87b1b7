import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import { formatShortEntry } from '../../paxos/valueLabels';
import type { BasicServerReport } from '../../session/selectors/inspector';

/** One server's acceptor registers and decided value for one instance. */
export function RegistersTable({
  report: { acceptor, learner, forgotten },
}: {
  report: BasicServerReport;
}) {
  const { promised, vote } = acceptor;
  const terms = useProtocolTerms();
  return (
    <table className="registers">
      <caption className="visually-hidden">
        Acceptor’s registers, and what is {terms.decided}
      </caption>
      <thead>
        <tr>
          <th scope="col" title={`The highest ballot it ${terms.promised}`}>
            n_p
          </th>
          <th scope="col" title={`The ballot at which it last ${terms.accepted}`}>
            n_a
          </th>
          <th scope="col" title={`The value it last ${terms.accepted}`}>
            v_a
          </th>
          <th scope="col" title={`What it knows to be ${terms.chosen}`}>
            {terms.decided}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <td data-state={promised ? 'promised' : undefined}>{formatBallot(promised)}</td>
          <td data-state={vote ? 'accepted' : undefined}>{formatBallot(vote?.ballot ?? null)}</td>
          <td
            data-state={vote ? 'accepted' : undefined}
            title={vote ? formatShortEntry(vote.value) : undefined}
          >
            {vote ? formatShortEntry(vote.value) : '–'}
          </td>
          <td
            data-state={learner.value !== null ? 'decided' : undefined}
            title={learner.value !== null ? formatShortEntry(learner.value) : undefined}
          >
            {learner.value !== null
              ? formatShortEntry(learner.value)
              : forgotten
                ? 'forgotten'
                : '–'}
          </td>
        </tr>
      </tbody>
    </table>
  );
}
