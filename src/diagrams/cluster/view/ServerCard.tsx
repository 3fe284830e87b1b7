import { Crown, Timer } from 'lucide-react';
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import type { CardBox } from '../layout/nodeLayout';
import { fitCardContent } from '../layout/textLayout';
import type { CardRow, ServerModel } from '../types';
import { getBoxStyle, Line } from './Line';

interface ServerCardProps {
  readonly server: ServerModel;
  readonly slotLabel: string | null;
  /** Otherwise only pointing names the slot. */
  readonly showsSlot: boolean;
  /** The title of its column or row, if it has one. */
  readonly groupTitle: string | undefined;
  readonly box: CardBox;
  readonly isHighlighted: boolean;
  /** Makes the card a button. */
  readonly buttonProps: ButtonHTMLAttributes<HTMLElement> | undefined;
  /** What pointing at it says. */
  readonly reason: string | undefined;
  readonly children: ReactNode;
}

const renderRow = ({ parts, tone, priority }: CardRow) => (
  <Line key={priority} parts={parts} tone={tone} />
);

export const TimerMark = ({ label }: { readonly label?: string | null }): ReactNode => (
  <span className="cluster-timer" role="img" aria-label="timed out">
    <Timer aria-hidden />
    {label}
  </span>
);

export function ServerCard(props: ServerCardProps) {
  const { server, box, buttonProps } = props;
  const { tags, slotLabel, hasCrown, timerLabel, tally, rows } = fitCardContent(
    server,
    props.showsSlot && server.showsSlot ? props.slotLabel : null,
    box,
  );
  const Element = buttonProps ? 'button' : 'div';
  return (
    <div
      className="cluster-node"
      data-menu={`server:${server.id}`}
      data-reason={props.reason}
      style={getBoxStyle(box)}
    >
      <Element
        {...(buttonProps
          ? { type: 'button', ...buttonProps }
          : { role: 'group', 'aria-description': props.groupTitle })}
        className="cluster-server"
        aria-label={server.accessibleName}
        data-status={server.status}
        data-violation={server.violation ?? undefined}
        data-light={props.isHighlighted ? 'lit' : undefined}
      >
        <span className="cluster-line cluster-heading" data-has-slot={slotLabel ? true : undefined}>
          <b className="cluster-name" data-active={server.isActive || undefined}>
            {server.name}
          </b>
          {server.hasTimedOut && <TimerMark label={timerLabel} />}
          {hasCrown && <Crown aria-hidden />}
          {tags.map((tag) => (
            <span key={tag} className="cluster-tag">
              {tag}
            </span>
          ))}
          {slotLabel && <span className="cluster-slot">{slotLabel}</span>}
          {tally && <Line parts={tally.parts} tone={tally.tone} />}
        </span>
        {rows.map((row) => {
          if (!row.box) return renderRow(row);
          const boxed = rows.filter(({ box }) => box === row.box);
          const value = boxed.flatMap(({ parts }) => parts).find(({ kind }) => kind === 'value');
          return (
            boxed[0] === row && (
              <span
                key={row.box}
                className="cluster-box"
                data-tone={row.tone}
                data-look={value && (value.styleIndex ?? 'none')}
              >
                {boxed.map(renderRow)}
              </span>
            )
          );
        })}
      </Element>
      {props.children}
    </div>
  );
}
