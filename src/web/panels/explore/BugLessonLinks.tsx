import { BookOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatQuotedBugTitles } from '#engine/narration/sentences/bugLabels';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import { phrase } from '#protocols/shared/phrase';
import { onPlainClick } from '../../design-system/onPlainClick';
import { usePageSession } from '../../hooks/useSession';
import { usePhraseFormatter } from '../../hooks/useVocabulary';
import { openBugLesson } from '../../services/scenarios/openBugLesson';
import { createHash } from '../../services/url/urlOptions';
import type { SearchQuery } from './exploreController';

/** A bug may need a client, a crash or more steps than a search had. Its lesson shows what it does. */
export function BugLessonLinks({
  protocol,
  broken,
}: Pick<SearchQuery, 'protocol' | 'broken'>): ReactNode {
  const session = usePageSession();
  const text = usePhraseFormatter();
  return broken.map((bug) => {
    const id = getBugLessonId(protocol, bug);
    if (!session.scenarios.catalogue.some((entry) => entry.id === id)) return null;
    return (
      <a
        key={bug}
        className="explore-lesson"
        href={createHash('sandbox', [`scenario=${id}`])}
        onClick={onPlainClick(() => void openBugLesson(session, id))}
      >
        <BookOpen size={14} aria-hidden="true" />
        {text(phrase`Play the lesson on ${formatQuotedBugTitles(protocol, [bug])}`)}
      </a>
    );
  });
}
