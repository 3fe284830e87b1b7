import { useProtocolTerms } from '../../../page/hooks/useVocabulary';
import { capitalize } from '../../../paxos/protocolLabels';

/** Defines five terms that are easily confused. */
export function PaxosGlossary() {
  const terms = useProtocolTerms();
  return (
    <ul className="help-words">
      <li>
        <b>{capitalize(terms.promised)}</b>: an acceptor takes part in no lower ballot any more.
      </li>
      <li>
        <b>{capitalize(terms.accepted)}</b>: an acceptor voted for a value at a ballot; it may vote
        otherwise later, at a higher one.
      </li>
      <li>
        <b>{capitalize(terms.chosen)} ★</b>: a majority {terms.accepted} the same ballot and value.
        A fact; no server can see it.
      </li>
      <li>
        <b>{capitalize(terms.decided)} ✓</b>: this server knows that the value is {terms.chosen}.
      </li>
      <li>
        <b>{capitalize(terms.applied)}</b>: this server has carried it out, after all that stands
        before it in the log.
      </li>
    </ul>
  );
}
