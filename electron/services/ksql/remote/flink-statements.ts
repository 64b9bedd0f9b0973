/** Splits a script of Flink SQL, and decides what each statement does. */
import { splitStatements, type Token, tokenize } from '#broker/ecosystem/ksql/index'
import type { RemoteStatement } from './remote-script.ts'

const QUERY = /^(SELECT|WITH|VALUES|TABLE|\()( |$)/
const READ = /^(SHOW|DESCRIBE|DESC|EXPLAIN) |^SET$/
const SETUP = /^(SET|RESET|USE|(UN)?LOAD MODULE|(ADD|REMOVE) JAR|CREATE CATALOG)( |$)/
const DEFINITION =
  /^(?:CREATE|DROP|ALTER) (TEMPORARY )?(?:SYSTEM )?(TABLE|VIEW|FUNCTION|DATABASE|MODEL) (?:IF (?:NOT )?EXISTS )?(\S+(?: \. \S+)*)/
const STATEMENT_SET = /^(EXPLAIN .*|COMPILE .*|EXECUTE )STATEMENT SET BEGIN /

export function readFlinkStatements(script: string): RemoteStatement[] {
  const statements: RemoteStatement[] = []
  // A session starts in a catalog that exists only in its memory.
  let isInMemory = true
  let setStart: number | null = null
  for (const span of splitStatements(script)) {
    const ownWords = outerWordsOf(tokenize(script, span))
    if (STATEMENT_SET.test(ownWords)) setStart ??= span.start
    if (setStart !== null && ownWords !== 'END') continue
    statements.push(describe(setStart ?? span.start, span.end))
    setStart = null
    if (/^USE (CATALOG |\S+ \. )/.test(ownWords)) isInMemory = false
  }
  return setStart === null ? statements : [...statements, describe(setStart, script.length)]

  function describe(start: number, end: number): RemoteStatement {
    const text = script.slice(start, end).replace(/;$/, '')
    return { start, end, text, kind: classify(outerWordsOf(tokenize(text)), isInMemory) }
  }
}

function classify(words: string, isInMemory: boolean): RemoteStatement['kind'] {
  if (QUERY.test(words)) return 'query'
  if (READ.test(words)) return 'read'
  if (SETUP.test(words)) return 'setup'
  const [, temporary, object, name] = DEFINITION.exec(words) ?? []
  if (name === undefined || (object === 'TABLE' && /^CREATE .* AS( |$)/.test(words))) return 'change'
  const namesCatalog = name.split(' . ').length > (object === 'DATABASE' ? 1 : 2)
  return temporary !== undefined || (isInMemory && !namesCatalog) ? 'setup' : 'change'
}

/** Returns the words outside of parentheses. Quoted names and texts become `?`. */
function outerWordsOf(tokens: readonly Token[]): string {
  const words: string[] = []
  let depth = 0
  for (const { kind, text, raw } of tokens) {
    if (depth === 0 && kind !== 'end' && raw !== ';')
      words.push(kind === 'word' || kind === 'symbol' ? text : '?')
    if (raw === '(') depth += 1
    if (raw === ')') depth -= 1
  }
  return words.join(' ')
}
