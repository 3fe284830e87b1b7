const CONTENT_TYPES: Readonly<Record<string, string>> = {
  json: 'application/json',
  js: 'text/javascript; charset=utf-8',
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
};

/** Returns the response with which a server would send a text file that has this URL. */
export function createTextResponse(url: string, text: string): Response {
  const [, extension = ''] = /\.(\w+)(?:\?|$)/.exec(url) ?? [];
  const type = CONTENT_TYPES[extension] ?? 'text/plain; charset=utf-8';
  return new Response(text, { headers: { 'Content-Type': type } });
}
