/** Makes a table whose definition, name and topic change while it is copied to another kind of database. */
import { type Random, SeededRandom } from '../../../../base/random.ts'
import { pick, RANDOM } from './dialect.ts'

/** The number of steps of each table. */
export const CHANGE_STEPS = 8
/** Most collations take some of them for equal. */
const TEXT_KEYS = ['a', 'A', 'a ', 'á', 'ss', 'ß', '', ' ', '1', '01', '😀', '😁', "o'k", 'b']
const LARGE_KEYS = TEXT_KEYS.map((_, index) => `900719925474099${index + 10}`)

/** The kinds of values, by how two databases must agree on them. */
export type ValueKind = 'number' | 'time' | 'text'

interface Stage {
  readonly sql: string
  readonly value: (random: Random) => string
}

interface Column {
  name: string
  readonly kind: ValueKind
  /** The current type, and those to which it can be widened. */
  readonly stages: Stage[]
}

/** The result of `generateChanges`. */
export interface ChangingTable {
  /** Its name after the last step. */
  readonly name: string
  readonly columns: readonly Pick<Column, 'name' | 'kind'>[]
  readonly setup: readonly string[]
  readonly steps: readonly { readonly statements: readonly string[]; readonly recreatesTopicOf?: string }[]
}

/**
 * A captured table is named `c…`, or `l…` if the connector includes it only later. A polled one is `p…`, and has no
 * changes that a query cannot see.
 */
export function generateChanges(
  seed: number,
  options: { isPostgres: boolean; isPolled: boolean },
): ChangingTable {
  const model = new ChangeModel(new SeededRandom(seed + (options.isPolled ? 2 ** 30 : 0)), {
    ...options,
    seed,
  })
  const setup = model.create()
  const steps = Array.from({ length: CHANGE_STEPS }, () => model.step())
  return { name: model.name, columns: model.columns, setup, steps }
}

class ChangeModel {
  name: string
  readonly columns: Column[]
  readonly #random: Random
  readonly #isPostgres: boolean
  readonly #isPolled: boolean
  readonly #keys: readonly string[]
  /** A warning about another change would excuse the rows that a missed truncate leaves. */
  readonly #isOnlyTruncated: boolean
  #usedKeys = new Set<string>()
  #lastNumber = 0

  constructor(
    random: Random,
    { seed, isPostgres, isPolled }: { seed: number; isPostgres: boolean; isPolled: boolean },
  ) {
    this.#random = random
    this.#isPostgres = isPostgres
    this.#isPolled = isPolled
    this.#isOnlyTruncated = seed % 5 === 0
    this.name = `${isPolled ? 'p' : pick(random, ['c', 'c', 'l'])}${seed}_`
    const hasTextKey = random.below(3) > 0
    this.#keys = hasTextKey ? TEXT_KEYS.map((key) => `'${key.replace("'", "''")}'`) : LARGE_KEYS
    const keyType = hasTextKey ? `varchar(20)${isPostgres ? '' : ' COLLATE EXACT_COLLATION'}` : 'bigint'
    const time = isPostgres ? 'timestamp' : 'datetime'
    // The JDBC source has milliseconds.
    const fractionDigits = isPolled ? 3 : 6
    this.columns = [
      {
        name: 'k',
        kind: hasTextKey ? 'text' : 'number',
        stages: [{ sql: `${keyType} PRIMARY KEY`, value: () => '' }],
      },
      {
        name: 'amount',
        kind: 'number',
        stages: [
          { sql: 'smallint', value: RANDOM.decimal(4, 0) },
          { sql: 'bigint', value: RANDOM.decimal(12, 0) },
          { sql: 'decimal(20,2)', value: RANDOM.decimal(12, 2) },
          { sql: 'decimal(30,6)', value: RANDOM.decimal(8, 6) },
        ],
      },
      {
        name: 'due',
        kind: 'time',
        stages: [
          { sql: 'date', value: (each) => `${RANDOM.timestamp(0)(each).slice(0, 11)}'` },
          { sql: `${time}(${fractionDigits})`, value: RANDOM.timestamp(fractionDigits) },
        ],
      },
      {
        name: 'note',
        kind: 'text',
        stages: [
          { sql: 'varchar(60)', value: RANDOM.text },
          { sql: 'text', value: RANDOM.text },
        ],
      },
    ]
  }

