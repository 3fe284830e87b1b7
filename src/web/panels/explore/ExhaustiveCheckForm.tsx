import { useStore } from 'zustand';
import { getBugTitles } from '#engine/narration/sentences/bugLabels';
import { toPhrase } from '#protocols/shared/phrase';
import { useSession } from '../../hooks/useSession';
import { usePhraseFormatter } from '../../hooks/useVocabulary';
import { describeProofSize } from './describeSearch';
import { SearchButton } from './SearchButton';
import { SearchOutcome } from './SearchOutcome';
import { useExplorer } from './useExplorer';

const NONE: readonly string[] = [];

/** Exhaustively checks a small cluster that has the same protocol and enabled bugs. */
export function ExhaustiveCheckForm() {
  const explorer = useExplorer();
  const size = useStore(explorer.store, (state) => state.size);
  const status = useStore(explorer.store, (state) => state.status);
  const isRunning = useStore(
    explorer.store,
    (state) => state.status === 'searching' && state.question?.kind === 'prove',
  );
  const broken = useSession(({ snapshot }) => snapshot.world.broken) ?? NONE;
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const text = usePhraseFormatter();
  const titles = getBugTitles(protocol, broken)
    .map((title) => text(toPhrase(title)))
    .join(', ');
  const description = describeProofSize(size);
  const choices = [
    { key: 'acceptors', label: 'Acceptors', options: [3, 5] },
    { key: 'proposers', label: 'Proposers', options: [1, 2, 3] },
    { key: 'rounds', label: 'Ballots per server', options: [1, 2, 3] },
  ] as const;
  return (
    <section className="explore-search explore-prove" aria-labelledby="explore-prove">
      <h3 id="explore-prove">Prove it</h3>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          explorer.prove();
        }}
      >
        <p>
          A small cluster without crashes or duplicated messages, searched to any depth: either
          every state is safe, or you get the shortest counterexample.
        </p>
        <div className="explore-row">
          {choices.map(({ key, label, options }) => (
            <label key={key}>
              {label}
              <select
                className="select"
                value={size[key]}
                onChange={(event) => explorer.chooseSize({ [key]: Number(event.target.value) })}
              >
                {options.map((option) => (
                  <option key={option}>{option}</option>
                ))}
              </select>
            </label>
          ))}
        </div>
        <p className="explore-help">{description.what}</p>
        {broken.length > 0 && (
          <p className="explore-violation">With these bugs enabled: {titles}.</p>
        )}
        <p className="explore-warning">{description.warning}</p>
        <SearchButton label="Prove it" searching={isRunning} disabled={status === 'searching'} />
      </form>
      <SearchOutcome kind="prove" />
    </section>
  );
}
