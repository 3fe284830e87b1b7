import { roundFirst } from './ballots';

/** A value as Java and Go print it: `Ballot(num=2, address=server1)`, `PrepareArgs {Seq:0 N:3}`, `&{0 3 x}`. */
export interface Struct {
  /** Without its package; empty where none is told. */
  readonly name: string;
  /** By names in small letters; without names by place: "0", "1", … */
  readonly fields: ReadonlyMap<string, string>;
}

const HEAD = /^[*&\s]*([\w.$/]*?)(\w*)\s*&?\s*([({])(.*)[)}]\s*$/s;

/** Null for a text that is no struct. */
export function structOf(text: string): Struct | null {
  const [, , name = '', bracket, body = ''] = HEAD.exec(text) ?? [];
  if (bracket === undefined) return null;
  const separator = bracket === '(' ? ',' : ' ';
  const fields = whole(partsOf(body, separator), separator).map((part, i) => {
    const [, key, value = ''] = NAMED.exec(part) ?? [];
    return key === undefined ? ([String(i), part] as const) : ([key.toLowerCase(), value] as const);
  });
  return { name, fields: new Map(fields) };
}

/**
 * A struct that Go printed with `%v`, under the names that a person gave its fields. One space stands between two fields,
 * also around an empty text; what is left over belongs to the field at `wide`. It has no fields if they do not fit.
 */
export function structNamed(text: string, names: readonly string[], wide: number): Struct {
  const [, , name = '', , body = ''] = HEAD.exec(text) ?? [];
  const parts = splitAt(body, ' ');
  const over = parts.length - names.length;
  if (over > 0 && wide >= 0)
    parts.splice(wide, over + 1, parts.slice(wide, wide + over + 1).join(' '));
  const fitting = parts.length === names.length ? names : [];
  return { name, fields: new Map(fitting.map((field, i) => [field, parts[i] ?? ''])) };
}

const NAMED = /^(\w+)[=:](.*)$/s;

/** Where fields have names, a part without one belongs to the value before it: "V:hello world". */
function whole(parts: readonly string[], separator: string): readonly string[] {
  if (!NAMED.test(parts[0] ?? '')) return parts;
  const fields: string[] = [];
  for (const part of parts) {
    if (NAMED.test(part)) fields.push(part);
    else fields.push(`${fields.pop()}${separator.padEnd(separator === ',' ? 2 : 1)}${part}`);
  }
  return fields;
}

/** The structs of a list or of a map, with their keys: "[A(x=1), A(x=2)]", "map[1:{3 x} 2:{3 y}]". */
export function structsIn(text: string): { key: string | null; struct: Struct }[] {
  const [, body = ''] = /^\w*[[{](.*)[\]}]$/s.exec(text.trim()) ?? [];
  const isOfJava = /\w\(/.test(body);
  return partsOf(body, isOfJava ? ',' : ' ').flatMap((part) => {
    const [, key, rest = ''] = /^(?:(\w+)[=:])?(.*)$/s.exec(part) ?? [];
    const struct = structOf(rest);
    return struct ? [{ key: key ?? null, struct }] : [];
  });
}

const partsOf = (body: string, separator: ',' | ' ') =>
  splitAt(body, separator).filter((part) => part !== '');

/** Parts between the separators that stand in no brackets of their own. */
function splitAt(body: string, separator: ',' | ' '): string[] {
  const parts: string[] = [];
  let [depth, from] = [0, 0];
  for (let i = 0; i <= body.length; i++) {
    const character = body[i];
    if (character !== undefined && '({['.includes(character)) depth++;
    else if (character !== undefined && ')}]'.includes(character)) depth--;
    else if (character === undefined || (depth === 0 && character === separator)) {
      parts.push(body.slice(from, i).trim());
      from = i + 1;
    }
  }
  return parts;
}

const SERVERS = /^(id|address|server|peer|me|who|leader|node|owner|pid)$/;

/** The numbers of a ballot, its round first and its server last, whatever the order of its fields. */
export function ballotIn(text: string): string {
  const struct = structOf(text);
  if (!struct) return text;
  const fields = [...struct.fields];
  const isServer = ([key, value]: readonly [string, string]) =>
    SERVERS.test(key) || !/^\d/.test(value);
  return roundFirst([...fields.filter((it) => !isServer(it)), ...fields.filter(isServer)]).join(
    '.',
  );
}
