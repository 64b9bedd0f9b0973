/**
 * Stores a value in a small JSON file. The file is validated when it is read, and replaced atomically when it is
 * written. Migrations upgrade files of older versions. A file that cannot be read is set aside, never overwritten.
 */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { replaceFileSync } from '#broker/system'
import { AppError } from '#contract/errors'
import { setAside } from './set-aside.ts'

/** Converts the data of one version to the next version. */
export type Migration = (data: unknown) => unknown

export interface JsonStoreOptions<T> {
  readonly file: string
  readonly schema: z.ZodType<T>
  readonly initialValue: T
  /** The migrations in order. In a file of version N, the first N migrations have already been applied. */
  readonly migrations: readonly Migration[]
  readonly logger: Logger
}

export class JsonStore<T> {
  readonly #options: JsonStoreOptions<T>
  #value: T

  constructor(options: JsonStoreOptions<T>) {
    this.#options = options
    this.#value = this.#load()
  }

  get value(): T {
    return this.#value
  }

  /** Reads the file again, because another process can have changed it. */
  reload(): void {
    this.#value = this.#load()
  }

  /** Replaces the value and writes it to disk synchronously. Throws if the folder is not writable. */
  save(value: T): void {
    const { file, migrations } = this.#options
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    const content = `${JSON.stringify({ version: migrations.length, data: value }, null, 2)}\n`
    replaceFileSync(file, content, { mode: 0o600 })
    this.#value = value
  }

  #load(): T {
    const { file, initialValue, logger } = this.#options
    if (!fs.existsSync(file)) return initialValue
    try {
      return this.#parse(new TextDecoder().decode(fs.readFileSync(file))) // the decoder drops an editor's BOM
    } catch (error) {
      setAside(file, error instanceof z.ZodError ? describeFirstIssue(error) : error, logger)
      return initialValue
    }
  }

  #parse(text: string): T {
    const { schema, migrations } = this.#options
    const content: unknown = JSON.parse(text)
    const hasVersionEnvelope =
      typeof content === 'object' && content !== null && 'version' in content && 'data' in content
    const version =
      hasVersionEnvelope && typeof content.version === 'number' ? content.version : migrations.length
    if (version > migrations.length)
      throw new AppError('unsupported', `A newer version of Loupe wrote the file (format ${version}).`)
    const data = hasVersionEnvelope ? content.data : content
    const migratedData = migrations.slice(version).reduce((value, migrate) => migrate(value), data)
    return schema.parse(migratedData)
  }
}

function describeFirstIssue({ issues: [issue] }: z.ZodError): string {
  return `${issue?.path.join('.') || 'The content'} is not valid: ${issue?.message}`
}
