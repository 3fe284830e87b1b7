import type { ReactElement } from 'react';
import { getInspector } from '../../cluster/inspectors';
import {
  getMessagePurpose,
  type MessageKind,
  type MessagePurpose,
  type RunCounters,
} from '../../narration/facts/counters';
import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import { formatThousands } from '../../paxos/ruleText';
import type { MessageCategory } from '../../paxos/viewModels';
import { InlineMessageIcon } from '../../ui/InlineMessageIcon';

const PURPOSES: readonly { readonly purpose: MessagePurpose; readonly title: string }[] = [
  { purpose: 'agreement', title: 'Consensus' },
  { purpose: 'heartbeat', title: 'Failure detection' },
  { purpose: 'client', title: 'Clients' },
];

/** A table of message counts for each purpose. */
export function MessageCounts({ counters }: { readonly counters: RunCounters }): ReactElement {
  return (
    <>
      {PURPOSES.map(({ purpose, title }) => (
        <Group key={purpose} title={title} counts={countsOf(counters, purpose)} />
      ))}
      <p className="message-counts-note">
        Lost messages count; copies made on the way, and what a server says to itself, do not.
      </p>
    </>
  );
}

type Count = readonly [kind: MessageKind, count: number];

const countsOf = ({ byKind }: RunCounters, purpose: MessagePurpose): readonly Count[] =>
  [...byKind].filter(([kind]) => getMessagePurpose(kind) === purpose);

function Group({ title, counts }: { title: string; counts: readonly Count[] }) {
  const text = usePhraseFormatter();
  const { iconByMessageKind } = useSession(({ snapshot }) => getInspector(snapshot.protocol));
  // Positive and negative replies are counted together, under the positive icon.
  const iconOf = (kind: MessageKind) => iconByMessageKind?.[kind] ?? (kind as MessageCategory);
  if (counts.length === 0) return null;
  return (
    <table className="message-counts-group">
      <caption className="menu-title">{title}</caption>
      <tbody>
        {counts.map(([kind, count]) => (
          <tr key={kind}>
            <th scope="row">
              <InlineMessageIcon sign={iconOf(kind)} /> {text(toPhrase(kind))}
            </th>
            <td>{formatThousands(count)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
