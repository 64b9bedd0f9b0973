/**
 * A topic that is deleted and created again, as by REPROCESS, has no tombstones for its former rows. The sink does not delete
 * these rows itself, because the new topic need not repeat them, and the table can be their only copy.
 */
import { z } from 'zod'
import { ConnectError } from '../../../../data/serde/index.ts'
import type { Notes } from '../../plugin.ts'
import type { SettingDefinition } from '../../settings.ts'
import { TOPIC_NOTE_PREFIX } from '../../tasks/topic-watch.ts'
import { type Database, quoteTable, type TableName } from './database.ts'

/** The default keeps the behaviour of Java. A new sink gets `fail` from `completeConfig`. */
export const RECREATED_TOPICS_SETTING = {
  name: 'loupe.recreated.topics',
  default: 'warn',
  choices: ['warn', 'fail'],
  doc: 'What the task does if a topic is deleted and created again while its table has rows.',
} as const satisfies SettingDefinition

const TableNames = z.array(z.array(z.string()))

/** Remembers the tables of each topic in the connector's notes, because a transform or a record can choose them. */
export class StaleRows {
  readonly #database: Database
  readonly #notes: Notes
  /** The topics that are already noted for a table. */
  readonly #topics = new WeakMap<TableName, Set<string>>()

  constructor(database: Database, notes: Notes) {
    this.#database = database
    this.#notes = notes
  }

  noteTable(topic: string, table: TableName): void {
    const topics = this.#topics.get(table) ?? new Set()
    if (topics.has(topic)) return
    this.#topics.set(table, topics.add(topic))
    const tables = this.#readTables(topic)
    if (!tables.some((each) => each.join('.') === table.join('.')))
      this.#notes.set(toNoteKey(topic), JSON.stringify([...tables, table]))
  }

  /** @throws ConnectError if a table of the topic has rows. */
  async check(topic: string): Promise<void> {
    for (const table of this.#readTables(topic)) {
      const name = quoteTable(this.#database, table)
      if ((await this.#database.describeTable(table)).length === 0) continue
      if ((await this.#database.query(`SELECT 1 FROM ${name} LIMIT 1`, [])).length > 0)
        throw new ConnectError(
          `The topic ${topic} was deleted and created again, so ${table.join('.')} can contain outdated rows. To rebuild the table from the new topic, run this statement, and restart the task: DELETE FROM ${name}; If the table has rows that must stay, such as those of other topics, set ${RECREATED_TOPICS_SETTING.name}=warn instead.`,
        )
    }
  }

  #readTables(topic: string): TableName[] {
    return TableNames.parse(JSON.parse(this.#notes.entries.get(toNoteKey(topic)) ?? '[]'))
  }
}

/** The worker deletes the notes with this prefix together with their connector. */
function toNoteKey(topic: string): string {
  return `${TOPIC_NOTE_PREFIX}${topic}/tables`
}
