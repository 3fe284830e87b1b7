import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import { getLegendEntries } from '../../session/selectors/legendEntries';
import { MessageIcon } from '../../ui/MessageIcon';

export function ClusterLegend() {
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const acks = useSession(({ scenario }) => scenario.cluster.announce === 'until-answered');
  const clerks = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats !== 'hidden');
  const preVotes = useSession(({ scenario }) => scenario.cluster.preemption === 'pre-vote');
  const text = usePhraseFormatter();
  return (
    <ul className="cluster-legend" aria-label="Message marks">
      {getLegendEntries(protocol, { clerks, heartbeats, preVotes, acks }).map(({ sign, label }) => (
        <li key={`${sign} ${label}`}>
          <svg viewBox="-9 -9 18 18" aria-hidden>
            <MessageIcon sign={sign} />
          </svg>
          {text(toPhrase(label))}
        </li>
      ))}
    </ul>
  );
}
