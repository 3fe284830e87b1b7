import type { ReactElement } from 'react';
import type { EvidenceLine, ProofQuorumView } from '#engine/narration/facts/violationProof';
import { formatAddress } from '#simulator/address';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import { SelectionLink } from '../inspector/links/SelectionLink.tsx';

/**
 * Lists the evidence for a violation: what the servers involved did, and the values that the failed
 * check compared.
 */
export function ViolationEvidence({ lines }: { lines: readonly EvidenceLine[] }): ReactElement {
  return (
    <ul className="safety-evidence">
      {lines.map((line, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a violation's lines never change
        <li key={index} data-evidence={line.kind}>
          <Line line={line} />
        </li>
      ))}
    </ul>
  );
}

function Line({ line }: { line: EvidenceLine }) {
  const text = usePhraseFormatter();
  if (line.kind === 'quorum') return <Quorum quorum={line.quorum} />;
  if (line.kind !== 'deed') return text(line.text);
  return (
    <SelectionLink target={{ kind: 'server', server: line.node }}>{text(line.text)}</SelectionLink>
  );
}

/** One line of evidence about a quorum, such as "1.S1: A was accepted by S1, S2 ✓ a majority". */
function Quorum({ quorum }: { quorum: ProofQuorumView }) {
  const { ballot, did, acceptors, isMajority, isOtherConfiguration } = quorum;
  return (
    <>
      <span className="mono">{ballot}</span>: {did}{' '}
      {acceptors.length === 0
        ? 'nobody'
        : acceptors.map((server, i) => (
            <span key={server}>
              {i > 0 && ', '}
              <SelectionLink target={{ kind: 'server', server }}>
                {formatAddress(server)}
              </SelectionLink>
            </span>
          ))}{' '}
      <span className="safety-majority" data-majority={isMajority || undefined}>
        {isMajority ? '✓ a majority' : '✕ no majority'}
        {isOtherConfiguration && ' of another configuration'}
      </span>
    </>
  );
}
