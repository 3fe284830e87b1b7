import type { ReactNode } from 'react';
import { onPlainClick } from '../design-system/onPlainClick.ts';
import { useSessionPart } from '../hooks/useSession.ts';
import { type CoursePlace, getSlideAddress } from '../services/course/coursePlace.ts';
import { createHash } from '../services/url/urlOptions.ts';

interface LessonLinkProps {
  /** The scenario to present. */
  readonly id: string;
  /** Where to resume it, if not at its beginning. */
  readonly place?: CoursePlace | null;
  readonly className?: string;
  readonly title?: string;
  readonly children: ReactNode;
}

export function LessonLink({ id, place, ...anchorProps }: LessonLinkProps): ReactNode {
  const { openInView, openLesson } = useSessionPart('scenarios');
  const address = place ? getSlideAddress(place) : { scenario: id };
  const options = Object.entries(address).map(([name, value]) => `${name}=${value}`);
  return (
    <a
      {...anchorProps}
      href={createHash('stage', options)}
      onClick={onPlainClick(() => void (place ? openLesson(place) : openInView(id, 'stage')))}
    />
  );
}
