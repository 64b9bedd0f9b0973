/** The interactive shell of `loupe ksql`. Ctrl-C ends a query or discards a statement; Ctrl-D ends the shell. */
import path from 'node:path'
import readline from 'node:readline/promises'
import { describeError } from '#broker/base'
import { splitStatements, suggestStreaming, tokenize } from '#broker/ecosystem/ksql/index'
import { parseDataDirectoryOption } from '../../flags/options.ts'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import { type KsqlCall, runKsql } from './run-ksql.ts'
import { addToHistory, MAX_HISTORY_ENTRIES, readHistory } from './shell-history.ts'

const HELP =
  'End a statement with a semicolon. Tab completes, Ctrl-C ends a query, and exit leaves the shell.'
const CLEAR_LINE = ['e', 'u'].map((name) => ({ ctrl: true, name }))

export async function runKsqlShell(call: KsqlCall): Promise<void> {
  await call.client.ksql.catalog({ connectionId: call.connectionId }, call.options)
  call.terminal.note(`Connected to ${call.connection.name}. ${HELP}`)
  await new Shell(call).run()
}

class Shell {
  readonly #call: KsqlCall
  readonly #lines: readline.Interface
  readonly #historyFile: string
  readonly #history: string[]
  /** The lines of a statement that has no semicolon yet. */
  #pendingText = ''
  #session = ''
  #newestEntry: string | undefined
  #running: AbortController | null = null
  #isClosed = false
  /** Lines that were pasted or typed ahead, and how many of them are left out because a statement before them failed. */
  #waitingCount = 0
  #discardCount = 0

  constructor(call: KsqlCall) {
    this.#call = call
    this.#historyFile = path.join(
      parseDataDirectoryOption(call.flags['data-dir'], defaultDataDirectory),
      'ksql-history.json',
    )
    this.#history = readHistory(this.#historyFile)
    this.#lines = readline.createInterface({
      input: process.stdin,
      output: process.stderr,
      signal: call.terminal.signal,
      history: this.#history,
      historySize: MAX_HISTORY_ENTRIES,
      completer: (line) => this.#complete(line).catch(() => [[], line]),
    })
    // The history gets whole statements instead of lines and answers.
    this.#lines.on('history', (entries) => entries[0] === this.#newestEntry || entries.shift())
    this.#newestEntry = this.#history[0]
    this.#lines.on('line', () => (this.#waitingCount += 1))
    this.#lines.on('SIGINT', () => this.#interrupt())
    this.#lines.on('close', () => (this.#isClosed = true))
  }

  async run(): Promise<void> {
    const { terminal } = this.#call
    // A cancelled question is no confirmation.
    terminal.readAnswer = (question) =>
      this.#lines.question(question, { signal: this.#running?.signal ?? terminal.signal }).catch(() => '')
    this.#prompt()
    for await (const line of this.#lines) {
      this.#waitingCount -= 1
      if (this.#discardCount > 0) {
        this.#discardCount -= 1
        this.#prompt()
        continue
      }
      const word =
        this.#pendingText === '' ? /^\s*(\w+)\s*(?:;\s*)?$/.exec(line)?.[1]?.toLowerCase() : undefined
      if (word === 'exit' || word === 'quit') break
      if (word === 'help') terminal.note(HELP)
      else await this.#addLine(line)
      this.#prompt()
    }
    this.#lines.close()
  }

  async #addLine(line: string): Promise<void> {
    const text = `${this.#pendingText}${line}\n`
    const last = tokenize(text).at(-2)
    this.#pendingText = last === undefined || last.raw === ';' ? '' : text
    if (last?.raw !== ';') return
    this.#remember(text)
    const call = this.#call
    const { signal } = (this.#running = new AbortController())
    const options = { signal: AbortSignal.any([signal, call.terminal.signal]) }
    try {
      for (const statement of splitStatements(text).map(({ start, end }) => text.slice(start, end))) {
        await runKsql({ ...call, options }, statement, this.#session)
        signal.throwIfAborted()
        if (/^(UN)?(SET|DEFINE)\b/i.test(statement)) this.#session += statement
      }
    } catch (error) {
      call.terminal.note(signal.aborted ? 'Stopped.' : describeError(error))
      this.#discardCount = this.#waitingCount
      if (this.#discardCount > 0) call.terminal.note('The lines after this statement were not run.')
    }
    this.#running = null
  }

  /** An entry has one line, so its comments are left out. */
  #remember(text: string): void {
    const entry = tokenize(text)
      .map(({ raw, span }, index, all) => (span.start === all[index - 1]?.span.end ? raw : ` ${raw}`))
      .join('')
      .trim()
    if (entry !== this.#newestEntry) this.#history.unshift(entry)
    this.#newestEntry = entry
    try {
      addToHistory(this.#historyFile, entry)
    } catch (error) {
      this.#call.terminal.note(`The history is not saved: ${describeError(error)}`)
    }
  }

  async #complete(line: string): Promise<[string[], string]> {
    const { client, connectionId, options } = this.#call
    const [{ sources, queries }, functions] = await Promise.all([
      client.ksql.catalog({ connectionId }, options),
      client.ksql.functions({ connectionId }, options),
    ])
    const before = this.#pendingText + line
    const { start, items } = suggestStreaming(
      { sources, functions, statement: this.#pendingText + this.#lines.line },
      before,
      before.length,
    )
    const word = before.slice(start)
    const names = [...items.map(({ label }) => label), ...queries.map(({ id }) => id)]
    return [[...new Set(names)].filter((name) => name.startsWith(word.toUpperCase())), word]
  }

  #interrupt(): void {
    if (this.#running !== null) return this.#running.abort()
    this.#pendingText = ''
    for (const key of CLEAR_LINE) this.#lines.write(null, key)
    this.#prompt()
  }

  #prompt(): void {
    if (this.#isClosed || this.#waitingCount > 0) return
    this.#lines.setPrompt(this.#pendingText === '' ? 'ksql> ' : '   -> ')
    this.#lines.prompt(true)
  }
}