  create(name = this.name): string[] {
    const columns = this.columns.map((column) => `${column.name} ${column.stages[0]?.sql}`)
    this.#usedKeys = new Set()
    return [
      `CREATE TABLE ${name} (${columns.join(', ')}, n int NOT NULL)`,
      ...Array.from({ length: 2 + this.#random.below(6) }, () => this.#write(name)),
    ]
  }

  step(): ChangingTable['steps'][number] {
    const isDefinition = this.#random.below(5) < 2
    if (!this.#isPolled && this.#random.below(40) === 0)
      return { statements: [], recreatesTopicOf: this.name }
    const definitions = [() => this.#widen(), () => this.#widen(), () => this.#addColumn()]
    const statements = isDefinition
      ? pick(this.#random, [...definitions, ...(this.#isPolled ? [] : this.#listReplacements())])()
      : []
    return { statements: [...statements, this.#write(), ...this.#remove(), this.#write()] }
  }

  #listReplacements(): (() => string[])[] {
    const [name, number] = [this.name, ++this.#lastNumber]
    const rename = (from: string, to: string) =>
      this.#isPostgres || number % 2 === 0
        ? `ALTER TABLE ${from} RENAME TO ${to}`
        : `RENAME TABLE ${from} TO ${to}`
    const staging = `staging_${name}${number}`
    const truncate = () => {
      this.#usedKeys.clear()
      return [`TRUNCATE ${name}`]
    }
    if (this.#isOnlyTruncated) return [truncate, truncate, truncate]
    return [
      () => [...this.create(staging), rename(name, `old_${name}${number}`), rename(staging, name)],
      () => [`DROP TABLE ${name}`, ...this.create()],
      () => [rename(name, (this.name = `${name}${number}_`))],
      () => [rename(name, staging), this.#write(staging), rename(staging, name)],
      truncate,
      () => {
        const column = pick(this.#random, this.columns.slice(1))
        return [`ALTER TABLE ${name} RENAME COLUMN ${column.name} TO ${(column.name = `renamed${number}`)}`]
      },
    ]
  }

  #widen(): string[] {
    const { name, stages } = pick(this.#random, this.columns)
    if (stages.length === 1) return []
    stages.splice(0, 1 + this.#random.below(stages.length - 1))
    return [
      `ALTER TABLE ${this.name} ${this.#isPostgres ? `ALTER ${name} TYPE` : `MODIFY ${name}`} ${stages[0]?.sql}`,
    ]
  }

  #addColumn(): string[] {
    const name = `added${++this.#lastNumber}`
    this.columns.push({ name, kind: 'number', stages: [{ sql: 'int', value: RANDOM.decimal(9, 0) }] })
    return [
      `ALTER TABLE ${this.name} ADD ${name} int${this.#isPolled ? '' : pick(this.#random, ['', ' DEFAULT 7'])}`,
    ]
  }

  /** Inserts or updates a row. The JDBC source follows `n`. */
  #write(table = this.name): string {
    const key = pick(this.#random, this.#keys)
    const cells = [
      ...this.columns
        .slice(1)
        .map(({ name, stages }) => [
          name,
          this.#random.below(6) === 0 ? 'NULL' : stages[0]?.value(this.#random),
        ]),
      ['n', ++this.#lastNumber],
    ]
    if (this.#usedKeys.has(key))
      return `UPDATE ${table} SET ${cells.map((cell) => cell.join(' = ')).join(', ')} WHERE k = ${key}`
    this.#usedKeys.add(key)
    return `INSERT INTO ${table} (k, ${cells.map(([name]) => name).join(', ')}) VALUES (${key}, ${cells.map(([, value]) => value).join(', ')})`
  }

  #remove(): string[] {
    const [key, newKey] = [pick(this.#random, this.#keys), pick(this.#random, this.#keys)]
    if (this.#isPolled || !this.#usedKeys.delete(key)) return []
    if (this.#usedKeys.has(newKey)) return [`DELETE FROM ${this.name} WHERE k = ${key}`]
    this.#usedKeys.add(newKey)
    return [`UPDATE ${this.name} SET k = ${newKey} WHERE k = ${key}`]
  }
}
