import { useMemo } from 'react';
import type { ServerSlot } from '#engine/session/views/inspector';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import type { DetailBlock, Fact, TableBlock, TextBlock } from '#protocols/shared/detailBlocks';
import { type Address, formatAddress } from '#simulator/address';
import { RunText } from '../../components/RunCaption.tsx';
import { useSession } from '../../hooks/useSession.ts';
import { usePhraseFormatter, useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { SlotLists } from './SlotLists.tsx';

/** Draws what a protocol's inspector reports about a server. */
export function DetailBlocks({
  blocks,
  subject,
}: {
  blocks: readonly DetailBlock[];
  subject: ServerSlot;
}) {
  // biome-ignore lint/suspicious/noArrayIndexKey: blocks have no identity and no state
  return blocks.map((block, i) => <Block key={i} block={block} subject={subject} />);
}

function Block({ block, subject }: { block: DetailBlock; subject: ServerSlot }) {
  switch (block.kind) {
    case 'facts':
      return <Facts facts={block.facts} />;

    case 'table':
      return <ServerTable {...block} />;

    case 'slotLists':
      return <SlotLists block={block} subject={subject} />;
    case 'keyValue':
      return <KeyValueFacts server={subject.server} />;
    default:
      return <Paragraph {...block} />;
  }
}

const PARAGRAPH_CLASSES = { text: 'said', footnote: 'retry', bug: 'wrong' } as const;

function Paragraph({ kind, text, value }: TextBlock) {
  const format = usePhraseFormatter();
  return (
    <p className={PARAGRAPH_CLASSES[kind]}>
      <RunText text={format(text)} />
      {value !== undefined && (
        <>
          :{' '}
          <b className="mono" translate="no">
            {value}
          </b>
        </>
      )}
    </p>
  );
}

function Facts({ facts }: { facts: readonly Fact[] }) {
  return (
    <dl className="facts">
      {facts.map(([name, value], i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: names can repeat, and rows have no state
        <div key={i}>
          <dt>{name}</dt>
          <dd>
            <RunText text={String(value)} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function ServerTable({ columns, rows }: TableBlock) {
  return (
    <table className={columns.length > 3 ? 'answers answers-of-leader' : 'answers'}>
      <thead>
        <tr>
          {columns.map(({ label, count, tooltip }) => (
            <th key={label} scope="col" title={tooltip}>
              {count === undefined ? label : `${label} `}
              {count !== undefined && <b>{count}</b>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells, row) => (
          <tr key={formatAddress(row + 1)}>
            <th scope="row">{formatAddress(row + 1)}</th>
            {cells.map(({ text, tooltip, state }, i) => (
              <td key={columns[i + 1]?.label} data-answer={state} title={tooltip}>
                {text}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function KeyValueFacts({ server }: { server: Address }) {
  const snapshot = useSession((state) => state.snapshot);
  const replica = useMemo(
    () => getReplicaViews(snapshot).find((view) => view.server === server),
    [snapshot, server],
  );
  const terms = useProtocolTerms();
  if (!replica) return null;
  const { applied, waitsFor, pending, entries } = replica;
  const awaited = waitsFor && `${waitsFor.hole ? 'the hole at' : terms.position} ${waitsFor.seq}`;
  return (
    <>
      <Facts
        facts={[
          [`${terms.applied} up to`, applied < terms.first ? 'nothing' : applied],
          ['waits for', awaited ?? 'nothing'],
          ['pending', pending.join(', ') || 'no request'],
          ['keys', entries.length],
        ]}
      />
      <p className="inspector-store mono" translate="no">
        {entries.map(([key, value]) => `${key}: ${value}`).join('\n')}
      </p>
    </>
  );
}
