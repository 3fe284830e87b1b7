import { useStore } from 'zustand';
import { describeSearchPhase, formatCount } from './describeSearch';
import { useExplorer } from './useExplorer';

export function SearchProgressStats() {
  const explorer = useExplorer();
  const progress = useStore(explorer.store, (state) => state.progress);
  const from = useStore(explorer.store, (state) => state.question?.from ?? '');
  const { states = 0, transitions = 0, depth = 0, seconds = 0 } = progress ?? {};
  const figures = [
    ['States', formatCount(states)],
    ['Steps tried', formatCount(transitions)],
    ['Steps deep', formatCount(depth)],
    ['Seconds', seconds.toFixed(1)],
    ['Tried/s', formatCount(seconds > 0 ? transitions / seconds : 0)],
  ] as const;
  return (
    <div className="explore-figures">
      <p className="explore-phase">{describeSearchPhase(progress, from)}</p>
      <dl>
        {figures.map(([name, figure]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{figure}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
