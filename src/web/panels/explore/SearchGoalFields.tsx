import { useId } from 'react';
import { useStore } from 'zustand';
import { getProtocol, getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { toPhrase } from '#protocols/shared/phrase';
import { useSession } from '../../hooks/useSession';
import { usePhraseFormatter } from '../../hooks/useVocabulary';
import {
  type ExploreFormValues,
  formatGoalCondition,
  GOAL_OPTIONS,
  type GoalFormValues,
  type GoalKind,
  getServerNames,
} from './exploreFormValues';
import { FieldError } from './FieldError';
import { useExplorer } from './useExplorer';

const AIMS: readonly { value: ExploreFormValues['aim']; label: string }[] = [
  { value: 'violation', label: 'A broken rule or a safety violation' },
  { value: 'goal', label: 'A run in which …' },
];

/** Selects what the explorer looks for: any violation or a custom goal. */
export function SearchGoalFields() {
  const exploring = useExplorer();
  const aim = useStore(exploring.store, (state) => state.choices.aim);
  return (
    <fieldset className="explore-radios">
      <legend>Look for</legend>
      {AIMS.map(({ value, label }) => (
        <label key={value}>
          <input
            type="radio"
            name="explore-aim"
            checked={aim === value}
            onChange={() => exploring.choose({ aim: value })}
          />
          {label}
        </label>
      ))}
      {aim === 'goal' && <GoalFields />}
    </fieldset>
  );
}

function GoalFields() {
  const exploring = useExplorer();
  const id = useId();
  const text = usePhraseFormatter();
  const goal = useStore(exploring.store, (state) => state.choices.goal);
  const cluster = useSession((state) => state.scenario.cluster);
  const { position } = getProtocolLabels(cluster.protocol);
  const choose = (change: Partial<GoalFormValues>) =>
    exploring.choose({ goal: { ...goal, ...change } });
  const kinds = GOAL_OPTIONS.filter(
    ({ requiresLeader }) => !requiresLeader || getProtocol(cluster.protocol).hasLeader,
  );
  const parameters = GOAL_OPTIONS.find(({ kind }) => kind === goal.kind)?.fields ?? [];
  return (
    <div className="explore-goal">
      <select
        className="select"
        aria-label="A run in which"
        value={goal.kind}
        // Prefill the text condition with the current selection.
        onChange={(event) =>
          choose({ kind: event.target.value as GoalKind, text: formatGoalCondition(goal) })
        }
      >
        {kinds.map(({ kind, label }) => (
          <option key={kind} value={kind}>
            {text(toPhrase(label))}
          </option>
        ))}
      </select>
      {parameters.length > 0 && (
        <div className="explore-row">
          {parameters.includes('server') && (
            <label>
              Server
              <select
                className="select"
                value={goal.server}
                onChange={(event) => choose({ server: event.target.value })}
              >
                {getServerNames(cluster).map((name) => (
                  <option key={name}>{name}</option>
                ))}
              </select>
            </label>
          )}
          {parameters.includes('position') && (
            <label>
              <span className="explore-position">{position}</span>
              <input
                inputMode="numeric"
                autoComplete="off"
                size={4}
                value={goal.position}
                onChange={(event) => choose({ position: event.target.value })}
              />
            </label>
          )}
          {parameters.includes('value') && (
            <label>
              Value
              <input
                autoComplete="off"
                size={8}
                placeholder="any"
                value={goal.value}
                onChange={(event) => choose({ value: event.target.value })}
              />
            </label>
          )}
        </div>
      )}
      {goal.kind !== 'differ' && (
        <textarea
          className="mono"
          aria-label="The condition, as in a scenario file"
          aria-describedby={`${id}-refused`}
          rows={2}
          spellCheck={false}
          value={formatGoalCondition(goal)}
          onChange={(event) => choose({ kind: 'text', text: event.target.value })}
        />
      )}
      <FieldError field="goal" id={`${id}-refused`} />
    </div>
  );
}
