import { useStore } from 'zustand';
import { proofWords } from '../../store/page/exploreWords';
import { saying } from '../../store/reading/words';
import { titlesOf } from '../../store/reading/wrongRules';
import { useSession } from '../common/useSession';
import { useText } from '../common/useWords';
import { Outcome } from './Outcome';
import { SearchButton } from './SearchButton';
import { useExploring } from './useExploring';

const NONE: readonly string[] = [];

/** All that can happen in a small cluster of the same protocol, with the same wrong rules. */
export function Prove() {
  const exploring = useExploring();
  const size = useStore(exploring.store, (state) => state.size);
  const status = useStore(exploring.store, (state) => state.status);
  const isMine = useStore(
    exploring.store,
    (state) => state.status === 'searching' && state.question?.kind === 'prove',
  );
  const broken = useSession(({ moment }) => moment.world.broken) ?? NONE;
  const protocol = useSession(({ moment }) => moment.protocol);
  const text = useText();
  const titles = titlesOf(protocol, broken)
    .map((title) => text(saying(title)))
    .join(', ');
  const words = proofWords(size);
  const choices = [
    { key: 'acceptors', label: 'Acceptors', options: [3, 5] },
    { key: 'proposers', label: 'Proposers', options: [1, 2, 3] },
    { key: 'rounds', label: 'Ballots each', options: [1, 2, 3] },
  ] as const;
  return (
    <section className="explore-prove" aria-labelledby="explore-prove">
      <h3 id="explore-prove">Prove it</h3>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          exploring.prove();
        }}
      >
        <p>
          A small cluster without crashes or duplicated messages, searched to any depth: either
          every state is safe, or here is the shortest run that is not.
        </p>
        <div className="explore-row">
          {choices.map(({ key, label, options }) => (
            <label key={key}>
              {label}
              <select
                className="select"
                value={size[key]}
                onChange={(event) => exploring.chooseSize({ [key]: Number(event.target.value) })}
              >
                {options.map((option) => (
                  <option key={option}>{option}</option>
                ))}
              </select>
            </label>
          ))}
        </div>
        <p className="explore-help">{words.what}</p>
        {broken.length > 0 && (
          <p className="explore-wrong">With what is wrong on purpose: {titles}.</p>
        )}
        <p className="explore-warning">{words.warning}</p>
        <SearchButton verb="Prove it" searching={isMine} disabled={status === 'searching'} />
      </form>
      <Outcome kind="prove" />
    </section>
  );
}
