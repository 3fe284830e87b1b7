import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import { COMPARED_VARIANTS, type ComparedVariant, type ComparisonResult } from './compareProtocols';

const MAX_SLOTS = 10;

/** The log that each protocol variant produced. */
export function VariantLogs({
  results,
}: {
  readonly results: ReadonlyMap<ComparedVariant, ComparisonResult>;
}) {
  return (
    <section className="compare-logs" aria-label="Logs">
      <h3>What each log looks like</h3>
      <dl>
        {COMPARED_VARIANTS.map((contender) => (
          <div key={contender.name}>
            <dt>{contender.name}</dt>
            <dd>
              {results.has(contender) ? (
                <Log {...(results.get(contender) as ComparisonResult)} />
              ) : (
                '…'
              )}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

function Log({ log }: Pick<ComparisonResult, 'log'>) {
  if (log.length === 0) return 'empty';
  const more = log.length - MAX_SLOTS;
  return (
    <>
      {log.slice(0, MAX_SLOTS).map((value, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the index is the log slot
        <span key={i} className="compare-place">
          {value === null ? (
            <span title="nothing chosen">·</span>
          ) : (
            <InlineValueBadge value={value} />
          )}
        </span>
      ))}
      {more > 0 && `and ${more} more`}
    </>
  );
}
