import { useState } from 'react';
import type { ForeignTrace } from '../../scenarios/foreign/trace';
import { corrected, type JudgedRun, type OpenForeign } from '../../store/page/foreign';
import type { Elsewhere } from '../../store/page/pageSession';
import { Caveat } from './Caveat';
import { ForeignHeader } from './ForeignHeader';
import { ForeignLine } from './ForeignLine';
import { ForeignLines } from './ForeignLines';
import { ForeignLog } from './ForeignLog';
import { ForeignReading } from './ForeignReading';
import { ForeignTimeline } from './ForeignTimeline';
import { ForeignVerdict } from './ForeignVerdict';
import { useLineKeys } from './useLineKeys';
import './foreign.css';

interface Props {
  readonly foreign: OpenForeign;
  onChange(foreign: Elsewhere): void;
  onClose(): void;
}

/** Somebody else's Paxos, read-only: it opens on the first line that breaks a safety property, if there is one. */
export function ForeignPage({ foreign, onChange, onClose }: Props) {
  const run = foreign.runs[foreign.shown] as JudgedRun;
  const { trace, judgement } = run;
  const first = judgement.violations[0] ?? judgement.doubts[0];
  const [picked, setChosen] = useState<number | null>(null);
  // While it grows, the last line is another one each time; the first break stays.
  const chosen = picked ?? first?.step ?? trace.steps.length - 1;
  const goToLine = (line: number) => {
    const step = trace.steps.findIndex((one) => one.line === line);
    if (step >= 0) setChosen(step);
  };
  useLineKeys(chosen, trace.steps.length, setChosen);
  return (
    <>
      <ForeignHeader onClose={onClose}>
        <Title foreign={foreign} trace={trace} />
        {foreign.growing && picked !== null && (
          <button type="button" className="button button-plain" onClick={() => setChosen(null)}>
            Follow on
          </button>
        )}
      </ForeignHeader>
      <main className="app-main foreign-main">
        <ForeignReading foreign={foreign} onChange={onChange} />
        <ForeignVerdict
          run={run}
          onGo={goToLine}
          onComplete={
            foreign.account.unread.length > 0
              ? null
              : () => onChange(corrected(foreign, { shows: 'all' }))
          }
        >
          <Caveat foreign={foreign} onChange={onChange} />
        </ForeignVerdict>
        <div className="foreign-regions">
          <ForeignTimeline run={run} chosen={chosen} onChoose={setChosen} />
          <ForeignLog trace={trace} chosen={chosen} />
          <ForeignLine foreign={foreign} run={run} chosen={chosen} onChoose={setChosen} />
          <ForeignLines run={run} chosen={chosen} onChoose={setChosen} />
        </div>
      </main>
    </>
  );
}

function Title({ foreign, trace }: { foreign: OpenForeign; trace: ForeignTrace }) {
  const { growing, files } = foreign;
  const length = `${trace.steps.length} ${trace.unit}s`;
  const part = files.some(({ isLong }) => isLong) ? ', its first 5 MiB' : '';
  if (!growing) return `A trace from elsewhere, read-only${part}: ${length}`;
  if (growing.isCutOff) return `${length}. Start paxoscope watch again, and this goes on.`;
  return `Following ${files.map(({ name }) => name).join(', ')}${part}: ${length}`;
}
