import { useContext, useLayoutEffect, useRef } from 'react';
import { getMessageCategory } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import { useActions, useSession } from '../../page/hooks/useSession';
import {
  formatPresentationCall,
  getPresentationMessageName,
  getPresentationMessageView,
} from '../../session/selectors/presentationViews';
import { MessageIcon } from '../../ui/MessageIcon';
import { ClickActionButton } from './ClickActionButton';
import { ClickActionsContext } from './clickActionsContext';
import type { PresentationFlight } from './messageFlights';
import { getMessageAnimationFrame } from './sceneLayout';
import { toSceneLength } from './sceneStyles';

/** A labelled message moving between two servers. */
export function PresentationMessage({
  flight,
  emphasis,
}: {
  readonly flight: PresentationFlight;
  readonly emphasis: 'lit' | 'pale' | '';
}) {
  const { envelope, phase, from, rest, restBefore, to, label } = flight;
  const { eventProgress } = useActions('lessonPlayer');
  const snapshot = useSession((state) => state.snapshot);
  const offer = useContext(ClickActionsContext).atMessage(snapshot, envelope.id);
  const name = getPresentationMessageName(snapshot, envelope);
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    function draw(progress: number): void {
      if (!element.current) return;
      const { x, y, opacity } = getMessageAnimationFrame(
        phase,
        { from, rest, restBefore, to },
        progress,
      );
      element.current.style.transform = `translate(${toSceneLength(x)}, ${toSceneLength(y)}) translate(-50%, -50%)`;
      element.current.style.opacity = String(opacity);
    }
    draw(eventProgress.getState());
    return eventProgress.subscribe(draw);
  });
  return (
    <div ref={element} className="st-way">
      <div
        className="st-message"
        role="img"
        aria-label={phase === 'lost' ? `${name}, lost` : name}
        data-lost={phase === 'lost' || undefined}
        data-light={emphasis}
        data-sign={getMessageCategory(envelope.message)}
        style={{ width: toSceneLength(label.width) }}
      >
        <MessageContent message={envelope.message} />
      </div>
      {offer && (
        <ClickActionButton
          target={{ kind: 'message', id: envelope.id }}
          name={name}
          action={offer}
        />
      )}
    </div>
  );
}

function MessageContent({ message }: { readonly message: ClusterMessage }) {
  const { label, ballot, carries, omittedCount } = getPresentationMessageView(message);
  const call = formatPresentationCall(message);
  return (
    <>
      <span className="st-says">
        <svg viewBox="-8 -8 16 16" aria-hidden="true">
          <MessageIcon sign={getMessageCategory(message)} />
        </svg>
        <span>{call || label}</span>
        {carries.length === 1 && <CarriedValue {...carries[0]} />}
      </span>
      {carries.length > 1 && (
        <span className="st-carried">
          {carries.map((one) => (
            <CarriedValue key={one.of} {...one} named />
          ))}
          {omittedCount > 0 && <span>+{omittedCount}</span>}
        </span>
      )}
      <span className="st-ballot mono">
        {carries.length === 1 && carries[0]?.of.startsWith('slot') && `${carries[0].of} · `}
        {ballot}
      </span>
    </>
  );
}

function CarriedValue({ of, value, named }: { of?: string; value?: string; named?: boolean }) {
  if (value === undefined) return null;
  return (
    <span>
      {named && <small>{of?.replace('slot ', '')}</small>}
      <InlineValueBadge value={value} />
    </span>
  );
}
