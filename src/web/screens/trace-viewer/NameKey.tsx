import { type ReactNode, useState } from 'react';
import { formatImportedBallot, type ImportedStep } from '#coursework/lab-checker/trace';
import { compareBallots } from '#protocols/shared/ballot';
import { Panel } from '../../components/Panel.tsx';
import { ValueChip } from '../../design-system/ValueChip.tsx';
import type { ShortNames } from './model/shortNames.ts';
import { markDifferences } from './model/textDifferences.ts';

const MAX_ENTRIES = 12;

interface Props {
  readonly names: ShortNames;
  /** The log steps whose values and ballots the legend lists, with the most important first. */
  readonly steps: readonly ImportedStep[];
  /**
   * The slot that the diagram shows, which selects the reported vote to list from each promise. If
   * it is null, each promise's last vote is listed.
   */
  readonly slot: number | null;
}

/**
 * A legend that maps the short names of values and ballots to their original text in the log. It
 * highlights where similar values differ.
 */
export function NameKey({ names, steps, slot }: Props): ReactNode {
  const [isFull, setIsFull] = useState(false);
  const listVotes = (step: ImportedStep) =>
    step.votes?.filter((it) => it.position === (slot ?? it.position)).slice(-1) ?? [];
  const all = steps.flatMap((step) => [step, ...listVotes(step)]);
  const allValues = [
    ...all.flatMap(({ value }) => value ?? []),
    ...steps.flatMap(({ valueWithoutBallot }) => valueWithoutBallot ?? []),
  ];
  const values = [...new Set(allValues)]
    .slice(0, MAX_ENTRIES)
    .map((text) => ({ text, name: names.value(text) }))
    .filter(({ text, name }) => name.text !== text)
    .sort(
      (a, b) => a.name.text.length - b.name.text.length || a.name.text.localeCompare(b.name.text),
    );
  const allBallots = [...all.map((it) => it.ballot), ...steps.map((it) => it.promised)];
  const ballots = [
    ...new Map(allBallots.filter((it) => it !== null).map((it) => [formatImportedBallot(it), it])),
  ]
    .slice(0, MAX_ENTRIES)
    .filter(([text, ballot]) => names.ballot(ballot) !== text)
    .sort(([, a], [, b]) => compareBallots(a, b));
  if (values.length + ballots.length === 0) return null;

  const mark = (text: string, isWhole: boolean) =>
    markDifferences(
      text,
      values.map((it) => it.text).filter((other) => other !== text),
      isWhole,
    );
  const isCut = values.some(
    ({ text }) =>
      mark(text, false)
        .map((it) => it.text)
        .join('') !== text,
  );
  return (
    <Panel
      name="Key"
      title={
        ballots.length === 0 ? 'Values' : values.length === 0 ? 'Ballots' : 'Values and ballots'
      }
      fixed
      tools={
        isCut && (
          <button
            type="button"
            className="button button-link panel-menu"
            onClick={() => setIsFull(!isFull)}
          >
            {isFull ? 'Shorten' : 'Show in full'}
          </button>
        )
      }
    >
      <dl className="trace-key" translate="no" tabIndex={0}>
        {values.map(({ text, name }) => (
          <div key={text}>
            <dt>
              <ValueChip {...name} />
            </dt>
            <dd className="mono">
              {text === '' && '""'}
              {mark(text, isFull).map((part, i) => {
                const Tag = part.isDifferent ? 'mark' : 'span';
                // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
                return <Tag key={i}>{part.text}</Tag>;
              })}
            </dd>
          </div>
        ))}
        {ballots.map(([text, ballot]) => (
          <div key={text} className="trace-key-ballot">
            <dt>{names.ballot(ballot)}</dt>
            <dd className="mono">{text}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
