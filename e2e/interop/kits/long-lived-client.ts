/**
 * A client library in a process that outlives many tests. The process gets the bootstrap servers and the registry's URL,
 * and answers each line of its input with `ok [RESULT]` or `error MESSAGE`:
 *
 * - `send TOPIC VALUE` writes with its one idempotent producer.
 * - `start NAME GROUP PROTOCOL TOPIC` starts a consumer at the latest offset, with the client id `app`. A topic that
 *   begins with `^` is a pattern. The consumer is slow to find its position, and prints `got GROUP VALUE` before it commits.
 * - `stop NAME` closes a consumer.
 * - `encode TOPIC FIELD` returns `{FIELD: 1}` as Avro in hex, from a serializer that caches the id of its schema.
 * - `sync` does nothing.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { CheckFailure } from '../checks.ts'
import type { Command } from '../commands.ts'

const MAX_ERROR_CHARACTERS = 2_000
const ANSWER_TIMEOUT_MS = 90_000

/** Returns the command of a driver for these arguments. */
export type Driver = (args: readonly string[]) => Pick<Command, 'file' | 'args'>

export const kafkajsDriver: Driver = (args) => ({
  file: process.execPath,
  args: [path.join(import.meta.dirname, 'long-lived-kafkajs.ts'), ...args],
})

export class LongLivedClient {
  readonly #process
  readonly #whenClosed
  #received: string[] = []
  #answer: PromiseWithResolvers<string> | null = null
  #errors = ''

  constructor({ file, args }: ReturnType<Driver>) {
    this.#process = spawn(file, args)
    this.#process.stdin.on('error', () => {}) // the exit is reported
    this.#process.stderr.on('data', (chunk) => {
      this.#errors = `${this.#errors}${chunk}`.slice(-MAX_ERROR_CHARACTERS)
    })
    createInterface({ input: this.#process.stdout }).on('line', (line) => {
      if (line.startsWith('got ')) this.#received.push(line.slice('got '.length))
      else if (/^(ok|error)\b/.test(line)) this.#answer?.resolve(line)
    })
    this.#whenClosed = once(this.#process, 'close').then(() => 'error The process has ended.')
  }

  /** @throws CheckFailure if the library reports an error. */
  async call(...words: readonly string[]): Promise<string> {
    const answer = Promise.withResolvers<string>()
    this.#answer = answer
    this.#process.stdin.write(`${words.join(' ')}\n`)
    const timer = setTimeout(() => answer.resolve('error No answer.'), ANSWER_TIMEOUT_MS)
    const line = await Promise.race([answer.promise, this.#whenClosed]).finally(() => clearTimeout(timer))
    if (line.startsWith('error')) throw new CheckFailure(`${words.join(' ')}: ${line} ${this.#errors}`)
    return line.slice('ok '.length)
  }

  /** Returns the values that the consumers of a group have received since the last call for it, sorted. */
  async takeReceived(group: string): Promise<string[]> {
    await this.call('sync')
    const own = this.#received.filter((line) => line.startsWith(`${group} `))
    this.#received = this.#received.filter((line) => !own.includes(line))
    return own.map((line) => line.slice(group.length + 1)).toSorted()
  }

  async close(): Promise<void> {
    this.#process.kill('SIGKILL')
    await this.#whenClosed
  }
}
