// `npm start`: builds the page and serves it on the loopback interface.
import { askedPort, servePage } from '../bin/servePage.mjs';
import { buildPage } from './build/build.mjs';

const port = askedPort();
console.log('Building Paxoscope …');
await servePage(await buildPage(), port);
