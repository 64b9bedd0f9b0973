/**
 * Runs transcripts: text files with events and their expected output. A line that starts with `> ` is an event, the
 * lines below it are its output, and `#` starts a comment. Run the tests with `UPDATE_TRANSCRIPTS=1` to write the
 * actual output to the files, and then review the diff.
 */
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { assert } from '../base/assert.ts'

/** Runs an event (the line without `> `) and returns its output lines. */
export type RunEvent = (line: string) => string[]

/**
 * Creates one test per file in `directory`. `createRunner` is called for each file, so that every transcript starts
 * with fresh state.
 */
export function describeTranscripts(directory: string, createRunner: () => RunEvent): void {
  const files = fs.readdirSync(directory).filter((name) => name.endsWith('.txt'))

  describe('transcripts', () => {
    it.each(files)('%s', (name) => {
      const file = path.join(directory, name)
      const expectedText = fs.readFileSync(file, 'utf8')
      const actualLines: string[] = []
      const runEvent = createRunner()
      let isAfterEvent = false
      for (const line of expectedText.split('\n')) {
        if (line.startsWith('> ')) {
          actualLines.push(line, ...runEvent(line.slice(2)))
          isAfterEvent = true
        } else if (line === '' || line.startsWith('#')) {
          actualLines.push(line)
          isAfterEvent = false
        } else {
          assert(isAfterEvent, 'an output line must follow an event', { name, line })
        }
      }
      if (process.env['UPDATE_TRANSCRIPTS'] === '1') fs.writeFileSync(file, actualLines.join('\n'))
      expect(actualLines.join('\n')).toBe(expectedText)
    })
  })
}

/** Parses an event line: a verb, followed by flags and `name value` pairs. */
export class EventLine {
  readonly verb: string
  readonly #words: readonly string[]
  readonly #line: string

  constructor(line: string) {
    this.#line = line
    this.#words = line.split(/\s+/)
    this.verb = this.#words[0] ?? ''
  }

  has(word: string): boolean {
    return this.#words.includes(word)
  }

  /** The word after `name`. */
  text(name: string): string {
    const word = this.#words[this.#words.indexOf(name) + 1]
    assert(this.has(name) && word !== undefined, 'the event must contain the name, followed by a value', {
      line: this.#line,
      name,
    })
    return word
  }

  /** The number after `name`, or `fallback` if `name` is missing. */
  number(name: string, fallback?: number): number {
    if (!this.has(name) && fallback !== undefined) return fallback
    const value = Number(this.text(name))
    assert(!Number.isNaN(value), 'the value must be a number', { line: this.#line, name })
    return value
  }

  /**
   * Parses the list after `name`, such as `1,2,3`. The text `-` means an empty list. Returns `fallback` if `name` is
   * missing.
   */
  list(name: string, fallback?: readonly number[]): readonly number[] {
    if (!this.has(name) && fallback !== undefined) return fallback
    const text = this.text(name)
    return text === '-' ? [] : text.split(',').map(Number)
  }
}
