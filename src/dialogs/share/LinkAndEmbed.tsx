import { getPageUrl } from '../../page/url/pageUrl';
import { createRunHash } from '../../page/url/urlHash';
import { EmbedSection } from './EmbedSection';
import { LinkSection } from './LinkSection';
import { useLinkView, useShareLink } from './useShareLink';
import './share.css';

/** A link that opens the current event in the current view, and an iframe snippet. */
export function LinkAndEmbed() {
  const view = useLinkView();
  const encoded = useShareLink();
  if (encoded === null) return <p className="muted">Making the link…</p>;
  return (
    <>
      {encoded.ok ? (
        <LinkSection link={getPageUrl(createRunHash(encoded.text, view))} />
      ) : (
        <p className="form-error" role="alert">
          There is no link to this run: {encoded.reason}
        </p>
      )}
      <EmbedSection runLink={encoded.ok ? encoded.text : null} />
    </>
  );
}
