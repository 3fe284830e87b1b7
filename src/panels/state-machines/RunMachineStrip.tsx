import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getCaptionSubject } from '../../session/queries/stripSubject';
import { MachineStrip } from './MachineStrip';

/** The strip of a run without slides, which follows the run's caption. */
export function RunMachineStrip(): ReactElement {
  const records = useSessionPart('record');
  const subject = useSession(useShallow((state) => getCaptionSubject(state, records)));
  return <MachineStrip subject={subject} />;
}
