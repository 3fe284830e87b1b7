import type { ReactElement } from 'react';
import { useSession } from '../../../page/hooks/useSession';
import {
  getExecutedLines,
  getLineInEdition,
  getLinesWithBugs,
  isLineInUse,
  type RolePseudocode,
} from '../../../paxos/pseudocode';
import { CodeListing } from './CodeListing';
import { useChartText } from './useChartText';

interface PseudocodeProps {
  readonly group: RolePseudocode;
  /** The rules whose lines are marked. */
  readonly rules: readonly string[];
  /** Whether the lines scroll by themselves if they do not fit. */
  readonly scrolls?: boolean;
}

/** One role's pseudo-code in full, without the lines of policies that this run does not use. */
export function Pseudocode({ group, rules, scrolls = false }: PseudocodeProps): ReactElement {
  const text = useChartText();
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const broken = useSession(({ snapshot }) => snapshot.world.broken);
  const ran = getExecutedLines(group.lines, rules);
  const lines = getLinesWithBugs(
    group.lines
      .filter((line) => isLineInUse(line, cluster) || ran.has(line))
      .map((line) => getLineInEdition(line, cluster.edition)),
    broken ?? [],
  );
  return (
    <div className="pseudocode">
      <CodeListing group={{ ...group, lines }} rules={rules} changeLabel="bug" scrolls={scrolls} />
      {group.legend && <p className="muted">{text(group.legend)}</p>}
    </div>
  );
}
