import { useMemo } from 'react';
import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { BREAKPOINTS } from '../../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../../design-system/useMediaQuery.ts';
import { ClickActionsContext } from '../../../hooks/clickActionsContext.ts';
import { useSession } from '../../../hooks/useSession.ts';
import type { ClickActions } from '../../../services/clicks/clickActions.ts';
import type { SlideDiagramsProps } from '../../../slides/SlideDiagrams.tsx';
import { SlideFigure } from '../../../slides/SlideFigure.tsx';
import { useDiagramSwitch } from '../../../slides/useDiagramSwitch.tsx';
import { useSlideOptions } from '../../../slides/useSlideDisplay.ts';
import {
  type ActionGroup,
  getActionGroups,
  getMessageRowKey,
  getServerRowKey,
} from './availableActions.ts';
import { ExercisePanel } from './ExercisePanel.tsx';
import './exercise.css';

interface ExerciseSlideProps extends SlideDiagramsProps {
  readonly attempt: Attempt;
}

/**
 * The slide of an exercise: its diagrams, in which only the allowed actions can be clicked, and its
 * control panel.
 */
export function ExerciseSlide({ attempt, options, ...display }: ExerciseSlideProps) {
  const { diagrams } = options;
  const snapshot = useSession((state) => state.snapshot);
  const { hasReachedGoal, exercise } = attempt;
  const { showsPiggyback } = useSlideOptions();
  const groups = useMemo(
    () => (hasReachedGoal ? [] : getActionGroups(snapshot, exercise.challenge, showsPiggyback)),
    [snapshot, exercise, hasReachedGoal, showsPiggyback],
  );
  const clickActions = useMemo(() => toClickActions(groups), [groups]);
  // A phone or a small frame has room for one diagram next to the controls.
  const isNarrow = useMediaQuery(BREAKPOINTS.medium);
  const takesTurns = (display.isTall === true || isNarrow) && diagrams.length > 1;
  // The buttons already list the messages, so prefer any diagram to the timeline.
  const preferred = diagrams.find((one) => one !== 'timeline') ?? 'timeline';
  const { current, button } = useDiagramSwitch(diagrams, preferred);
  return (
    <main className="exercise">
      <div className="exercise-diagrams">
        <ClickActionsContext.Provider value={clickActions}>
          <SlideFigure
            {...display}
            options={takesTurns ? { ...options, diagrams: [current] } : options}
          />
        </ClickActionsContext.Provider>
      </div>
      <ExercisePanel attempt={attempt} groups={groups} diagramSwitch={takesTurns && button} />
    </main>
  );
}

/**
 * Returns the click actions for an exercise's diagrams. Clicking a server or message does the same
 * as the first button in its row of the action list.
 */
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
