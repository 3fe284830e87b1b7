// The trace viewer and its log parsers are one download, made when the user opens their own files.
export { CheckStartPage } from './CheckStartPage';
export { followFiles } from './followFiles';
export { ImportedView } from './ImportedView';
export { openImportedFiles } from './openImportedFiles';
