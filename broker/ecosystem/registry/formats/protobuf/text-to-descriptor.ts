/** Builds the descriptor of a `.proto` file. It has all that the file declares, so it also identifies the schema. */
import protobuf from 'protobufjs'
import type { ProtoFile } from '../../../../data/serde/index.ts'
import {
  defaultJsonName,
  EDITIONS,
  type EnumDescriptor,
  encodeDescriptor,
  FIELD_TYPES,
  type FieldDescriptor,
  type FileDescriptor,
  LABELS,
  MAX_FIELD_NUMBER,
  type MessageDescriptor,
  type NumberRange,
  type Reservations,
  type ServiceDescriptor,
} from './file-descriptor.ts'
import { encodeOptions, type OptionTarget, parseStringLiteral, toDecimal } from './option-codec.ts'
import { parseStatements, type Statement } from './proto-statements.ts'

/**
 * `canonical` keeps the type names as written. `normalized` resolves them, and sorts imports, fields and enum values.
 * No form sorts messages, because a record names its message by position.
 */
type Form = 'serialized' | 'canonical' | 'normalized'
type Scope = protobuf.NamespaceBase

/** Returns the descriptor in Base64. */
export function textToDescriptor(text: string, file: ProtoFile): string {
  return encodeDescriptor(new DescriptorBuilder(file, 'serialized').build(parseStatements(text)))
}

/** Returns a key that is equal for two files only if they declare the same. */
export function textToKey(text: string, file: ProtoFile, form: Exclude<Form, 'serialized'>): string {
  const builder = new DescriptorBuilder(file, form)
  return JSON.stringify([encodeDescriptor(builder.build(parseStatements(text))), builder.omissions])
}

const MAX_ENUM_NUMBER = 2 ** 31 - 1
const VISIBILITIES = ['export', 'local']

class DescriptorBuilder {
  /** What the descriptor cannot hold, with its place. */
  readonly omissions: unknown[] = []
  readonly #file: ProtoFile
  readonly #form: Form

  constructor(file: ProtoFile, form: Form) {
    this.#file = file
    this.#form = form
  }

