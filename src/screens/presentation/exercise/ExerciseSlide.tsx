import { useEffect, useMemo, useState } from 'react';
import type { ClickActions } from '../../../page/clicks/clickActions';
import { ClickActionsContext } from '../../../page/clicks/clickActions';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import type { Attempt } from '../../../session/lesson/exercisePlayer';
import type { SlideDiagramsProps } from '../../../slides/SlideDiagrams';
import { SlideFigure } from '../../../slides/SlideFigure';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import {
  type ActionGroup,
  getActionGroups,
  getMessageRowKey,
  getServerRowKey,
} from './availableActions';
import { ExercisePanel } from './ExercisePanel';
import './exercise.css';

interface ExerciseSlideProps extends SlideDiagramsProps {
  readonly attempt: Attempt;
}

/** The diagrams, in which only the allowed actions work, and the exercise's controls. */
export function ExerciseSlide({ attempt, options, ...display }: ExerciseSlideProps) {
  const { diagrams } = options;
  const snapshot = useSession((state) => state.snapshot);
  const { hasReachedGoal, exercise } = attempt;
  const groups = useMemo(
    () => (hasReachedGoal ? [] : getActionGroups(snapshot, exercise.challenge)),
    [snapshot, exercise, hasReachedGoal],
  );
  const { saveNow } = useSessionPart('sharing');
  // Waiting for the autosave would lose the latest actions in a quick reload.
  useEffect(() => {
    if (attempt.hasBegun) void saveNow();
  }, [attempt, saveNow]);
  const clickActions = useMemo(() => toClickActions(groups), [groups]);
  // A phone or a small frame has room for one diagram next to the controls.
  const isNarrow = useMediaQuery(BREAKPOINTS.medium);
  const [switches, setSwitches] = useState(0);
  const takesTurns = (display.isTall === true || isNarrow) && diagrams.length > 1;
  // The buttons list the messages, so the lanes come last.
  const current = (switches + Number(diagrams[0] === 'timeline')) % diagrams.length;
  const shown = takesTurns ? diagrams.slice(current, current + 1) : diagrams;
  const diagramSwitch = takesTurns && (
    <button type="button" className="presentation-link" onClick={() => setSwitches(switches + 1)}>
      Show {diagrams[(current + 1) % diagrams.length]}
    </button>
  );
  return (
    <main className="exercise">
      <div className="exercise-diagrams">
        <ClickActionsContext.Provider value={clickActions}>
          <SlideFigure
            {...display}
            options={takesTurns ? { ...options, diagrams: shown } : options}
          />
        </ClickActionsContext.Provider>
      </div>
      <ExercisePanel attempt={attempt} groups={groups} diagramSwitch={diagramSwitch} />
    </main>
  );
}

/** A click does what the first button of the item's row does. */
function toClickActions(groups: readonly ActionGroup[]): ClickActions {
  const rows = new Map(groups.flatMap((group) => group.rows).map((row) => [row.key, row]));
  function find(key: string, nth: number): ReturnType<ClickActions['atServer']> {
    const action = rows.get(key)?.actions[nth];
    if (!action) return null;
    const label = `${action.label.toLowerCase()} it`;
    return { label, perform: ({ exercise }) => exercise.act(action.event) };
  }
  return {
    atServer: (_, server) => find(getServerRowKey(server), 0),
    atMessage: (_, id) => find(getMessageRowKey(id), 0),
    secondAtMessage: (_, id) => find(getMessageRowKey(id), 1),
  };
}
