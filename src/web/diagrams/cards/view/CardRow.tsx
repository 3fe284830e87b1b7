import { Crown, MousePointerClick, Server, User } from 'lucide-react';
import { type CSSProperties, Fragment, type ReactElement, type ReactNode } from 'react';
import type { Address } from '#simulator/address';
import { HEIGHTS, INBOX_TITLE, KEY_SCALE, LINE_PADDING, PART_GAP, SLOT_LINES } from '../sizes.ts';
import type { CardsLayout, NodeCard, PlacedNode, ServerCard } from '../types.ts';
import { InboxView, type MessageHandlers } from './InboxView.tsx';
import { TextLine } from './TextLine.tsx';
import { toStyle } from './toStyle.ts';
import './cardRow.css';

interface ButtonHandler {
  /** Called with the position of the pressed button among its node's buttons. */
  onButton(node: Address, index: number): void;
}

interface CardRowProps extends MessageHandlers, ButtonHandler {
  readonly layout: CardsLayout;
  /** The controls at the right end of the key's line. */
  readonly children?: ReactNode;
}

const SIZES = {
  '--banner-height': `${HEIGHTS.banner}em`,
  '--head-height': `${HEIGHTS.head}em`,
  '--promise-height': `${HEIGHTS.promise}em`,
  '--slot-height': `${HEIGHTS.row}em`,
  '--foot-height': `${HEIGHTS.foot}em`,
  '--inbox-title': `${INBOX_TITLE}em`,
  '--slot-lines': SLOT_LINES,
  '--part-gap': `${PART_GAP}em`,
  '--line-padding': `${LINE_PADDING}em`,
  '--key-scale': KEY_SCALE,
} as CSSProperties;

/** The servers as a row of cards, each above the messages that wait for it. */
export function CardRow({ layout, children, onButton, ...handlers }: CardRowProps): ReactElement {
  const { width, height, fontSize, servers, clients, clientsTop, key } = layout;
  const style = { ...SIZES, fontSize, width: `${width}em`, height: `${height}em` };
  return (
    <div className="cards" style={style}>
      <div className="cards-floor" style={{ top: `${clientsTop}em` }} />
      <DeliveryView layout={layout} />
      {servers.map((server) => (
        <Fragment key={server.card.id}>
          <ServerView {...server} onButton={onButton} />
          <InboxView inbox={server.inbox} receiver={server.card.name} hasTitle {...handlers} />
        </Fragment>
      ))}
      {clients.map(({ card, box, inbox }) => (
        <Fragment key={card.id}>
          <div className="cards-client" style={toStyle(box)}>
            {card.buttons.length > 0 ? (
              <Buttons card={card} onButton={onButton} />
            ) : (
              <>
                <User aria-hidden="true" />
                {card.name}
              </>
            )}
          </div>
          <InboxView inbox={inbox} receiver={card.name} hasTitle={false} {...handlers} />
        </Fragment>
      ))}
      <div className="cards-key" style={toStyle(key.box)}>
        <p className="cards-line">
          <TextLine line={key.line} />
        </p>
        {children}
      </div>
    </div>
  );
}

function ServerView({ card, box, onButton }: PlacedNode<ServerCard> & ButtonHandler): ReactElement {
  const { id, status, isLeader, latest, isInMajority, banner, head, promise, rows, foot } = card;
  const Icon = isLeader ? Crown : Server;
  // The banner follows the card, so that a screen reader reads it under the server's heading.
  return (
    <div className="cards-server" style={toStyle(box)} data-majority={isInMajority}>
      <div
        className="cards-card"
        data-menu={`server:${id}`}
        data-status={status}
        data-latest={latest}
      >
        <h3 className="cards-head cards-line">
          <Icon aria-hidden="true" />
          <TextLine line={head} />
        </h3>
        <p className="cards-promise cards-line">
          <TextLine line={promise} />
        </p>
        <ul className="cards-slots">
          {rows.map(({ slot, state, line, name }) => {
            const value = line.find(({ kind }) => kind === 'value');
            return (
              <li key={slot} data-state={state} data-look={value && (value.styleIndex ?? 'none')}>
                <span className="visually-hidden">{name}</span>
                <div className="cards-slot cards-line" aria-hidden="true" title={name}>
                  <TextLine line={line} />
                </div>
              </li>
            );
          })}
        </ul>
        <p className="cards-foot cards-line">
          <TextLine line={foot} />
        </p>
        <Buttons card={card} onButton={onButton} />
      </div>
      <p className="cards-banner cards-line">
        <TextLine line={banner} />
      </p>
    </div>
  );
}

function Buttons({ card, onButton }: { readonly card: NodeCard } & ButtonHandler): ReactElement {
  // Without the icon, "S1 times out" could be read as something that has happened.
  const hasIcon = card.buttons.length === 1;
  return (
    <div className="cards-buttons">
      {card.buttons.map(({ name, line }, index) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: the button keeps the focus when its server's role changes
          key={index}
          type="button"
          className="cards-button cards-line"
          aria-label={name}
          onClick={() => onButton(card.id, index)}
        >
          {hasIcon && <MousePointerClick aria-hidden="true" />}
          {line.map(({ text }) => text).join(' ')}
        </button>
      ))}
    </div>
  );
}

/** The latest delivery, as a labelled arrow from its sender's card to its receiver's. */
function DeliveryView({ layout }: { readonly layout: CardsLayout }): ReactNode {
  const { delivery, width } = layout;
  if (!delivery) return null;
  const { arrow, centre, line, isBad } = delivery;
  const [start, end] = arrow ?? [];
  const height = Math.max(start?.y ?? 0, end?.y ?? 0);
  return (
    <div className="cards-delivery" data-bad={isBad} aria-hidden="true">
      {start && end && (
        <svg
          viewBox={`0 0 ${width} ${height}`}
          style={toStyle({ x: 0, y: 0, width, height })}
          aria-hidden="true"
        >
          <path d={`M${start.x} ${start.y}V${centre.y}H${end.x}V${end.y - 0.5}`} />
          <polygon
            points={`${end.x},${end.y} ${end.x - 0.38},${end.y - 0.65} ${end.x + 0.38},${end.y - 0.65}`}
          />
        </svg>
      )}
      <p className="cards-line" style={{ left: `${centre.x}em`, top: `${centre.y}em` }}>
        <TextLine line={line} />
      </p>
    </div>
  );
}
