import type { CSSProperties, ReactElement } from 'react';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import type { Snapshot } from '#engine/scenario/run';
import { getAcceptorState } from '#engine/snapshot/singleValue';
import { isJsonEqual, type Json } from '#lib/json';
import { formatBallot } from '#protocols/shared/ballot';
import { type Address, formatAddress } from '#simulator/address';
import type { SharedRows } from '../../../diagrams/rowScale.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { useTransitionFrame } from '../../../hooks/useTransition.ts';
import { useProtocolTerms } from '../../../hooks/useVocabulary.ts';
import '../../../design-system/badges.css';
import './acceptorTable.css';

/**
 * The minimum distance between the timeline's lanes, in em, at which each table row has space for a
 * second line with the decision.
 */
const MIN_GAP_FOR_TWO_LINES = 3.3;
/**
 * The minimum y position of the timeline's first lane, in em, at which the table shows its title.
 * With less space, the title would touch the column headings.
 */
const MIN_TOP_FOR_TITLE = 4.4;

interface AcceptorTableProps {
  /**
   * The row positions shared with the timeline, if the table is beside it. Each server's row then
   * lines up with its lane in the timeline.
   */
  readonly rows?: SharedRows | undefined;
}

/**
 * A table of what each server has promised, accepted and decided. It replaces the log in *Be the
 * network*, the mode in which the user delivers every message by hand.
 */
export function AcceptorTable({ rows }: AcceptorTableProps): ReactElement {
  const terms = useProtocolTerms();
  // Use the animation's snapshot, so that a cell changes only when the message that changes it
  // arrives.
  const { snapshot } = useTransitionFrame();
  const record = useSessionPart('record');
  const before = useSession(({ eventIndex }) => record.snapshotAt(eventIndex - 1));
  const firstLane = rows?.scale.yOf(1) ?? 0;
  const style = rows && {
    fontSize: rows.fontSize,
    height: `${rows.scale.bottom}em`,
    '--first-row': `${firstLane}em`,
    '--row-gap': `${rows.scale.gap}em`,
  };
  const hasTitle = !rows || firstLane >= MIN_TOP_FOR_TITLE;
  return (
    <section
      className="acceptor-table"
      aria-label="Acceptors"
      data-form={chooseForm(rows)}
      style={style as CSSProperties | undefined}
    >
      {hasTitle && <b aria-hidden="true">Each acceptor now</b>}
      <table translate="no">
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">server</span>
            </th>
            <th scope="col">{terms.promised}</th>
            <th scope="col">{terms.accepted}</th>
            <th scope="col">
              <span className="acceptor-word">{terms.decided}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {snapshot.world.nodes.map(({ address }) => (
            <AcceptorRow
              key={address}
              server={address}
              now={snapshot}
              before={before ?? snapshot}
            />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function chooseForm(rows: SharedRows | undefined): 'wide' | 'two-lines' | 'one-line' {
  if (!rows) return 'wide';
  return rows.scale.gap >= MIN_GAP_FOR_TWO_LINES ? 'two-lines' : 'one-line';
}

interface AcceptorRowProps {
  readonly server: Address;
  readonly now: Snapshot;
  /** The snapshot before the latest event. Cells that have changed since then are outlined. */
  readonly before: Snapshot;
}

function AcceptorRow({ server, now, before }: AcceptorRowProps): ReactElement {
  const terms = useProtocolTerms();
  const scenario = useSession((state) => state.scenario);
  const state = getAcceptorState(now, server);
  const earlier = getAcceptorState(before, server);
  const { promised, vote, decided } = state;
  const hasChanged = (field: keyof typeof state): true | undefined =>
    !isJsonEqual(state[field] as Json, earlier[field] as Json) || undefined;
  const voted = vote && getValueBadge(scenario, vote.value);
  const known = decided === null ? null : getValueBadge(scenario, decided);
  const isDown = now.world.nodes[server - 1]?.status === 'crashed';
  return (
    <tr data-down={isDown || undefined}>
      <th scope="row">
        <span>{formatAddress(server)}</span>
      </th>
      <td data-field="promised" data-empty={!promised} data-changed={hasChanged('promised')}>
        {promised ? formatBallot(promised) : 'none'}
      </td>
      <td
        data-field="accepted"
        data-empty={!vote}
        data-changed={hasChanged('vote')}
        data-look={voted?.styleIndex}
      >
        {voted && <b>{voted.text}</b>} {vote ? formatBallot(vote.ballot) : 'none'}
      </td>
      <td data-field="decided" data-empty={!known} data-look={known?.styleIndex}>
        {known ? (
          <>
            ✓ <span className="acceptor-word">{terms.decided}</span> <b>{known.text}</b>
          </>
        ) : (
          <span className="acceptor-word">not yet</span>
        )}
      </td>
    </tr>
  );
}
