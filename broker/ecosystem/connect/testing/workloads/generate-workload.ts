/** Makes tables, their first rows and their changes from a seed. */
import { type Random, SeededRandom } from '../../../../base/random.ts'
import { type Dialect, pick, type SqlType, type TableKind } from './dialect.ts'

const STEP_COUNT = 14
const MAX_COLUMNS = 8
/** More than one batch of a source. */
const LONG_TRANSACTION_ROWS = 1_100

/** One table. Each step is a list of statements for one session. */
export interface Workload {
  readonly table: string
  readonly setup: readonly string[]
  /** The copy has every column that the table will ever have. */
  readonly copySetup: readonly string[]
  readonly steps: readonly (readonly string[])[]
  /** Shows the rows after the last step. */
  readonly select: string
  /** The SQL type of each column. */
  readonly types: ReadonlyMap<string, string>
}

interface Column {
  readonly name: string
  readonly type: SqlType
}

/** Returns a table of any kind with any changes, for change capture. */
export function generateCaptured(dialect: Dialect, seed: number): Workload {
  const random = new SeededRandom(seed)
  const kind = dialect.kinds[seed % dialect.kinds.length] ?? pick(random, dialect.kinds)
  const table = new TableModel(dialect, random, { name: `c${seed}_${kind.name}`, kind })
  const setup = [...table.create(kind.create), ...repeat(random.below(5), () => table.insert())]
  return table.finish(
    setup,
    repeat(STEP_COUNT, () => table.step()),
  )
}

/** Returns a table whose changes show in the column `changed`, for the JDBC source. `now` is an expression. */
export function generatePolled(dialect: Dialect, seed: number, now: string): Workload {
  const random = new SeededRandom(seed + 2 ** 30)
  const kind = {
    name: 'polled',
    key: '#',
    create: [
      `CREATE TABLE @ (k int, n int PRIMARY KEY, …, changed ${dialect.localTimeType} NOT NULL DEFAULT (${now}))`,
    ],
  }
  const types = dialect.types.filter(({ isCaptureOnly }) => isCaptureOnly !== true)
  const table = new TableModel({ ...dialect, types }, random, { name: `p${seed}`, kind })
  const setup = [...table.create(kind.create), table.insert()]
  return table.finish(
    setup,
    repeat(STEP_COUNT / 2, () => [
      random.below(2) === 0 ? table.insert() : table.update(`, changed = ${now}`),
    ]),
  )
}

/** Returns tables that have each sample of each type, once before the connector starts and once after. */
export function listAllSamples(dialect: Dialect): Workload[] {
  const kind = { name: 'samples', key: '#', create: ['CREATE TABLE @ (k int PRIMARY KEY, n int, …)'] }
  return repeat(Math.ceil(dialect.types.length / MAX_COLUMNS), (index) => {
    const types = dialect.types.slice(index * MAX_COLUMNS, (index + 1) * MAX_COLUMNS)
    const table = new TableModel(dialect, new SeededRandom(index), { name: `c${index}_samples`, kind, types })
    const insertAll = () =>
      repeat(Math.max(...types.map(({ samples }) => samples.length)), (row) =>
        table.insert(({ samples }) => samples[row] ?? 'NULL'),
      )
    return table.finish([...table.create(kind.create), ...insertAll()], [insertAll()])
  })
}

function repeat<Item>(length: number, make: (index: number) => Item): Item[] {
  return Array.from({ length }, (_, index) => make(index))
}

class TableModel {
  readonly #dialect: Dialect
  readonly #random: Random
  readonly #name: string
  readonly #kind: TableKind
  readonly #keyType: SqlType
  readonly #allColumns: Column[] = []
  readonly #columns: Column[] = []
  /** The values of `n` that single inserts have used. */
  readonly #rowNumbers = [0]
  #lastNumber = 0

