import { createStore } from 'zustand/vanilla';
import type { Scenario } from '#engine/scenario/format/index';
import { getRunId } from '../saving/runIds';
import { tabStorage } from '../storage';

// A user's lesson looks the same whether its author presents it or a student follows its link, so
// the tab remembers which run came from a link. A run keeps its id across a reload.

const KEY = 'linkedLesson';

export const linkedRunId = createStore<string | null>(() => tabStorage.read(KEY));

function setLinkedRunId(id: string | null): void {
  tabStorage.write(KEY, id);
  linkedRunId.setState(id, true);
}

export const rememberLinkedLesson = (scenario: Scenario): void =>
  setLinkedRunId(getRunId(scenario));

export const forgetLinkedLesson = (): void => setLinkedRunId(null);
