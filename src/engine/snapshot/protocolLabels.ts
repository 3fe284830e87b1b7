export { getProtocol } from '#protocols/registry/protocols';

import { getPresenter } from '#protocols/registry/presenters';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { Snapshot } from '../scenario/run.ts';

export function getProtocolLabels(
  protocol: Snapshot['protocol'],
  vocabulary: VocabularyName = 'papers',
): ProtocolLabels {
  return getPresenter(protocol).labels[vocabulary];
}
