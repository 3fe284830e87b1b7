import { useStore } from 'zustand';
import { ScreenDialogs } from '../../dialogs/share/ScreenDialogs.tsx';
import { useSessionPart } from '../../hooks/useSession.ts';
import { createHash } from '../../services/url/urlOptions.ts';
import { CheckStartPage } from './CheckStartPage.tsx';
import { ImportedView } from './ImportedView.tsx';

/**
 * The *Check your lab* screen. It shows the results for the imported log files, or the start page
 * if there are none.
 */
export function CheckScreen() {
  const shown = useStore(useSessionPart('imported'));
  return (
    <>
      <div className="app-page">{shown ? <ImportedView shown={shown} /> : <CheckStartPage />}</div>
      <ScreenDialogs
        hash={createHash('check', [])}
        shares="Opens Check your lab. Your logs are not in the link."
      >
        Drop the log of your own Paxos implementation on this page. Paxoscope checks it in the
        browser and explains the first line that is wrong. Nothing is uploaded.
      </ScreenDialogs>
    </>
  );
}
