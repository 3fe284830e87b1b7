import { type ReactNode, useId, useMemo, useState } from 'react';
import { lastToAct, rulesRun } from '../../store/reading/inspect';
import { pseudocodeOf } from '../../store/reading/pseudocode';
import { roleOfRule, type Seat } from '../../store/reading/records';
import { type Chart, chartsOf, transitionsInUse } from '../../store/reading/statecharts';
import { stateIn, transitionsTaken } from '../../store/reading/transitionsTaken';
import { serverAt } from '../../store/reading/words';
import { panelProps, TabBar } from '../common/TabBar';
import { useSession, useVerbs } from '../common/useSession';
import { Pseudocode } from './Pseudocode';
import { Statechart } from './Statechart';

export interface RoleTab {
  readonly role: string;
  /** What the role holds, above its pseudo-code. */
  readonly facts?: ReactNode;
}

interface RolesProps {
  readonly seat: Seat;
  readonly roles: readonly RoleTab[];
  /** A tab that was picked holds for one visit. */
  readonly visit: string;
}

/** The roles at one seat, with pseudo-code and statechart; the one that just acted is open unless another was picked. */
export function Roles({ seat, roles, visit }: RolesProps) {
  const record = useVerbs('record');
  const depth = useSession((state) => state.depth);
  const protocol = useSession(({ moment }) => moment.protocol);
  const prefix = useId();
  const [picked, setPicked] = useState<{ visit: string; role: string } | null>(null);
  const rules = rulesRun(seat, depth, record);
  const wanted = picked?.visit === visit ? picked.role : lastToAct(seat, depth, record);
  const open =
    [wanted, 'acceptor'].find((one) => roles.some(({ role }) => role === one)) ?? roles[0]?.role;
  if (!open) return null;
  const tabs = roles.map(({ role }) => ({
    id: role,
    label: (
      <>
        {role}
        <span
          className="ran"
          data-ran={rules.some((rule) => roleOfRule(rule) === role) || undefined}
          title="acted in this event"
        />
      </>
    ),
  }));
  const group = pseudocodeOf(protocol).find(({ role }) => role === open);
  const chart = chartsOf(protocol).find(({ role }) => role === open);
  return (
    <div className="roles">
      <TabBar
        name="Roles"
        prefix={prefix}
        tabs={tabs}
        open={open}
        onOpen={(role) => setPicked({ visit, role })}
      />
      <div className="roles-panel" {...panelProps(prefix, open)}>
        {roles.find(({ role }) => role === open)?.facts}
        {group && <Pseudocode group={group} rules={rules} />}
        {chart && <RoleChart chart={chart} seat={seat} depth={depth} />}
      </div>
    </div>
  );
}

function RoleChart({ chart, seat, depth }: { chart: Chart; seat: Seat; depth: number }) {
  const record = useVerbs('record');
  const moment = useSession((state) => state.moment);
  const preemption = useSession(({ scenario }) => scenario.cluster.preemption);
  const announce = useSession(({ scenario }) => scenario.cluster.announce);
  const edition = useSession(({ scenario }) => scenario.cluster.edition);
  const used = useMemo(
    () => transitionsInUse(chart, preemption, announce, `edition ${edition}`),
    [chart, preemption, announce, edition],
  );
  const down = serverAt(moment.world, seat.server)?.status === 'crashed';
  const state = down ? null : stateIn(moment, chart, seat);
  const taken = down ? [] : transitionsTaken(chart, seat, depth, record);
  return <Statechart chart={chart} state={state} taken={taken} used={used} />;
}
