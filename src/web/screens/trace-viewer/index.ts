// The trace viewer and its log parsers are one download, made when the user opens their own files.
export { CheckScreen } from './CheckScreen';
export { followFiles } from './files/followFiles';
export { openImportedFiles } from './files/openImportedFiles';
