import type { Plugin } from 'vite';
import { POLICY, SECURITY_HEADERS } from '../../bin/securityHeaders.mjs';

/**
 * Writes the policy into the built page, so that it holds on any static host, and a `_headers`
 * file beside it for hosts that read one. Not in the dev server: hot reloading needs inline script.
 */
export function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    generateBundle() {
      const lines = Object.entries(SECURITY_HEADERS).map(([name, value]) => `  ${name}: ${value}`);
      this.emitFile({
        type: 'asset',
        fileName: '_headers',
        source: `/*\n${lines.join('\n')}\n`,
      });
    },
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}
