import { createKeptState } from '../../page/hooks/createKeptState';

/** Lets the titles' row put the log's title above the log. It is 0 unless the log is beside the timeline. */
export const useLogWidth = createKeptState({ logWidth: 0 });
