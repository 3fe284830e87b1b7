import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getLogLegendItems } from './logLegendItems';

export function LogLegend() {
  const terms = useProtocolTerms();
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const clerks = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const observer = useSession(({ preferences }) => preferences.observer);
  return (
    <ul className="log-legend" aria-label="States of a cell">
      {getLogLegendItems(protocol, terms, { clerks, observer }).map(
        ({ state, word, glyph, title }) => (
          <li key={state} title={title}>
            <i className="log-swatch" data-state={state} aria-hidden="true">
              {glyph}
            </i>
            {word}
          </li>
        ),
      )}
    </ul>
  );
}
