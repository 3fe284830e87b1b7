import type { ReactNode } from 'react';
import { onPlainClick } from '../../ui/onPlainClick';
import { useSessionPart } from '../hooks/useSession';
import { createHash } from '../url/urlOptions';

interface LessonLinkProps {
  /** The scenario to present. */
  readonly id: string;
  readonly className?: string;
  readonly children: ReactNode;
}

export function LessonLink({ id, className, children }: LessonLinkProps): ReactNode {
  const { openInView } = useSessionPart('scenarios');
  return (
    <a
      className={className}
      href={createHash('stage', [`scenario=${id}`])}
      onClick={onPlainClick(() => void openInView(id, 'stage'))}
    >
      {children}
    </a>
  );
}
