import type { ReactElement } from 'react';
import { getPseudocode } from '../../../cluster/pseudocode';
import { useSession } from '../../../page/hooks/useSession';
import { showsAllBugs } from '../../../paxos/pseudocode';
import { Pseudocode } from './Pseudocode';
import { RoleChart } from './RoleChart';
import { type RoleChoice, RoleTabs } from './RoleTabs';
import { useRoleVariables } from './useRoleVariables';
import './roleCode.css';

/** The content of a dialog with the class `pseudocode-dialog`: each role's chart beside its pseudo-code. */
export function RoleCode(choice: RoleChoice): ReactElement {
  const hidesBug = useSession(
    ({ snapshot }) => !showsAllBugs(getPseudocode(snapshot.protocol), snapshot.world.broken ?? []),
  );
  const getVariables = useRoleVariables(choice.subject, choice.eventIndex);
  return (
    <>
      {hidesBug && (
        <p className="pseudocode-dialog-bug">
          This run has a bug enabled that the code does not show.
        </p>
      )}
      <RoleTabs {...choice}>
        {({ group, view, rules }) => (
          <>
            {view && (
              <RoleChart key={group.role} view={view} variables={getVariables(group.role)} />
            )}
            <Pseudocode group={group} rules={rules} scrolls />
          </>
        )}
      </RoleTabs>
    </>
  );
}
