import { useMemo } from 'react';
import { Panel } from '../../page/components/Panel';
import { findDirectCauses } from '../../trace-import/causes';
import { formatLineReference, type ImportedTrace } from '../../trace-import/trace';
import { type CheckedRun, getSourceLine, type OpenedTrace } from './traceState';
import { describeTraceStep, getConflictingSteps } from './traceViewModel';

interface Props {
  readonly imported: OpenedTrace;
  readonly run: CheckedRun;
  readonly selectedStep: number;
  onSelect(step: number): void;
}

/** The selected line: its meaning, its causes and its original text. */
export function TraceLineInspector({ imported, run, selectedStep, onSelect }: Props) {
  const { trace } = run;
  const causes = useMemo(() => findDirectCauses(trace, selectedStep), [trace, selectedStep]);
  const line = trace.steps[selectedStep]?.line ?? 0;
  const rawText = useMemo(
    () => (trace.unit === 'line' ? getSourceLine(imported, line) : ''),
    [imported, trace, line],
  );
  return (
    <Panel name="Inspector" fixed>
      <div className="foreign-line">
        <h3>{formatLineReference(trace, line)}</h3>
        <p>{describeTraceStep(trace, selectedStep)}</p>
        <Steps
          title="Forbidden by"
          {...{ trace, onSelect }}
          steps={getConflictingSteps(run, selectedStep)}
        />
        <Steps title="Follows from" {...{ trace, onSelect }} steps={causes} />
        {rawText && (
          <>
            <h4>In your file</h4>
            <pre className="mono">{rawText.slice(0, MAX_CHARACTERS)}</pre>
          </>
        )}
      </div>
    </Panel>
  );
}

interface StepsProps extends Pick<Props, 'onSelect'> {
  readonly title: string;
  readonly trace: ImportedTrace;
  readonly steps: readonly number[];
}

function Steps({ title, trace, steps, onSelect }: StepsProps) {
  if (steps.length === 0) return null;
  return (
    <>
      <h4>{title}</h4>
      <ul>
        {steps.map((step) => (
          <li key={step}>
            <button type="button" className="button button-plain" onClick={() => onSelect(step)}>
              {formatLineReference(trace, trace.steps[step]?.line ?? 0)}
            </button>{' '}
            {describeTraceStep(trace, step)}
          </li>
        ))}
      </ul>
    </>
  );
}

const MAX_CHARACTERS = 2_000;
