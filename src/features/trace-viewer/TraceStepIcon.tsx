import type { MessageCategory } from '../../paxos/viewModels';
import type { ImportedAction, ImportedStep } from '../../trace-import/trace';
import { MessageIcon } from '../../ui/MessageIcon';

/** Null for crashes and restarts. */
function getMessageCategory(act: ImportedAction): MessageCategory | null {
  if (act === 'crash' || act === 'restart') return null;
  if (act === 'start') return 'request';
  return act === 'decide' ? 'decided' : act;
}

interface Props {
  readonly step: ImportedStep;
  readonly isBroken: boolean;
  readonly size: number;
}

/** Centred on the SVG origin. */
export function TraceStepIcon({ step: { act }, isBroken, size }: Props) {
  const sign = getMessageCategory(act);
  return (
    <>
      {isBroken && <circle className="foreign-break" r={size * 0.5 + 6} />}
      {sign ? (
        <MessageIcon sign={sign} size={size} />
      ) : (
        <path className="foreign-life" d={act === 'crash' ? CRASH_PATH : RESTART_PATH} />
      )}
    </>
  );
}

const CRASH_PATH = 'M-5 -5L5 5M-5 5L5 -5';
const RESTART_PATH = 'M-5 3L0 -4L5 3';
