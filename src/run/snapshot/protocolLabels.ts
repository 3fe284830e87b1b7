export { getProtocol } from '../../protocols/registry';

import { getPresenter } from '../../cluster/presenters';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { VocabularyName } from '../../paxos/vocabulary';
import type { Snapshot } from '../../scenario/run';

export function getProtocolLabels(
  protocol: Snapshot['protocol'],
  vocabulary: VocabularyName = 'papers',
): ProtocolLabels {
  return getPresenter(protocol).labels[vocabulary];
}
