import { useSessionPart } from '../../../page/hooks/useSession';
import { formatList } from '../../../paxos/ruleText';
import type { ActionVerb } from '../../../scenario/format';
import { type ActionGroup, type ActionRow, getSandboxOnlyVerbs } from './availableActions';
import { ExerciseButton } from './ExerciseButton';

interface ActionListProps {
  readonly groups: readonly ActionGroup[];
  readonly allow: readonly ActionVerb[];
  /** Delivery is automatic, so the run can continue by itself. */
  readonly canAdvance: boolean;
}

/** A button for every available action, so that nothing depends on hitting an arrow. */
export function ActionList({ groups, allow, canAdvance }: ActionListProps) {
  const { advance } = useSessionPart('exercise');
  const sandboxOnly = getSandboxOnlyVerbs(allow);
  return (
    <>
      {canAdvance && <ExerciseButton onClick={advance}>Next event</ExerciseButton>}
      {groups.map(({ title, rows }) => (
        <div key={title}>
          {rows.some(({ actions }) => actions[0]?.verb === 'deliver') && <h3>Deliver a message</h3>}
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

/** The row itself is the button for its first action. */
function Row({ row }: { readonly row: ActionRow }) {
  const { name, spokenName = name, detail, actions } = row;
  const { act } = useSessionPart('exercise');
  return (
    <li>
      {actions.map(({ verb, label, event }, i) => (
        <ExerciseButton
          key={verb}
          label={`${label} ${spokenName}${detail && `, ${detail}`}`.trim()}
          onClick={() => act(event)}
        >
          {i > 0 ? (
            label
          ) : (
            <span>
              {verb === 'deliver' ? name : `${label} ${name}`} <small>{detail}</small>
            </span>
          )}
        </ExerciseButton>
      ))}
    </li>
  );
}
