// `npm start`: builds the page and serves it on the loopback interface.
import { join } from 'node:path';
import { sendFile } from '../bin/fileServer.mjs';
import { askedPort, servePage } from '../bin/servePage.mjs';
import { buildPage, buildSingleFile, PAGE_FOLDER, SINGLE_FILE } from './build/build.ts';

const port = askedPort();
console.log('Building Paxoscope …');
// scripts/test.ts builds the page while the unit tests run.
const folder = process.env.E2E_PAGE_IS_BUILT ? PAGE_FOLDER : await buildPage('start');

let singleFileBuild: Promise<void> | undefined;

await servePage(folder, port, {
  // Few sessions download the single file, so startup does not wait for it.
  answer(request, response) {
    if (request.url !== `/${SINGLE_FILE}`) return false;
    singleFileBuild ??= buildSingleFile(folder).catch((error) => {
      console.error(error);
      singleFileBuild = undefined;
    });
    void singleFileBuild.then(() => sendFile(join(folder, SINGLE_FILE), response));
    return true;
  },
});
