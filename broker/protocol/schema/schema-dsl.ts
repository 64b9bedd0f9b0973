import { assert } from '../../base/index.ts'
import type { ErrorName } from './errors.ts'

/**
 * The functions that define protocol schemas.
 *
 * Each file `NN-kebab-name.ts` exports `api({...})` with the request and response of one API key. Files in
 * `records/` export `message({...})` for messages inside records. Each field has a type, a version range
 * (`'0-3'`, `'4+'`, `'7'`) and a short description that includes the unit, if there is one. Fields are in wire order.
 *
 *     throttleTimeMs: int32('1+', 'Delay of the client, ms.', { ignorable: true }),
 *     clusterId: string('8+', 'The cluster id.', { tag: 0, nullable: '8+', default: null }),
 *
 * `scripts/generators/generate-protocol.ts` generates interfaces and codecs in `../generated`, and
 * `docs/reference/protocol.md`. Schemas are not used at run time. If a version lacks a field, the decoder returns
 * its `default` option or the zero value of its type. Encoding any other value in that version throws
 * UNSUPPORTED_VERSION, unless the field is `ignorable`. The `tag` option declares a tagged field, which is omitted when
 * it has its default value. Tagged fields come last.
 */

/** Types of scalar fields. */
export type ScalarKind =
  | 'int8'
  | 'int16'
  | 'int32'
  | 'int64'
  | 'clampedInt64'
  | 'uint16'
  | 'float64'
  | 'bool'
  | 'uuid'
  | 'string'
  | 'bytes'
  | 'records'

/** Optional properties of a field. */
export interface FieldOptions {
  /**
   * The decoded value in versions that lack the field. A field with a default can be omitted when encoding. For an
   * empty array, use `'empty'`.
   */
  readonly default?: number | string | boolean | null
  /** Versions in which the value may be null. */
  readonly nullable?: string
  /** The tag number, if this is a tagged field. */
  readonly tag?: number
  /** Whether the value is dropped without an error in versions that do not have the field. */
  readonly ignorable?: boolean
  /**
   * Name of the type that is generated for a struct, without the message name prefix. Default: the singular form of the
   * field name.
   */
  readonly name?: string
}

interface FieldBase {
  readonly versions: string
  readonly doc: string
  readonly options: FieldOptions
}

/** A field with a single value. */
export interface ScalarField extends FieldBase {
  readonly kind: ScalarKind
}

/** A field with a list of values. */
export interface ArrayField extends FieldBase {
  readonly kind: 'array'
  readonly elementType: Field
}

/** A field that contains other fields. */
export interface StructField extends FieldBase {
  readonly kind: 'struct'
  readonly fields: Fields
}

/** Any field. */
export type Field = ScalarField | ArrayField | StructField

/** Fields by name, in wire order. */
export type Fields = Readonly<Record<string, Field>>

/** Input of `api`. */
export interface ApiDefinition {
  readonly key: number
  /** The name of the API in Kafka. */
  readonly name: string
  /** One sentence that describes the request. */
  readonly doc: string
  /** Supported versions, for example `'0-6'`. */
  readonly versions: string
  /** True if the codec also has the lower versions, which Kafka 4.0 has removed (KIP-896). */
  readonly hasRemovedVersions?: boolean
  /** The flexible versions, for example `'3+'`, or `'none'`. */
  readonly flexible: string
  /** True if only brokers and controllers send this request. */
  readonly internal?: boolean
  /** What changes in each version. */
  readonly notes?: Readonly<Record<number, string>>
  /** Possible errors, except those that every request can return. */
  readonly errors: readonly ErrorName[]
  readonly request: Fields
  readonly response: Fields
}

/** The schema of an API. */
export interface ApiSchema extends ApiDefinition {
  readonly kind: 'api'
}

/** Input of `message`. */
export interface MessageDefinition {
  /** The name in Kafka. */
  readonly name: string
  readonly doc: string
  readonly versions: string
  readonly flexible: string
  /** The type id of the record in the metadata log. */
  readonly recordType?: number
  readonly notes?: Readonly<Record<number, string>>
  readonly fields: Fields
}

/** The schema of a message that is not a request or response, such as a metadata record. */
export interface MessageSchema extends MessageDefinition {
  readonly kind: 'message'
}

/** Declares the schema of an API. */
export function api(definition: ApiDefinition): ApiSchema {
  return { kind: 'api', ...definition }
}

/** Declares a message that is not a request or response. */
export function message(definition: MessageDefinition): MessageSchema {
  return { kind: 'message', ...definition }
}

/**
 * Declares a scalar field. Omit the arguments when declaring the element type of an array: `array(int32(), '0+', 'The
 * partitions.')`.
 */
type DeclareScalar = (versions?: string, doc?: string, options?: FieldOptions) => ScalarField

/** Signed 8-bit integer. */
export const int8: DeclareScalar = createScalarDeclarer('int8')
/** Signed 16-bit integer. */
export const int16: DeclareScalar = createScalarDeclarer('int16')
/** Signed 32-bit integer. */
export const int32: DeclareScalar = createScalarDeclarer('int32')
/** Signed 64-bit integer with full precision. Use it for values that can exceed 2^53, such as timestamps. */
export const int64: DeclareScalar = createScalarDeclarer('int64')
/**
 * Signed 64-bit integer, read as the nearest safe integer. Use it for values that the broker only compares with its own
 * offsets, such as the fetch offset. The broker's offsets are always safe integers.
 */
export const clampedInt64: DeclareScalar = createScalarDeclarer('clampedInt64')
/** Unsigned 16-bit integer, used for ports. */
export const uint16: DeclareScalar = createScalarDeclarer('uint16')
/** IEEE 754 double. */
export const float64: DeclareScalar = createScalarDeclarer('float64')
/** A boolean, encoded as one byte. */
export const bool: DeclareScalar = createScalarDeclarer('bool')
/** 16 bytes. In memory, a string of 22 characters (base64url). */
export const uuid: DeclareScalar = createScalarDeclarer('uuid')
/** A UTF-8 string. */
export const string: DeclareScalar = createScalarDeclarer('string')
/** A byte array. */
export const bytes: DeclareScalar = createScalarDeclarer('bytes')
/** Record batches as a byte array. */
export const records: DeclareScalar = createScalarDeclarer('records')

/** Declares an array of scalars or structs. */
export function array(
  elementType: Field,
  versions: string,
  doc: string,
  options: FieldOptions = {},
): ArrayField {
  return { kind: 'array', elementType, versions, doc, options }
}

/** Declares a struct. For the elements of an array, only `fields` is necessary. */
export function struct(fields: Fields, versions = '0+', doc = '', options: FieldOptions = {}): StructField {
  return { kind: 'struct', fields, versions, doc, options }
}

/** An inclusive range of versions. */
export interface VersionRange {
  readonly min: number
  /** Infinity if the range has no end. */
  readonly max: number
}

/** Parses `'3'`, `'0-3'` or `'4+'`. Returns null for `'none'`. */
export function parseVersionRange(text: string): VersionRange | null {
  if (text === 'none') return null
  const match = /^(\d+)(?:(\+)|-(\d+))?$/.exec(text)
  assert(match !== null, 'a version range has the form 3, 0-3 or 4+', { text })
  const min = Number(match[1])
  if (match[2] !== undefined) return { min, max: Number.POSITIVE_INFINITY }
  return { min, max: match[3] === undefined ? min : Number(match[3]) }
}

function createScalarDeclarer(kind: ScalarKind): DeclareScalar {
  return (versions = '0+', doc = '', options = {}) => ({ kind, versions, doc, options })
}
