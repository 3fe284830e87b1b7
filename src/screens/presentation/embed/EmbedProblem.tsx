import { getFullPageHash } from '../../../page/url/embedOptions';
import type { Problem } from '../../../session/state/state';
import { EmbedLink } from './EmbedLink';

/** Takes the place of an embed whose address is wrong. */
export function EmbedProblem({ problem: { title, reason } }: { readonly problem: Problem }) {
  return (
    <main className="not-started">
      <h1>{title}</h1>
      <p role="alert">{reason}</p>
      <EmbedLink href={getFullPageHash(location.hash)} />
    </main>
  );
}
