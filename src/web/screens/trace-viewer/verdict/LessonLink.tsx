import type { ReactNode } from 'react';

interface Props {
  readonly id: string;
  readonly title?: string;
  readonly children: string;
}

/** A link to a lesson. It opens in a new tab, so that the imported log stays open. */
export function LessonLink({ id, title, children }: Props): ReactNode {
  const href = `#scenario=${id}&view=stage`;
  return (
    <a className="trace-link" href={href} title={title} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}
