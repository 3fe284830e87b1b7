import { useStore } from 'zustand';
import { version } from '../../../package.json';
import { offlineStore } from '../services/offline/offlineStore.ts';
import { isSingleFile } from '../services/scenarios/bundledFiles.ts';
import { BundledFileLink } from './BundledFileLink.tsx';
import { OnlineLink } from './OnlineLink.tsx';
import './offline.css';

/**
 * The footer of the *Help* dialog. It shows the version and whether the app works offline, and
 * links to the single-file build and the third-party licences.
 */
export function About() {
  const isAvailableOffline = useStore(offlineStore, (state) => state.isAvailableOffline);
  return (
    <p className="about">
      <span>
        Paxoscope {version}
        {isSingleFile() && ', single file'}
        {isAvailableOffline && ', available offline'}
      </span>
      {!isSingleFile() && (
        <OnlineLink href="paxoscope.html" download>
          Download as one file
        </OnlineLink>
      )}
      <BundledFileLink path="third-party-licenses.txt">Third-party licences</BundledFileLink>
    </p>
  );
}
