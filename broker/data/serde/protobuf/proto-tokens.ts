/** Matches one token of a `.proto` file: a comment, a string, a name, a number or any other single character. */
const TOKENS =
  /\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|(?<!\\)"(?:[^"\\]|\\.)*"|(?<!\\)'(?:[^'\\]|\\.)*'|[\w.]+|[^\s]/g

/** A token and the position of its first character. */
export interface ProtoToken {
  readonly text: string
  readonly offset: number
}

/** Returns the tokens of a `.proto` file, without comments. */
export function protoTokens(text: string): readonly ProtoToken[] {
  return [...text.matchAll(TOKENS)]
    .filter(([token]) => !/^\/[/*]/.test(token))
    .map((match) => ({ text: match[0], offset: match.index }))
}
