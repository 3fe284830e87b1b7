/** A built-in set of patterns for parsing the lines of a common log format. */
export interface LineRulePreset {
  readonly name: string;
  readonly rules: string;
}

export const UNNAMED_FIELDS_PRESET: LineRulePreset = {
  name: 'Go, "%d -> %d %T %v"',
  rules: String.raw`* \b(?<sender>\w+) -> (?<to>\w+):? (?<message>[*&\w.]+ ?&?\{.*\})
* \b(?<receiver>\w+) <- (?<from>\w+):? (?<message>[*&\w.]+ ?&?\{.*\})`,
};

export const LINE_RULE_PRESETS: readonly LineRulePreset[] = [
  {
    name: 'DSLabs, --log-level FINEST',
    rules: String.raw`* MessageSend\((?<sender>[^\s,]+) -> (?<to>\[[^\]]*\]|[^\s,]+), (?<message>.*)\)$
* Message(?:Receive)?\((?<from>[^\s,]+) -> (?<receiver>[^\s,]+), (?<message>.*)\)$`,
  },
  {
    name: 'Go, "%d -> %d %T %+v"',
    rules: String.raw`* \b(?<sender>\w+) -> (?:(?:(?<to>\w+)|\?|-1):? )??(?<message>[*&\w.]+ ?&?\{\w+:.*\})
* \b(?<receiver>\w+) <- (?:(?:(?<from>\w+)|\?|-1):? )??(?<message>[*&\w.]+ ?&?\{\w+:.*\})`,
  },
  UNNAMED_FIELDS_PRESET,
  {
    name: 'ShiViz',
    rules: String.raw`* \b(?<kind>\w+) (?<ballot>\d[\w.]*)(?:, (?:instance|slot) (?<seq>\d+))?(?:: (?<value>.*))?\n(?<peer>\S+) \{"`,
  },
];

const listPatterns = ({ rules }: LineRulePreset): string[] =>
  rules.split('\n').filter((row) => row.startsWith('* '));

/**
 * The built-in patterns for DSLabs and Go messages that are added after the user's own rules. The
 * two DSLabs patterns come first.
 */
export const MESSAGE_PATTERNS: readonly string[] = LINE_RULE_PRESETS.slice(0, 2).flatMap(
  listPatterns,
);
/**
 * The patterns for structs that are printed without field names. They are added to the user's rules
 * if one of those rules supplies the field names of a struct.
 */
export const STRUCT_PATTERNS: readonly string[] = listPatterns(UNNAMED_FIELDS_PRESET);
