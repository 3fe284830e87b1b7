import { stageKeys } from '../../store/commands/allKeys';
import { Dialog } from '../common/Dialog';
import { useSession, useVerbs } from '../common/useSession';
import { KeyTable } from '../header/KeyTable';
import { WordsOfPaxos } from '../header/WordsOfPaxos';
import '../header/help.css';

/** What the stage shows, and its keys. */
export function StageHelp({ showsMaps }: { readonly showsMaps: boolean }) {
  const openForm = useVerbs('openForm');
  const preferences = useSession((state) => state.preferences);
  return (
    <Dialog title="What you see" look="stage-help" onClose={() => openForm(null)}>
      <p>
        Servers agree on a value in two phases: <b>prepare</b> asks for a promise, <b>accept</b> for
        a vote. Papers and labs call the messages of a leader P1A, P1B (its answer), P2A and P2B.
      </p>
      {showsMaps && (
        <p>
          Under the log, <b>map</b> is each server’s database: what it has applied, which may be
          less than its log holds. <b>call</b> is each clerk’s latest call; it waits until the
          answer has arrived.
        </p>
      )}
      <WordsOfPaxos />
      <KeyTable {...stageKeys(preferences)} />
    </Dialog>
  );
}