  constructor(
    dialect: Dialect,
    random: Random,
    { name, kind, types }: { name: string; kind: TableKind; types?: readonly SqlType[] },
  ) {
    this.#dialect = dialect
    this.#random = random
    this.#name = name
    this.#kind = kind
    this.#keyType =
      kind.key === undefined
        ? pick(
            random,
            dialect.types.filter(({ key }) => key !== undefined),
          )
        : { sql: 'key', samples: [], key: kind.key }
    for (const type of types ?? repeat(2 + random.below(MAX_COLUMNS), () => this.#pickType()))
      this.#addColumn(type)
  }

  create(templates: readonly string[]): string[] {
    const columns = this.#allColumns.map((column) => `${this.#quote(column)} ${column.type.sql}`).join(', ')
    return templates.map((sql) =>
      this.#fill(sql).replace('KEY_TYPE', this.#keyType.sql).replace('…', columns),
    )
  }

  finish(setup: readonly string[], steps: Workload['steps']): Workload {
    const key = { name: 'k', type: this.#keyType }
    const expressions = [key, ...this.#columns].map((column) =>
      (column.type.show ?? this.#dialect.show).replace('#', this.#quote(column)),
    )
    return {
      table: this.#name,
      setup,
      steps,
      copySetup: this.create(this.#kind.createCopy ?? this.#kind.create),
      select: `SELECT concat(n, ''), ${expressions.join(', ')} FROM ${this.#name} ORDER BY n`,
      types: new Map([key, ...this.#allColumns].map(({ name, type }) => [name, type.sql])),
    }
  }

  insert(valueOf = (type: SqlType) => this.#value(type), number = ++this.#lastNumber): string {
    this.#rowNumbers.push(number)
    const names = this.#columns.map((column) => this.#quote(column)).join(', ')
    return `INSERT INTO ${this.#name} (k, n, ${names}) VALUES (${this.#key(number)}, ${number}, ${this.#columns.map(({ type }) => valueOf(type)).join(', ')})`
  }

  update(more = ''): string {
    const column = pick(this.#random, this.#columns)
    return `UPDATE ${this.#name} SET ${this.#quote(column)} = ${this.#value(column.type)}${more} WHERE n IN (${this.#pickRow()}, ${this.#pickRow()})`
  }

  step(): readonly string[] {
    const random = this.#random
    const { maintenance, sessionSettings, specialChanges } = this.#dialect
    const changes = () => repeat(1 + random.below(3), () => this.#change()).flat()
    const statements = pick(random, [
      changes,
      changes,
      () => [pick(random, sessionSettings), ...changes()],
      () => ['BEGIN', ...changes(), ...changes(), pick(random, ['COMMIT', 'ROLLBACK'])],
      () => [
        'BEGIN',
        ...changes(),
        'SAVEPOINT s',
        ...changes(),
        'ROLLBACK TO SAVEPOINT s',
        ...changes(),
        'COMMIT',
      ],
      () => (this.#kind.refuses?.test('ALTER') ? [] : [this.#alter()]),
      pick(random, [
        () => [this.#fill(pick(random, maintenance), ++this.#lastNumber)],
        () => pick(random, specialChanges).map((sql) => this.#fill(sql, this.#pickRow())),
        () =>
          random.below(6) === 0
            ? this.#longTransaction()
            : [`/* all rows */ TRUNCATE ${this.#name}`, this.insert()],
      ]),
    ])()
    return statements.some((sql) => this.#kind.refuses?.test(sql)) ? [] : statements
  }

  #change(): string[] {
    const number = this.#pickRow()
    const remove = `DELETE FROM ${this.#name} WHERE n = ${number}`
    return pick(this.#random, [
      () => [this.insert()],
      () => [this.insert()],
      () => [this.update()],
      () => [`UPDATE ${this.#name} SET k = ${this.#key(++this.#lastNumber)} WHERE n = ${number}`],
      () => [remove],
      () => [remove, this.insert(undefined, number)],
    ])()
  }

  #alter(): string {
    const isDrop = this.#columns.length > 2 && this.#random.below(2) === 0
    const [dropped] = isDrop ? this.#columns.splice(this.#random.below(this.#columns.length), 1) : []
    if (dropped !== undefined) return `ALTER TABLE ${this.#name} DROP COLUMN ${this.#quote(dropped)}`
    const column = this.#addColumn(this.#pickType())
    return `ALTER TABLE ${this.#name} ADD COLUMN ${this.#quote(column)} ${column.type.sql}`
  }

  #longTransaction(): string[] {
    const first = this.#lastNumber + 1
    this.#lastNumber += LONG_TRANSACTION_ROWS
    const rows = repeat(LONG_TRANSACTION_ROWS, (index) => `(${this.#key(first + index)}, ${first + index})`)
    return [
      'BEGIN',
      `INSERT INTO ${this.#name} (k, n) VALUES ${rows.join(', ')}`,
      `DELETE FROM ${this.#name} WHERE n >= ${first} AND n % 50 = 0`,
      'COMMIT',
    ]
  }

  #addColumn(type: SqlType): Column {
    const column = {
      name: `${pick(this.#random, this.#dialect.columnNames)}${this.#allColumns.length}`,
      type,
    }
    this.#allColumns.push(column)
    this.#columns.push(column)
    return column
  }

  #value({ samples, random }: SqlType): string {
    const choice = this.#random.below(7)
    if (choice === 0) return 'NULL'
    return choice > 3 && random !== undefined ? random(this.#random) : pick(this.#random, samples)
  }

  #pickType(): SqlType {
    return pick(
      this.#random,
      this.#dialect.types.filter(({ sql }) => !this.#kind.refuses?.test(sql)),
    )
  }

  #pickRow(): number {
    return pick(this.#random, this.#rowNumbers.slice(-6))
  }

  #key(number: number): string {
    return this.#fill(this.#keyType.key ?? '#', number)
  }

  #fill(template: string, number = 0): string {
    return template.replaceAll('@', this.#name).replaceAll('#', String(number))
  }

  #quote({ name }: Column): string {
    return this.#dialect.quote(name)
  }
}
