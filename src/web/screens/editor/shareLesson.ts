import { copyText } from '../../design-system/copyText.ts';
import { addLeftOut, describeLeftOut } from '../../services/drafts/leftOut.ts';
import { recordDraftAsLesson } from '../../services/drafts/recordDraft.ts';
import type { PageSession } from '../../services/pageSession.ts';
import { downloadScenario } from '../../services/saving/saveRecording.ts';
import { describeCopiedLink, getPageUrl } from '../../services/url/pageUrl.ts';
import { encodePlaceLink } from '../../services/url/placeLink.ts';
import { describePrivateParts } from '../../services/url/privateParts.ts';

/** Downloads the draft lesson as a file, and returns a status message for the user. */
export const downloadLesson = async (session: PageSession): Promise<string> =>
  downloadScenario(
    await recordDraftAsLesson(session, session.draft.getState()),
    describeLeftOut(session),
  );

/**
 * Creates a link that opens the lesson's first slide in the presentation, and copies it if the
 * browser allows.
 */
export async function copyLessonLink(
  session: PageSession,
): Promise<{ readonly link: string | null; readonly isCopied: boolean; readonly status: string }> {
  const encoded = encodePlaceLink(session);
  if (!encoded.ok)
    return { link: null, isCopied: false, status: `Cannot create a link: ${encoded.reason}` };
  const link = getPageUrl(encoded.hash);
  const isCopied = await copyText(link, null);
  const result = isCopied
    ? describeCopiedLink()
    : 'The browser blocked copying. Copy the link above.';
  const status = `${result} ${describePrivateParts(session)}`.trimEnd();
  return { link, isCopied, status: addLeftOut(status, describeLeftOut(session)) };
}
