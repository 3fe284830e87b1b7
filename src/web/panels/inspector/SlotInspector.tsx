import { bisector, range } from 'd3-array';
import type { ReactElement } from 'react';
import {
  type ChosenValue,
  getServersThatDecided,
  getSlotFacts,
  type SlotFacts,
} from '#engine/session/views/inspector';
import { getInspector } from '#protocols/registry/inspectors';
import { getFirstRetainedSlot, getServerDataAt } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { formatCourseVote } from '#protocols/shared/courseNotation';
import { capitalize, type ProtocolLabels } from '#protocols/shared/protocolLabels';
import { formatServers } from '#protocols/shared/ruleText';
import { formatShortEntry } from '#protocols/shared/valueLabels';
import { formatAddress } from '#simulator/address';
import { formatMs } from '../../design-system/formatMs';
import { usePageSession, useSession } from '../../hooks/useSession';
import { useProtocolTerms, useProtocolTraits } from '../../hooks/useVocabulary';
import { SelectionLink } from './links/SelectionLink';
import { SlotVotesView } from './SlotVotesView';

/** One instance or slot as seen by a global observer. */
export function SlotInspector({ seq }: { seq: number }) {
  const snapshot = useSession((state) => state.snapshot);
  const observer = useSession((state) => state.preferences.observer);
  const facts = getSlotFacts(snapshot.facts, seq);
  const { chosen } = facts;
  const terms = useProtocolTerms();
  const { hasLeader } = useProtocolTraits();
  const value = getInspector(snapshot.protocol).formatValue;
  const servers = snapshot.world.nodes.map(({ address }) => address);
  const learned = getServersThatDecided(snapshot, seq);
  const mistaken = observer ? findWrongDecisions(facts) : [];
  const known = learned.filter((server) => !mistaken.some((one) => one.server === server));
  const forgetful = servers.filter((server) => {
    const data = getServerDataAt(snapshot.world, server);
    return data && seq < getFirstRetainedSlot(data);
  });
  return (
    <>
      <h3 className="subject">
        {terms.Position} {seq}: why this value?
        {observer && chosen[0] && <ChoiceLink seq={seq} choice={chosen[0]} />}
      </h3>
      <SlotVotesView key={seq} slot={seq} />
      <h4>As only an observer sees it</h4>
      {forgetful.length > 0 && (
        <p className="muted">
          {capitalize(terms.forgotten)} at {formatServers(forgetful)}. The votes are from the run’s
          history.
        </p>
      )}
      {observer ? (
        <ChosenFact chosen={chosen} value={value} terms={terms} />
      ) : (
        <p className="muted">What is {terms.chosen} is hidden (View).</p>
      )}
      <h4>{hasLeader ? 'Proposed by leaders' : 'Proposed values'}</h4>
      <p className="muted mono">{formatProposals(facts) || '–'}</p>
      <h4>
        {capitalize(terms.decided)} at {known.length} of {servers.length}
      </h4>
      <ul className="quorum">
        {servers.map((server) => {
          const mistake = mistaken.find((one) => one.server === server);
          return (
            <li key={server} data-refused={mistake !== undefined || undefined}>
              <SelectionLink target={{ kind: 'cell', server, seq }}>
                {formatAddress(server)}
              </SelectionLink>{' '}
              {mistake &&
                `⚠ ${terms.decided} ${value(mistake.value)}, which is not ${terms.chosen}`}
              {!mistake && (known.includes(server) ? `✓ ${terms.decided}` : `not ${terms.decided}`)}
            </li>
          );
        })}
      </ul>
    </>
  );
}

interface ChoiceLinkProps {
  readonly seq: number;
  readonly choice: ChosenValue;
}

/** Says when a slot's value was first chosen, and goes to that event. */
function ChoiceLink({ seq, choice }: ChoiceLinkProps): ReactElement {
  const { record, playback, store } = usePageSession();
  const terms = useProtocolTerms();

  function countChoices(eventIndex: number): number {
    const snapshot = record.snapshotAt(eventIndex);
    return snapshot ? getSlotFacts(snapshot.facts, seq).chosen.length : 0;
  }

  function seekChoice(): void {
    const events = range(store.getState().eventIndex + 1);
    playback.seek(bisector(countChoices).left(events, 1));
  }

  return (
    <button type="button" className="link status" title="Go to that event" onClick={seekChoice}>
      {`${terms.chosen} at ${formatMs(choice.at)}`}
    </button>
  );
}

/** The values passed to Start, or the leaders' proposals with their ballots. */
function formatProposals({ proposed, asked }: SlotFacts): string {
  if (asked.length === 0) return proposed.map(formatShortEntry).join(', ');
  const earlier = asked.length - MAX_PROPOSALS_SHOWN;
  const latest = asked.slice(-MAX_PROPOSALS_SHOWN).map(formatCourseVote).join(', ');
  return earlier > 0 ? `… ${earlier} more, ${latest}` : latest;
}

/** Duelling leaders propose again and again. */
const MAX_PROPOSALS_SHOWN = 8;

/** Decisions for a value that no majority accepted. Only a bug causes these. */
function findWrongDecisions({ learned, chosen }: SlotFacts): SlotFacts['learned'] {
  return learned.filter((fact) => !chosen.some(({ value }) => value === fact.value));
}

function ChosenFact({
  chosen,
  value: formatValue,
  terms,
}: {
  chosen: readonly ChosenValue[];
  value: (value: string) => string;
  terms: ProtocolLabels;
}) {
  if (chosen.length === 0) return <p className="muted">Nothing is {terms.chosen} yet.</p>;
  const different = chosen.filter(
    ({ value }, i) => chosen.findIndex((other) => other.value === value) === i,
  );
  return different.map(({ ballot, value, at, acceptors }) => (
    <p key={value} className="chosen">
      ★ <b className="mono">{formatValue(value)}</b> {terms.chosen} at {formatMs(at)}:{' '}
      {acceptors
        .toSorted((a, b) => a - b)
        .map(formatAddress)
        .join(', ')}{' '}
      {terms.accepted} it at <span className="mono">{formatBallot(ballot)}</span>.
    </p>
  ));
}
