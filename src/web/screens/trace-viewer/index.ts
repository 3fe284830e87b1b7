// The trace viewer and its log parsers are one download, made when the user opens their own files.
export { CheckScreen } from './CheckScreen.tsx';
export { followFiles } from './files/followFiles.ts';
export { openImportedFiles } from './files/openImportedFiles.ts';
