import type { ReactNode } from 'react';
import { useSession } from '../../page/hooks/useSession';
import {
  usePhraseFormatter,
  useProtocolTerms,
  useProtocolTraits,
} from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import { getLegendEntries } from '../../session/selectors/legendEntries';
import { MessageIcon } from '../../ui/MessageIcon';
import { LaneMarkIcon } from './LaneMarkIcon';

/** Limited to two lines. The most obvious items come last, so they are cut first. */
export function TimelineLegend() {
  const { legends, observer, heartbeats } = useSession((state) => state.preferences);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const { hasLeader } = useProtocolTraits();
  const preVotes = useSession(({ scenario }) => scenario.cluster.preemption === 'pre-vote');
  const acks = useSession(({ scenario }) => scenario.cluster.announce === 'until-answered');
  const { chosen, decided } = useProtocolTerms();
  const text = usePhraseFormatter();
  if (!legends) return null;
  const beside = { clerks: false, heartbeats: heartbeats === 'full', preVotes, acks };
  const signs = getLegendEntries(protocol, beside).map(({ sign, label }) => {
    return { sign, word: text(toPhrase(label)) };
  });
  // A message type may have the same name as the "decided" state.
  const isMessage = signs.some(({ word }) => word === decided);
  return (
    <ul className="tl-legend" aria-label="Legend">
      {signs.map(({ sign, word }) => (
        <LegendItem key={sign} name={word} isMessage>
          <MessageIcon sign={sign} size={10} />
        </LegendItem>
      ))}
      {observer && (
        <LegendItem name={chosen}>
          <path
            className="tl-legend-chosen"
            d="M0 -7l1.9 4.6l5 .4l-3.8 3.2l1.2 4.8l-4.3 -2.6l-4.3 2.6l1.2 -4.8l-3.8 -3.2l5 -.4z"
          />
        </LegendItem>
      )}
      <LegendItem name={isMessage ? `${decided} here` : decided}>
        <g className="tl-sign-decide">
          <path d="M0 -7.5L7.5 0L0 7.5L-7.5 0Z" />
          <path className="tl-sign-tick" d="M-3.2 0l2.3 2.4l4.2 -4.6" />
        </g>
      </LegendItem>
      {hasLeader && <LeadershipItems />}
      {hasLeader && heartbeats === 'faded' && (
        <LegendItem name="heartbeats">
          <path className="tl-legend-faint" d="M-8 5L0 -5L8 5" />
        </LegendItem>
      )}
      <LegendItem name="lost">
        <path className="tl-legend-cross" d="M-4 -4l8 8M-4 4l8 -8" />
      </LegendItem>
      <LegendItem name="held">
        <path className="tl-legend-held" d="M-8 0h16" />
      </LegendItem>
    </ul>
  );
}

function LeadershipItems() {
  return (
    <>
      <LegendItem name="leads">
        <rect className="tl-reign tl-reign-leading" x={-8} y={3} width={16} height={5} />
        <g transform="translate(0 9) scale(0.8)">
          <LaneMarkIcon kind="lead" />
        </g>
      </LegendItem>
      <LegendItem name="runs phase 1">
        <rect className="tl-reign tl-reign-electing" x={-8} y={5} width={16} height={3} />
        <g transform="translate(-4 9)">
          <LaneMarkIcon kind="elect" />
        </g>
      </LegendItem>
      <LegendItem name="steps down">
        <g transform="translate(0 11) scale(0.9)">
          <LaneMarkIcon kind="stepDown" />
        </g>
      </LegendItem>
    </>
  );
}

interface LegendItemProps {
  readonly name: string;
  readonly isMessage?: boolean;
  readonly children: ReactNode;
}

function LegendItem({ name, isMessage, children }: LegendItemProps) {
  return (
    <li data-message={isMessage}>
      <svg viewBox="-9 -9 18 18" aria-hidden="true">
        {children}
      </svg>
      {name}
    </li>
  );
}
