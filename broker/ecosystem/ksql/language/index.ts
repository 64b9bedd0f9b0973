/** What the UI uses of the language of streaming SQL. It runs in a browser. */

export { describeStreamingWord, suggestStreaming } from './completion.ts'
export { quoteName } from './suggest-name.ts'
export { splitStatements } from './tokens.ts'
