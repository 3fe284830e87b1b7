import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getCaptionSubject } from '../../session/queries/stripSubject';
import { MachineStrip } from './MachineStrip';

interface RunMachineStripProps {
  /** The caption sums up everything so far, and not only the latest phase. */
  readonly showsWholeRun?: boolean;
}

/** The strip of a run without slides, which follows the run's caption. */
export function RunMachineStrip({ showsWholeRun }: RunMachineStripProps): ReactElement {
  const records = useSessionPart('record');
  const subject = useSession(useShallow((state) => getCaptionSubject(state, records)));
  return <MachineStrip subject={showsWholeRun ? { ...subject, firstEvent: 1 } : subject} />;
}
