import { memo, useMemo } from 'react';
import { useActions, useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatShortEntry } from '../../paxos/valueLabels';
import { type ChosenEvent, getChosenEvents } from '../../session/selectors/chosenEvents';
import { thinChosenStars } from './thinning';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

const STAR_WIDTH = 12;
const CHAR_WIDTH = 7.4;

/** A lane above the servers, with a star wherever a value became chosen. No server can see this. */
export const ChosenLane = memo(function ChosenLane({ lanes, frame }: TimelineLayerProps) {
  const facts = useSession((state) => state.snapshot.facts);
  const visible = useMemo(
    () => thinChosenStars(getChosenEvents(facts, frame.from, frame.to), frame.scale),
    [facts, frame],
  );
  const y = lanes.chosenLaneY;
  if (y === null) return null;
  const xs = visible.map(({ at }) => timeToX(frame.scale, at));
  return (
    <g className="tl-choices" transform={`translate(0 ${y})`}>
      <line
        className="tl-choices-line"
        x1={timeToX(frame.scale, Math.max(0, frame.from))}
        x2={timeToX(frame.scale, frame.to)}
      />
      {visible.map((choice, i) => {
        const x = xs[i] ?? 0;
        const room = (xs[i + 1] ?? Number.POSITIVE_INFINITY) - x;
        return (
          <ChosenStar
            key={`${choice.seq}/${choice.value}`}
            choice={choice}
            x={x}
            text={getFittingLabel(choice, room / lanes.textScale)}
          />
        );
      })}
    </g>
  );
});

function getFittingLabel({ seq, value }: ChosenEvent, room: number): string {
  const texts = [`${seq}: ${formatShortEntry(value)}`, String(seq)];
  return texts.find((text) => room >= STAR_WIDTH + text.length * CHAR_WIDTH + 6) ?? '';
}

function ChosenStar({ choice, x, text }: { choice: ChosenEvent; x: number; text: string }) {
  const select = useActions('select');
  const { position, chosen } = useProtocolTerms();
  const { seq, value, broken } = choice;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users select slots in the log
    <g
      className="tl-choice"
      data-broken={broken || undefined}
      transform={`translate(${x})`}
      onClick={() => select({ kind: 'instance', seq })}
    >
      <g className="tl-upright">
        <title>{`${formatShortEntry(value)} became ${chosen} in ${position} ${seq}`}</title>
        <path d="M0 -7l1.9 4.6l5 .4l-3.8 3.2l1.2 4.8l-4.3 -2.6l-4.3 2.6l1.2 -4.8l-3.8 -3.2l5 -.4z" />
        <text x={STAR_WIDTH - 2} dy="0.35em">
          {text}
        </text>
      </g>
    </g>
  );
}
