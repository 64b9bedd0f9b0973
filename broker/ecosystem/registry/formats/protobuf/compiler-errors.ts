/** Finds what protoc refuses, although protobufjs and the registries accept it. No code can be generated from such a file. */
import protobuf from 'protobufjs'
import {
  allMessages,
  blankComments,
  type ProtoFile,
  parseVisibleImports,
  type ReferencedSchema,
} from '../../../../data/serde/index.ts'

const INTERNAL_NUMBERS = { first: 19_000, last: 19_999 }
/** The last one stands for the label `optional`. The name of a custom option starts with a parenthesis. */
const FIELD_OPTION =
  /^(\(|(ctype|debug_redact|default|deprecated|edition_defaults|feature_support|features|json_name|jstype|lazy|packed|retention|targets|unverified_lazy|weak|proto3_optional)\b)/
const UNPACKABLE_TYPES = ['string', 'bytes']

/** Returns a sentence for each error. */
export function findCompilerErrors(
  file: ProtoFile,
  { text, references }: { readonly text: string; readonly references: readonly ReferencedSchema[] },
): string[] {
  const isProto3 = /\bsyntax\s*=\s*["']proto3["']/.test(blankComments(text))
  const messages = allMessages(file.types)
  const scopes = [file.types, ...messages.map((each) => [...each.nestedArray, ...each.fieldsArray])]
  const ownTypes = new Set<protobuf.ReflectionObject>(scopes.flat())
  const { root: importedTypes, paths } = parseVisibleImports(text, references)
  const fields = messages.flatMap(({ fieldsArray }) => fieldsArray)
  return [
    ...findRepeats(paths, (path) => path).map(([path]) => `The file imports ${path} twice.`),
    ...scopes.flatMap(findNameClashes),
    ...[...ownTypes].flatMap((type) => (type instanceof protobuf.Enum ? [...checkEnum(type, isProto3)] : [])),
    ...messages.flatMap((message) => [...checkMessage(message, isProto3)]),
    ...fields.flatMap((field) =>
      [...checkField(field, isProto3)].map((each) => `The field ${field.name} ${each}.`),
    ),
    ...fields.flatMap(({ name, resolvedType: type }) =>
      !type || ownTypes.has(type) || importedTypes.lookup(type.fullName)
        ? []
        : `The field ${name} has the type ${type.name}, but the file does not import it.`,
    ),
  ]
}

/** As in C++, the values of an enum belong to the scope that contains the enum. */
function findNameClashes(scope: readonly protobuf.ReflectionObject[]): string[] {
  const names = scope.flatMap((each) => [
    each.name,
    ...(each instanceof protobuf.Enum ? Object.keys(each.values) : []),
  ])
  return findRepeats(names, (name) => name).map(
    ([name]) =>
      `The name ${name} is defined twice. The values of an enum share the scope of the enum itself.`,
  )
}

function* checkEnum({ name, values, options, reserved }: protobuf.Enum, isProto3: boolean): Iterable<string> {
  const entries = Object.entries(values)
  const [first] = entries
  if (first === undefined) yield `The enum ${name} has no value.`
  else if (isProto3 && first[1] !== 0) yield `The first value of the enum ${name} must be 0 in proto3.`
  if (options?.['allow_alias'] === true && new Set(Object.values(values)).size === entries.length)
    yield `The enum ${name} sets allow_alias, but has no alias.`
  for (const [valueName, id] of entries)
    if (isReserved(reserved, { name: valueName, id }))
      yield `The enum value ${valueName} uses a reserved name or number.`
  // Pattern cost: a letter separates the repetitions.
  const prefix = new RegExp(`^_*${name.replaceAll('_', '').split('').join('_*')}_*(?=[^_])`, 'i')
  const toGeneratedName = ([valueName]: [string, number]) =>
    toJsonName(`_${valueName.replace(prefix, '').toLowerCase()}`)
  for (const [[valueName, id], [otherName, otherId]] of findRepeats(entries, toGeneratedName))
    if (id !== otherId)
      yield `The enum values ${valueName} and ${otherName} get the same name in generated code.`
}

function* checkMessage(
  { name, extensions, fieldsArray, oneofsArray, reserved }: protobuf.Type,
  isProto3: boolean,
): Iterable<string> {
  for (const field of fieldsArray)
    if (isReserved(reserved, field)) yield `The field ${field.name} uses a reserved name or number.`
  for (const oneof of oneofsArray)
    if (oneof.fieldsArray.length === 0) yield `The oneof ${oneof.name} has no field.`
  if (!isProto3) return
  if (extensions?.length > 0) yield `The message ${name} has extensions, which proto3 does not allow.`
  const clashes = [
    ...findRepeats(fieldsArray, (field) => toJsonName(field.name)),
    ...findRepeats(fieldsArray, (field) => field.options?.['json_name'] ?? toJsonName(field.name)),
  ]
  yield* new Set(
    clashes.map(([field, other]) => `The fields ${field.name} and ${other.name} have the same JSON name.`),
  )
}

function* checkField(field: protobuf.Field, isProto3: boolean): Iterable<string> {
  const { id, type, options, repeated, resolvedType } = field
  const isMessage = resolvedType instanceof protobuf.Type
  if (INTERNAL_NUMBERS.first <= id && id <= INTERNAL_NUMBERS.last)
    yield `has a number from ${INTERNAL_NUMBERS.first} to ${INTERNAL_NUMBERS.last}, which Protobuf reserves`
  const declaredOptions = Object.assign({}, ...(field.parsedOptions ?? []), options)
  for (const name of Object.keys(declaredOptions))
    if (!FIELD_OPTION.test(name)) yield `has the unknown option ${name}`
  // protobufjs also finds a type outside the scopes that enclose the field.
  const scope = resolvedType?.fullName.slice(0, -type.length) ?? ''
  if (!type.startsWith('.') && !field.fullName.startsWith(scope))
    yield `must name its type as ${resolvedType?.fullName.slice(1)}`
  if (declaredOptions.default !== undefined && (isProto3 || repeated || isMessage))
    yield 'has a default, which proto3, lists and messages do not allow'
  if (declaredOptions.packed === true && (!repeated || isMessage || UNPACKABLE_TYPES.includes(type)))
    yield 'is packed, but is no list of numbers'
}

function isReserved(
  reserved: protobuf.Type['reserved'] | undefined,
  { name, id }: { name: string; id: number },
): boolean {
  return (reserved ?? []).some((each) =>
    typeof each === 'string' ? each === name : (each[0] ?? 0) <= id && id <= (each[1] ?? 0),
  )
}

function toJsonName(name: string): string {
  return name.replaceAll(/_+(.?)/g, (_, letter: string) => letter.toUpperCase())
}

/** Returns the first two items of each key that several items have. */
function findRepeats<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
): (readonly [Item, Item])[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap(([first, second]) =>
    first === undefined || second === undefined ? [] : [[first, second] as const],
  )
}
