import { type CSSProperties, useContext, useMemo } from 'react';
import type { Moment } from '../../scenarios/run';
import { readTopic, topicsOf } from '../../store/reading/besideLog';
import { type Cell, cellAt, cellName, highestInstance } from '../../store/reading/cells';
import { changesIn } from '../../store/reading/configurations';
import { factsOf } from '../../store/reading/inspect';
import { windowOf } from '../../store/reading/logMarkers';
import type { Spotlight } from '../../store/reading/pointed';
import { formatBallot, nameOf } from '../../store/reading/words';
import { beatsOf, positionsTold } from '../../store/session/beats';
import { useSession } from '../common/useSession';
import { useWords } from '../common/useWords';
import { ValueFace } from '../common/ValueFace';
import { OfferButton } from './OfferButton';
import { OfferingContext } from './offering';

const FEWEST = 3;

interface LogProps {
  readonly seq: number;
  readonly spotlight: Spotlight | null;
  /** Fewer of its places fit on a phone. */
  readonly most?: number;
}

/** The log as a lecture hall can read it: a few places, what is chosen there, and what each server knows of it. */
export function StageLog({ seq, spotlight, most = 4 }: LogProps) {
  const moment = useSession((state) => state.moment);
  const words = useWords();
  const { atCell } = useContext(OfferingContext);
  const scenario = useSession((state) => state.scenario);
  // As many as the story speaks of, from its first beat to its last: the fewer, the larger.
  const last = useMemo(() => Math.max(0, ...positionsTold(beatsOf(scenario))), [scenario]);
  const columns = Math.min(most, Math.max(FEWEST, last - words.first + 1));
  const places = placesAround(moment, words.first, seq, columns);
  const topics = useMemo(() => topicsOf(scenario), [scenario]);
  const changes = changesIn(moment);
  const isChanged = (place: number) => changes.some(({ position }) => position === place);
  return (
    <section
      className="st-log"
      aria-label="Log"
      data-region="Log"
      style={
        {
          '--places': columns,
          '--servers': moment.world.nodes.length,
          '--topics': topics.length,
        } as CSSProperties
      }
    >
      <table>
        <thead>
          <tr>
            <td />
            {places.map((place) => {
              const change = changes.find(({ position }) => position === place);
              return (
                <th
                  key={place}
                  scope="col"
                  data-spoken={place === seq}
                  data-changed={change !== undefined}
                  title={change?.words}
                >
                  {words.position} {place}
                  {change && <b className="st-changed">{change.brief}</b>}
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          <tr className="st-observer">
            <th scope="row" title={`${words.chosen}: only you can see this`}>
              ★
            </th>
            {places.map((place) => (
              <td key={place} data-spoken={place === seq} data-changed={isChanged(place)}>
                <Chosen moment={moment} place={place} />
              </td>
            ))}
          </tr>
          {moment.world.nodes.map(({ address }) => (
            <tr
              key={address}
              data-light={spotlight && !spotlight.servers.has(address) ? 'pale' : ''}
            >
              <th scope="row">{nameOf(address)}</th>
              {places.map((place) => {
                const cell = cellAt(moment, address, place);
                const offer = atCell?.(address, place);
                return (
                  <td
                    key={place}
                    data-spoken={place === seq}
                    data-changed={isChanged(place)}
                    data-window={partOf(windowOf(moment, address), place)}
                  >
                    <div
                      className="st-cell"
                      role="img"
                      aria-label={cellName(cell, words)}
                      data-state={cell.state}
                      data-hole={cell.hole}
                    >
                      <Holds cell={cell} forgotten={words.forgotten} />
                    </div>
                    {offer && (
                      <OfferButton
                        thing={{ kind: 'cell', server: address, seq: place }}
                        name={`${nameOf(address)}, ${words.position} ${place}`}
                        offer={offer}
                      />
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {topics.map((topic) => (
        <dl key={topic}>
          <dt>{topic}</dt>
          {readTopic(moment, topic).map(([address, text]) => (
            <dd key={address}>
              {nameOf(address)}: <b>{text}</b>
            </dd>
          ))}
        </dl>
      ))}
    </section>
  );
}

/** Which part of the bracket over its window stands over a place. */
function partOf(window: readonly [number, number] | null, place: number): string | undefined {
  if (!window || place < window[0] || place > window[1]) return undefined;
  return `in${place === window[0] ? ' first' : ''}${place === window[1] ? ' last' : ''}`;
}

interface HoldsProps {
  readonly cell: Cell;
  readonly forgotten: string;
}

function Holds({ cell: { state, value, ballot, hole }, forgotten }: HoldsProps) {
  if (state === 'forgotten') return <span>{forgotten}</span>;
  if (value === null)
    return hole ? <b>hole</b> : <span>{ballot ? formatBallot(ballot) : '·'}</span>;
  return (
    <>
      <ValueFace value={value} />
      {state === 'decided' ? <b>✓</b> : <span className="mono">{formatBallot(ballot)}</span>}
    </>
  );
}

function Chosen({ moment, place }: { readonly moment: Moment; readonly place: number }) {
  const values = new Set(factsOf(moment.facts, place).chosen.map(({ value }) => value));
  if (values.size === 0) return <span className="st-none">nothing yet</span>;
  return [...values].map((value) => <ValueFace key={value} value={value} />);
}

/** So many places in a row, among them the one that is spoken of and, if it can be, the newest. */
function placesAround(moment: Moment, first: number, seq: number, most: number): number[] {
  const last = Math.max(highestInstance(moment), seq, first + most - 1);
  const start = Math.max(first, Math.min(seq, last - most + 1));
  return Array.from({ length: most }, (_, i) => start + i);
}
