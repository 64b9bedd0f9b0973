/** Finds the changes that Avro's `SchemaCompatibility` accepts, although a reader can fail or get other values. */
import { type AvroType, findDefaultProblem, nameOfType } from '../../../../data/serde/index.ts'
import { type Incompatibility, RISK } from '../schema-format.ts'
import { findReadProblems, findWriterField } from './avro-compatibility.ts'

const MAX_LISTED_SYMBOLS = 10
/** If a record loses more fields, an equal position is no sign of a rename. */
const MAX_RENAMED_FIELDS = 3
const ROUNDING_PROMOTIONS = ['int float', 'long float', 'long double']

interface Place {
  readonly path: string
  /** Starts a message, such as `The field price`. */
  readonly label: string
}

/** Returns the risks when `readerRoot` reads data written with `writerRoot`. */
export function findAvroRisks(readerRoot: AvroType, writerRoot: AvroType): readonly Incompatibility[] {
  const risks: Incompatibility[] = []
  const visitedRecords = new Map<AvroType, Set<AvroType>>()
  const visit = (reader: AvroType, writer: AvroType, place: Place): void => {
    const { path, label } = place
    const report = (text: string, isMild = false) =>
      risks.push({ type: RISK, path: path || '/', message: `${label} ${text}.`, isMild })
    if (writer.kind === 'union') for (const branch of writer.branches) visit(reader, branch, place)
    else if (reader.kind === 'union') {
      const canRead = (branch: AvroType) => findReadProblems(branch, writer).length === 0
      // A reader takes the branch with the writer's name, even if only another branch could read the data.
      const branch =
        reader.branches.find((each) => nameOfType(each) === nameOfType(writer)) ??
        reader.branches.find(canRead)
      if (branch === undefined) return
      if (reader.branches.some((each) => each !== branch && canRead(each)) && !canRead(branch))
        report(`is read with the union branch ${nameOfType(branch)}, which cannot read its data`)
      visit(branch, writer, { label, path: `${path}/${reader.branches.indexOf(branch)}` })
    } else if (reader.kind === 'array' && writer.kind === 'array')
      visit(reader.items, writer.items, { label, path: `${path}/items` })
    else if (reader.kind === 'map' && writer.kind === 'map')
      visit(reader.values, writer.values, { label, path: `${path}/values` })
    else if (reader.kind === 'record' && writer.kind === 'record') {
      const writers = visitedRecords.get(reader) ?? new Set()
      if (writers.has(writer)) return
      visitedRecords.set(reader, writers.add(writer))
      const keptFields = new Set(reader.fields.map((field) => findWriterField(writer, field)))
      const lostFields = writer.fields.filter((field) => !keptFields.has(field))
      for (const [index, field] of reader.fields.entries()) {
        const writerField = findWriterField(writer, field)
        const note = (text: string, isMild = false, remedy?: string) =>
          risks.push({
            type: RISK,
            path: `${path}/fields/${index}`,
            message: `The field ${field.name} ${text}.`,
            isMild,
            ...(remedy && { remedy }),
          })
        // Java applies aliases before it compares names, and other libraries after.
        const aliased = writer.fields.find(({ name }) => name !== field.name && field.aliases.includes(name))
        if (aliased !== undefined && aliased !== writerField)
          note(`has the alias ${aliased.name}, so some readers give it the value of that field`)
        if (writerField !== undefined)
          visit(field.type, writerField.type, {
            label: `The field ${field.name}`,
            path: `${path}/fields/${index}/type`,
          })
        if (writerField !== undefined || field.defaultValue === undefined) continue
        // Avro 1.12 allows the default of any branch.
        const [firstBranch] = field.type.kind === 'union' ? field.type.branches : []
        if (firstBranch !== undefined && findDefaultProblem(firstBranch, field.defaultValue) !== null)
          note(
            `has a default that does not fit the first branch of its union, so many readers fail on records without the field. Put ${field.defaultValue === null ? 'null' : 'the type of the default'} first`,
            true,
          )
        const replaced = writer.fields[index]
        if (
          replaced !== undefined &&
          !keptFields.has(replaced) &&
          (lostFields.length <= MAX_RENAMED_FIELDS || lettersOf(replaced.name) === lettersOf(field.name)) &&
          findReadProblems(field.type, replaced.type).length === 0
        )
          note(
            `stands in place of ${replaced.name} of the writer schema, but gets its default and not that value. A renamed field needs an alias`,
            // One field can also have been removed, and another one added.
            lettersOf(replaced.name) !== lettersOf(field.name),
            `Add "${replaced.name}" to the aliases of ${field.name}`,
          )
      }
    } else if (reader.kind === 'enum' && writer.kind === 'enum') {
      const lostSymbols = writer.symbols.filter((symbol) => !reader.symbols.includes(symbol))
      if (lostSymbols.length > 0 && findReadProblems(reader, writer).length === 0)
        report(
          `is written as ${lostSymbols.slice(0, MAX_LISTED_SYMBOLS).join(' or ')} and read as the default of its enum`,
        )
    } else if (
      ROUNDING_PROMOTIONS.includes(`${writer.kind} ${reader.kind}`) &&
      !changesMeaning(reader, writer)
    )
      report(`is written as ${writer.kind} and read as ${reader.kind}, which rounds large numbers`)
    else if (writer.kind === 'bytes' && reader.kind === 'string' && !changesMeaning(reader, writer))
      report('is written as bytes and read as string, which cannot hold every value')
    else if (changesMeaning(reader, writer) && findReadProblems(reader, writer).length === 0)
      report(
        `is written as ${meaningOf(writer) ?? writer.kind} and can be misread as ${meaningOf(reader) ?? reader.kind}`,
        writer.kind === 'string' && logicalTypeOf(reader)?.name === 'uuid', // the text stays the same
      )
  }
  visit(readerRoot, writerRoot, { path: '', label: 'The value' })
  return risks
}

function lettersOf(name: string): string {
  return name.replaceAll('_', '').toLowerCase()
}

function changesMeaning(reader: AvroType, writer: AvroType): boolean {
  const [readerType, writerType] = [logicalTypeOf(reader), logicalTypeOf(writer)]
  if (readerType?.name === 'decimal' && writerType?.name === 'decimal')
    return readerType.scale !== writerType.scale || readerType.precision < writerType.precision
  if (readerType === undefined && writerType?.name === 'uuid') return false
  return meaningOf(reader) !== meaningOf(writer)
}

function logicalTypeOf(type: AvroType) {
  return 'logical' in type ? type.logical : undefined
}

const TIME_UNITS: Readonly<Record<number, string>> = { 3: 'millis', 6: 'micros', 9: 'nanos' }

function meaningOf(type: AvroType): string | undefined {
  const logical = logicalTypeOf(type)
  if (logical?.name === 'decimal') return `decimal(${logical.precision}, ${logical.scale})`
  if (logical?.name !== 'time') return logical?.name
  if (logical.kind === 'date') return 'date'
  return `${logical.kind === 'local' ? 'local-timestamp' : logical.kind}-${TIME_UNITS[logical.fractionDigits]}`
}
