// The lecturer's tools share one download, which a lesson does not wait for.
export { LectureDialogs } from './LectureDialogs.tsx';
export { mountSpeakerWindow } from './speaker/mountSpeakerWindow.tsx';
