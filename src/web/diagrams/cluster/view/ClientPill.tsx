import { User } from 'lucide-react';
import type { ReactElement } from 'react';
import type { PlacedClient } from '../layout/placeTexts.ts';
import { getBoxStyle, Line } from './Line.tsx';
import { TimerMark } from './ServerCard.tsx';

export function ClientPill({ members, box, parts, hasIcon }: PlacedClient): ReactElement {
  const hasTimedOut = members.some((one) => one.hasTimedOut);
  return (
    <div className="cluster-client" style={getBoxStyle(box)}>
      {hasTimedOut ? <TimerMark /> : hasIcon && <User aria-hidden />}
      <Line parts={parts} />
    </div>
  );
}
