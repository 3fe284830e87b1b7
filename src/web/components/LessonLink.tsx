import type { ReactNode } from 'react';
import { onPlainClick } from '../design-system/onPlainClick.ts';
import { useSessionPart } from '../hooks/useSession.ts';
import { type CoursePlace, getSlideAddress } from '../services/course/coursePlace.ts';
import { createHash } from '../services/url/urlOptions.ts';

interface LessonLinkProps {
  /** The id of the lesson's scenario, which the link opens on the *Present* screen. */
  readonly id: string;
  /** The slide at which to open the lesson. By default, the lesson opens at its beginning. */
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
