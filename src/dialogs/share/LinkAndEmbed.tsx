import { getPageUrl } from '../../page/url/pageUrl';
import { EmbedSection } from './EmbedSection';
import { LinkSection } from './LinkSection';
import { useShareLink } from './useShareLink';
import './share.css';

/** A link that opens what is on the screen, and an iframe snippet. */
export function LinkAndEmbed() {
  const encoded = useShareLink();
  if (encoded === null) return <p className="muted">Making the link…</p>;
  return (
    <>
      {encoded.ok ? (
        <LinkSection link={getPageUrl(encoded.hash)} />
      ) : (
        <p className="form-error" role="alert">
          There is no link to this run: {encoded.reason}
        </p>
      )}
      <EmbedSection />
    </>
  );
}