  build(file: Statement): FileDescriptor {
    const { root, packageName, isProto2 } = this.#file
    const scope = packageName.split('.').reduce<Scope>(innerScope, root)
    const pathOf = ({ words }: Statement) => words.filter(isQuoted).map(unquote).join('')
    const imports = this.#sorted(select(file, 'import'), pathOf)
    const indexesOf = (kind: string) =>
      imports.flatMap(({ words }, index) => (words[1] === kind ? index : []))
    const edition = EDITIONS[select(file, 'edition').map(pathOf).join()]
    this.omissions.push(indexesOf('option'))
    return {
      name: 'default',
      package: packageName,
      ...(edition === undefined
        ? { syntax: isProto2 ? 'proto2' : 'proto3' }
        : { syntax: 'editions', edition }),
      dependency: imports.map(pathOf),
      publicDependency: indexesOf('public'),
      weakDependency: indexesOf('weak'),
      options: this.#options(file, 'File', scope),
      messageType: this.#messages(file, scope),
      enumType: select(file, 'enum').map((type) => this.#enum(type, scope)),
      extension: this.#extensions(file, scope),
      service: select(file, 'service').map((service) => this.#service(service, scope)),
    }
  }

  /** A group declares a message too, also inside a oneof or an extension. */
  #messages({ children }: Statement, scope: Scope): MessageDescriptor[] {
    return children.flatMap((child) => {
      if (kindOf(child) === 'message' || isGroup(child)) return this.#message(child, scope)
      return ['oneof', 'extend'].includes(kindOf(child)) ? this.#messages(child, scope) : []
    })
  }

  #message(message: Statement, outerScope: Scope): MessageDescriptor {
    const scope = innerScope(outerScope, nameOf(message))
    const oneofs = this.#sorted(select(message, 'oneof'), nameOf)
    const oneofDecl = oneofs.map((oneof) => ({
      name: nameOf(oneof),
      options: this.#options(oneof, 'Oneof', scope),
    }))
    const plainFields = this.#sorted(select(message, 'field'), numberOf)
    // Clients that print a schema put the oneofs last, so their position is no part of a key.
    const members = this.#form === 'serialized' ? message.children : [...plainFields, ...oneofs]
    const field = members.flatMap((member): FieldDescriptor[] => {
      if (kindOf(member) === 'oneof')
        return this.#sorted(member.children, numberOf).map((child) => ({
          ...this.#field(child, scope),
          oneofIndex: oneofs.indexOf(member),
        }))
      if (kindOf(member) !== 'field') return []
      const descriptor = this.#field(member, scope)
      if (descriptor.proto3Optional !== true) return [descriptor]
      oneofDecl.push({ name: `_${descriptor.name}`, options: undefined })
      return [{ ...descriptor, oneofIndex: oneofDecl.length - 1 }]
    })
    return {
      name: nameOf(message),
      options: this.#options(message, 'Message', scope),
      field,
      oneofDecl,
      nestedType: [
        ...plainFields.filter(isMap).map((map) => this.#message(toMapEntry(map), scope)),
        ...this.#messages(message, scope),
      ],
      enumType: select(message, 'enum').map((type) => this.#enum(type, scope)),
      extension: this.#extensions(message, scope),
      extensionRange: select(message, 'extensions').flatMap((statement) =>
        rangesOf(statement, 'message').map((range) => ({
          ...range,
          options: this.#options(statement, 'ExtensionRange', scope),
        })),
      ),
      ...this.#reservations(message, 'message'),
    }
  }

  #field(field: Statement, scope: Scope): FieldDescriptor {
    const head = field.words.slice(0, -3)
    const label = head.length > 1 && LABELS.includes(head[0] ?? '') ? head.shift() : undefined
    const type = head.join('')
    const name = nameOf(field)
    const common = {
      number: numberOf(field),
      label: LABELS.indexOf(isMap(field) ? 'repeated' : (label ?? 'optional')),
    }
    if (isGroup(field))
      return {
        ...common,
        name: name.toLowerCase(),
        type: FIELD_TYPES.indexOf('group'),
        typeName: `${scope.fullName}.${name}`,
      }
    const valueOf = (optionName: string) =>
      field.options.findLast((option) => option.name === optionName)?.value
    const defaultValue = valueOf('default')
    const jsonName = valueOf('json_name')
    const options = field.options.filter((option) => !['default', 'json_name'].includes(option.name))
    const isJsonNameKept =
      jsonName !== undefined && (this.#form !== 'normalized' || unquote(jsonName) !== defaultJsonName(name))
    return {
      ...common,
      name,
      ...(isMap(field)
        ? { type: FIELD_TYPES.indexOf('message'), typeName: `${scope.fullName}.${nameOf(toMapEntry(field))}` }
        : this.#typeOf(type, scope)),
      ...(label === 'optional' && !this.#file.isProto2 && { proto3Optional: true }),
      defaultValue: defaultValue && toDefaultValue(defaultValue, type),
      jsonName: isJsonNameKept ? unquote(jsonName) : undefined,
      options: this.#options({ ...field, options }, 'Field', scope),
    }
  }

  #typeOf(name: string, scope: Scope): Pick<FieldDescriptor, 'type' | 'typeName'> {
    if (Object.hasOwn(protobuf.types.basic, name)) return { type: FIELD_TYPES.indexOf(name) }
    const isEnum = findType(name, scope) instanceof protobuf.Enum
    return { type: FIELD_TYPES.indexOf(isEnum ? 'enum' : 'message'), typeName: this.#typeName(name, scope) }
  }

  #typeName(name: string, scope: Scope): string {
    return this.#form === 'canonical' ? name : (findType(name, scope)?.fullName ?? name)
  }

  #enum(type: Statement, scope: Scope): EnumDescriptor {
    const values = type.children.filter(({ words }) => words[1] === '=')
    return {
      name: nameOf(type),
      options: this.#options(type, 'Enum', scope),
      // The first value is the default, so it keeps its place.
      value: [...values.slice(0, 1), ...this.#sorted(values.slice(1), numberOf)].map((value) => ({
        name: nameOf(value),
        number: numberOf(value),
        options: this.#options(value, 'EnumValue', scope),
      })),
      ...this.#reservations(type, 'enum'),
    }
  }

  #reservations(type: Statement, kind: 'message' | 'enum'): Reservations {
    const statements = select(type, 'reserved')
    const hasNumbers = ({ words }: Statement) => /^[-\d]/.test(words[1] ?? '')
    const names = statements
      .filter((statement) => !hasNumbers(statement))
      .flatMap(({ words }) => words.slice(1).filter((word) => word !== ','))
    return {
      reservedRange: this.#sorted(
        statements.filter(hasNumbers).flatMap((statement) => rangesOf(statement, kind)),
        ({ start = 0 }) => start,
      ),
      reservedName: this.#sorted(names.map(unquote), (name) => name),
    }
  }

  #extensions(parent: Statement, scope: Scope): FieldDescriptor[] {
    return select(parent, 'extend').flatMap(({ words, children }) =>
      children.map((field) => ({
        ...this.#field(field, scope),
        extendee: this.#typeName(words.slice(1).join(''), scope),
      })),
    )
  }

  #service(service: Statement, scope: Scope): ServiceDescriptor {
    const method = service.children.map((rpc) => {
      const [input, output] = rpc.words.join(' ').matchAll(/\( (stream )?(\S+) \)/g)
      return {
        name: rpc.words[1] ?? '',
        inputType: this.#typeName(input?.[2] ?? '', scope),
        outputType: this.#typeName(output?.[2] ?? '', scope),
        ...(input?.[1] !== undefined && { clientStreaming: true }),
        ...(output?.[1] !== undefined && { serverStreaming: true }),
        options: this.#options(rpc, 'Method', innerScope(scope, nameOf(service))),
      }
    })
    return { name: nameOf(service), options: this.#options(service, 'Service', scope), method }
  }

  #options({ words, options }: Statement, target: OptionTarget, scope: Scope): Uint8Array | undefined {
    const { bytes, undefinedOptions } = encodeOptions(options, target, scope)
    if (undefinedOptions.length > 0 || VISIBILITIES.includes(words[0] ?? ''))
      this.omissions.push([scope.fullName, words, this.#sorted(undefinedOptions, ({ name }) => name)])
    return bytes
  }

  #sorted<Item>(items: readonly Item[], keyOf: (item: Item) => string | number): readonly Item[] {
    if (this.#form !== 'normalized') return items
    return items.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)))
  }
}

