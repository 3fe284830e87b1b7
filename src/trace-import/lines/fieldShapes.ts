// DSLabs fixes how nodes and commands print, so a field's text says much about what it holds.

export const isNodeName = (text: string): boolean => /^(server|client)\d+$/.test(text);

export const isPrintedCommand = (text: string): boolean =>
  /^[\w.$]*(Command|Request|\bPut|\bGet|\bAppend)[({]/.test(text);
