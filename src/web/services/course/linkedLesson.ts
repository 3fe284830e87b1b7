import { createStore } from 'zustand/vanilla';
import type { Scenario } from '#engine/scenario/format/index';
import { digestScenario } from '#engine/scenario/sharing/digests';
import { tabStorage } from '../storage.ts';

// A user's lesson looks the same whether its author presents it or a student follows its link, so
// the tab remembers the digest of the lesson that came from a link.

const KEY = 'linkedLesson';

export const linkedDigest = createStore<string | null>(() => tabStorage.read(KEY));

function setLinkedDigest(digest: string | null): void {
  tabStorage.write(KEY, digest);
  linkedDigest.setState(digest, true);
}

export const rememberLinkedLesson = (scenario: Scenario): void =>
  setLinkedDigest(digestScenario(scenario));

export const forgetLinkedLesson = (): void => setLinkedDigest(null);