/** Returns the keyword of a statement, or `field`. */
function kindOf({ words }: Statement): string {
  if (words.indexOf('=') > 1) return 'field'
  return words.find((word) => !VISIBILITIES.includes(word)) ?? ''
}

const select = ({ children }: Statement, kind: string) => children.filter((child) => kindOf(child) === kind)
const nameOf = ({ words }: Statement) => words.at(words.includes('=') ? -3 : -1) ?? ''
const numberOf = ({ words }: Statement) => Number(toDecimal(words.at(-1) ?? ''))
const isMap = ({ words }: Statement) => words[1] === '<'
const isGroup = ({ words }: Statement) => words.at(-4) === 'group' && words.at(-2) === '='
const isQuoted = (word: string) => /^["']/.test(word)
const unquote = (word: string) => (isQuoted(word) ? parseStringLiteral(word).toString() : word)
const findType = (name: string, scope: Scope) => scope.lookup(name, [protobuf.Type, protobuf.Enum])

function innerScope(scope: Scope, name: string): Scope {
  const inner = scope.get(name)
  return inner instanceof protobuf.Namespace ? inner : scope
}

/** Returns the message that a map stands for: the field `prices` has the type `PricesEntry`. */
function toMapEntry(map: Statement): Statement {
  const field = (type = '', ...words: string[]) => ({ words: [type, ...words], options: [], children: [] })
  return {
    words: ['message', `${defaultJsonName(`_${nameOf(map)}`)}Entry`],
    options: [{ name: 'map_entry', value: 'true' }],
    children: [field(map.words[2], 'key', '=', '1'), field(map.words[4], 'value', '=', '2')],
  }
}

function rangesOf({ words }: Statement, kind: 'message' | 'enum'): NumberRange[] {
  const max = kind === 'enum' ? MAX_ENUM_NUMBER : MAX_FIELD_NUMBER
  return words
    .slice(1)
    .join(' ')
    .split(' , ')
    .map((range) => {
      const [start = 0, last = start] = range
        .split(' to ')
        .map((word) => (word === 'max' ? max : Number(toDecimal(word))))
      return { start, end: kind === 'enum' ? last : last + 1 }
    })
}

function toDefaultValue(literal: string, type: string): string {
  if (type === 'bytes')
    return parseStringLiteral(literal)
      .toString('latin1')
      .replace(/[^ -~]|["'\\]/g, (byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`)
  const value = unquote(toDecimal(literal))
  // protoc respells the default of a floating-point field. The sign of a zero stays.
  return ['float', 'double'].includes(type) && /^-?[\d.]/.test(value)
    ? value.replace(/[\d.].*/, (digits) => String(Number(digits)))
    : value
}
