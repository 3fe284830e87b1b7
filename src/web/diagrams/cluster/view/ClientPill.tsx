import { User } from 'lucide-react';
import type { ReactElement } from 'react';
import type { PlacedClient } from '../layout/placeTexts';
import { getBoxStyle, Line } from './Line';
import { TimerMark } from './ServerCard';

export function ClientPill({ members, box, parts, hasIcon }: PlacedClient): ReactElement {
  const hasTimedOut = members.some((one) => one.hasTimedOut);
  return (
    <div className="cluster-client" style={getBoxStyle(box)}>
      {hasTimedOut ? <TimerMark /> : hasIcon && <User aria-hidden />}
      <Line parts={parts} />
    </div>
  );
}
