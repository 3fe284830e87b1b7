import type { Problem } from '#engine/session/state/state';
import { getFullPageHash } from '../../../services/url/embedOptions.ts';
import { EmbedLink } from './EmbedLink.tsx';

/** The error page shown instead of the embedded app when the embed's URL is invalid. */
export function EmbedProblem({ problem: { title, reason } }: { readonly problem: Problem }) {
  return (
    <main className="not-started">
      <h1>{title}</h1>
      <p role="alert">{reason}</p>
      <EmbedLink href={getFullPageHash(location.hash)} />
    </main>
  );
}
