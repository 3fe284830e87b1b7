import { type ComponentProps, type ReactElement, useId } from 'react';
import { Menu } from '../../../../ui/Menu';
import { BugMenuItems } from './BugMenuItems';
import { useExperiments } from './useExperiments';
import './experiments.css';

/** The experiments as cards between a new run's lanes. */
export function ExperimentCards(): ReactElement {
  const experiments = useExperiments();
  return (
    <div className="experiment-cards">
      <div>
        {experiments.map(({ title, summary, play }) => (
          <Card key={title} name={title} summary={summary} onClick={play} />
        ))}
        <Menu
          trigger={<Card name="See a bug" summary="Break one rule, and watch what goes wrong." />}
        >
          <BugMenuItems />
        </Menu>
      </div>
    </div>
  );
}

interface CardProps extends ComponentProps<'button'> {
  readonly name: string;
  readonly summary: string;
}

function Card({ name, summary, ...button }: CardProps): ReactElement {
  const summaryId = useId();
  return (
    <button
      type="button"
      className="experiment-card"
      aria-label={name}
      aria-describedby={summaryId}
      {...button}
    >
      <b>{name}</b>
      <span id={summaryId}>{summary}</span>
    </button>
  );
}
