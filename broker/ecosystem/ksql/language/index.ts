export { describeStreamingWord, suggestStreaming } from './completion.ts'
export { quoteName } from './suggest-name.ts'
export { splitStatements } from './tokens.ts'
