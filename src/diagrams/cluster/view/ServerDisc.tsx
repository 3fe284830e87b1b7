import type { ButtonHTMLAttributes, ReactElement, ReactNode } from 'react';
import type { CenteredBox } from '../layout/geometry';
import { fitDiscLine } from '../layout/textLayout';
import type { ServerModel } from '../types';
import { getBoxStyle, Line } from './Line';
import './serverDisc.css';

interface ServerDiscProps {
  readonly server: ServerModel;
  readonly box: CenteredBox;
  readonly lineBox: CenteredBox;
  /** It stands in the left half of the ring. */
  readonly isOnLeft: boolean;
  readonly isHighlighted: boolean;
  readonly buttonProps: ButtonHTMLAttributes<HTMLElement> | undefined;
  /** What pointing at it says. */
  readonly reason: string | undefined;
  readonly children: ReactNode;
}

/** A server as its disc with one line. The log beside the cluster shows the rest of its state. */
export function ServerDisc(props: ServerDiscProps): ReactElement {
  const { server, box, lineBox } = props;
  const line = fitDiscLine(server, lineBox.width);
  const lineInDisc = {
    ...lineBox,
    x: lineBox.x - box.x + box.width / 2,
    y: lineBox.y - box.y + box.height / 2,
  };
  return (
    <div
      className="cluster-node cluster-disc"
      data-menu={`server:${server.id}`}
      data-left={props.isOnLeft || undefined}
      data-reason={props.reason}
      style={getBoxStyle(box)}
    >
      <button
        type="button"
        {...props.buttonProps}
        className="cluster-server"
        aria-label={server.accessibleName}
        data-status={server.status}
        data-violation={server.violation ?? undefined}
        data-light={props.isHighlighted ? 'lit' : undefined}
      >
        <b className="cluster-disc-name" data-active={server.isActive || undefined}>
          {server.name}
        </b>
        {line && (
          <span className="cluster-disc-line" style={getBoxStyle(lineInDisc)}>
            <Line parts={line.parts} tone={line.tone} />
          </span>
        )}
      </button>
      {props.children}
    </div>
  );
}
