/** Keeps two windows, or a window and a command, from sending the same letter without knowing of each other. */
import { countOf } from '#broker/base'
import type { Database } from '../../store/database.ts'
import type { InputOf } from './recovery-context.ts'
import { positionKey, readSent, sourceKey } from './sent-store.ts'

type Letters = Pick<InputOf<'sendBack'>, 'connectionId' | 'topic' | 'topicId' | 'records'>

/** The last sending of each letter. Null if the database cannot be read. */
export type SentMarks = Awaited<ReturnType<typeof readSent>> | null

export class Sendings {
  readonly #database: Database
  readonly #busyLetters = new Set<string>()

  constructor(database: Database) {
    this.#database = database
  }

  readMarks(letters: Letters): Promise<SentMarks> {
    // The list of letters reports a database that cannot be read.
    return readSent(this.#database, letters, letters.records).catch(() => null)
  }

  /** Returns the result of `send`, or says that another call sends a letter, or has sent one since `seen` was read. */
  async runOnce<Result>(
    letters: Letters,
    seen: SentMarks,
    send: () => Promise<Result>,
  ): Promise<Result | string> {
    const places = letters.records.map(positionKey)
    const keys = places.map((place) => `${sourceKey(letters)} ${place}`)
    if (keys.some((key) => this.#busyLetters.has(key)))
      return 'Another window or a command is sending these letters back.'
    for (const key of keys) this.#busyLetters.add(key)
    try {
      const marks = seen && (await this.readMarks(letters))
      const { length } = places.filter(
        (place) => marks?.has(place) && marks.get(place)?.atMs !== seen?.get(place)?.atMs,
      )
      if (length > 0)
        return `Since the plan, another window or a command has sent back ${countOf(length, 'letter')}.`
      return await send()
    } finally {
      for (const key of keys) this.#busyLetters.delete(key)
    }
  }
}
