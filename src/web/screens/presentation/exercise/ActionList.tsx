import type { ActionVerb } from '#engine/scenario/format/index';
import { formatList } from '#protocols/shared/ruleText';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { type ActionGroup, type ActionRow, getSandboxOnlyVerbs } from './availableActions.ts';
import { ExerciseButton } from './ExerciseButton.tsx';

interface ActionListProps {
  readonly groups: readonly ActionGroup[];
  readonly allow: readonly ActionVerb[];
  /**
   * Whether to show the *Next event* button. This is true when messages are delivered
   * automatically, so the run can continue without the student.
   */
  readonly canAdvance: boolean;
}

/**
 * Lists a button for every action available in an exercise, so that the student never has to hit a
 * small arrow in the diagram.
 */
export function ActionList({ groups, allow, canAdvance }: ActionListProps) {
  const { advance } = useSessionPart('exercise');
  const sandboxOnly = getSandboxOnlyVerbs(allow);
  return (
    <>
      {canAdvance && <ExerciseButton onClick={advance}>Next event</ExerciseButton>}
      {groups.map(({ title, rows }) => (
        <div key={title}>
          {rows.some(({ actions }) => actions[0]?.verb === 'deliver') && <h3>{title}</h3>}
          <ul className="exercise-rows" aria-label={title}>
            {rows.map((row) => (
              <Row key={row.key} row={row} />
            ))}
          </ul>
        </div>
      ))}
      {sandboxOnly.length > 0 && (
        <p>To use {formatList(sandboxOnly)}, choose Open in sandbox, then come back here.</p>
      )}
    </>
  );
}

/**
 * One row of an exercise's action list. A message or a server has its name followed by buttons. A
 * timer is a single button labelled with its name.
 */
function Row({ row }: { readonly row: ActionRow }) {
  const { name, spokenName = name, detail, actions } = row;
  const { act } = useSessionPart('exercise');
  const description = (
    <span>
      <b>{name}</b> <small>{detail}</small>
    </span>
  );
  return (
    <li>
      {actions.some(({ label }) => label) && description}
      {actions.map(({ verb, label, event }) => (
        <ExerciseButton
          key={verb}
          label={`${label} ${spokenName}${detail && `, ${detail}`}`.trim()}
          onClick={() => act(event)}
        >
          {label || description}
        </ExerciseButton>
      ))}
    </li>
  );
}
