/**
 * Decides whether a reader's schema can read data written with a writer's schema. It follows the rules of "Schema
 * Resolution" in the Avro specification. The incompatibility types and their paths match Avro's `SchemaCompatibility`.
 */

import {
  type AvroType,
  type EnumType,
  type FixedType,
  nameOfType,
  type RecordField,
  type RecordType,
} from '../../../../data/serde/index.ts'
import { describeDifference, type Incompatibility } from '../schema-format.ts'

/** For each reader type, the writer types that can be promoted to it. */
const PROMOTIONS: Readonly<Partial<Record<AvroType['kind'], readonly AvroType['kind'][]>>> = {
  long: ['int'],
  float: ['int', 'long'],
  double: ['int', 'long', 'float'],
  bytes: ['string'],
  string: ['bytes'],
}

/** Returns the reasons why `reader` cannot read data written with `writer`. The list is empty if it can. */
export function findReadProblems(reader: AvroType, writer: AvroType): readonly Incompatibility[] {
  return new Comparison().compare(reader, writer, '')
}

class Comparison {
  /** The reader and writer type pairs that are being compared. Prevents endless recursion in recursive types. */
  readonly #pairsInProgress = new Map<AvroType, Set<AvroType>>()
  /** Cache of compatible pairs, so that a type that occurs many times is compared only once. */
  readonly #compatiblePairs = new Map<AvroType, Set<AvroType>>()

  compare(reader: AvroType, writer: AvroType, path: string): readonly Incompatibility[] {
    const writersInProgress = this.#pairsInProgress.get(reader) ?? new Set()
    const compatibleWriters = this.#compatiblePairs.get(reader) ?? new Set()
    if (writersInProgress.has(writer) || compatibleWriters.has(writer)) return []
    this.#pairsInProgress.set(reader, writersInProgress.add(writer))
    const problems = this.#compareTypes(reader, writer, path)
    writersInProgress.delete(writer)
    if (problems.length === 0) this.#compatiblePairs.set(reader, compatibleWriters.add(writer))
    return problems
  }

  #compareTypes(reader: AvroType, writer: AvroType, path: string): readonly Incompatibility[] {
    // The reader must be able to read every branch of the writer's union.
    if (writer.kind === 'union')
      return writer.branches.flatMap((branch, index) =>
        this.compare(reader, branch, path).map((problem) =>
          reader.kind === 'union' ? { ...problem, path: `${path}/${index}` } : problem,
        ),
      )
    if (reader.kind === 'union') return this.#findBranch(reader.branches, writer, path)
    if (reader.kind === 'array' && writer.kind === 'array')
      return this.compare(reader.items, writer.items, `${path}/items`)
    if (reader.kind === 'map' && writer.kind === 'map')
      return this.compare(reader.values, writer.values, `${path}/values`)
    if (reader.kind === 'fixed' && writer.kind === 'fixed')
      return [...compareNames(reader, writer, path), ...compareSizes(reader, writer, path)]
    if (reader.kind === 'enum' && writer.kind === 'enum')
      return [...compareNames(reader, writer, path), ...compareSymbols(reader, writer, path)]
    if (reader.kind === 'record' && writer.kind === 'record')
      return [...compareNames(reader, writer, path), ...this.#compareFields(reader, writer, path)]
    if (reader.kind === writer.kind || PROMOTIONS[reader.kind]?.includes(writer.kind)) return []
    const message = `${nameOfType(reader)} cannot read data of the type ${nameOfType(writer)}.`
    return [{ type: 'TYPE_MISMATCH', path: path || '/', message }]
  }

  #findBranch(branches: readonly AvroType[], writer: AvroType, path: string): readonly Incompatibility[] {
    let causes: readonly Incompatibility[] | undefined
    for (const [index, branch] of branches.entries()) {
      const problems = this.compare(branch, writer, `${path}/${index}`)
      if (problems.length === 0) return []
      if (nameOfType(branch) === nameOfType(writer)) causes = problems.flatMap((each) => each.causes ?? each)
    }
    const message = `The union of the reader schema cannot read data of the type ${nameOfType(writer)}.`
    return [{ type: 'MISSING_UNION_BRANCH', path: path || '/', message, ...(causes && { causes }) }]
  }

  #compareFields(reader: RecordType, writer: RecordType, path: string): readonly Incompatibility[] {
    return reader.fields.flatMap((field, index): readonly Incompatibility[] => {
      const fieldPath = `${path}/fields/${index}`
      const writerField = findWriterField(writer, field)
      if (writerField !== undefined) return this.compare(field.type, writerField.type, `${fieldPath}/type`)
      // Java's check asks only whether there is a default.
      if (field.defaultValue !== undefined || field.defaultProblem !== undefined) return []
      const message = `The field ${field.name} has no default value, and it is missing from the writer schema.`
      return [{ type: 'READER_FIELD_MISSING_DEFAULT_VALUE', path: fieldPath, message }]
    })
  }
}

/** Returns the writer's field whose name matches the name or an alias of the reader's field. */
export function findWriterField(
  { fields }: RecordType,
  { name, aliases }: RecordField,
): RecordField | undefined {
  return fields.find((field) => field.name === name) ?? fields.find((field) => aliases.includes(field.name))
}

/** Compares the unqualified names. Namespaces may differ, because encoded data does not contain them. */
function compareNames(
  reader: RecordType | EnumType | FixedType,
  writer: RecordType | EnumType | FixedType,
  path: string,
): readonly Incompatibility[] {
  if (reader.name === writer.name || reader.aliases.includes(writer.fullName)) return []
  const message = `The name ${reader.fullName} has no alias for ${writer.fullName} of the writer schema.`
  return [{ type: 'NAME_MISMATCH', path: `${path}/name`, message }]
}

function compareSizes(reader: FixedType, writer: FixedType, path: string): readonly Incompatibility[] {
  if (reader.sizeBytes === writer.sizeBytes) return []
  const message = describeDifference(`The size of ${reader.fullName}`, writer.sizeBytes, reader.sizeBytes)
  return [{ type: 'FIXED_SIZE_MISMATCH', path: `${path}/size`, message }]
}

function compareSymbols(reader: EnumType, writer: EnumType, path: string): readonly Incompatibility[] {
  const missingSymbols = writer.symbols.filter((symbol) => !reader.symbols.includes(symbol))
  if (missingSymbols.length === 0 || reader.defaultSymbol !== null) return []
  const message = `The enum ${reader.fullName} lacks the symbols ${missingSymbols.join(', ')} in the reader schema, and has no default.`
  return [{ type: 'MISSING_ENUM_SYMBOLS', path: `${path}/symbols`, message }]
}
