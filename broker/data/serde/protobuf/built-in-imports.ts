/**
 * Files that a schema can import without a schema reference, as in Confluent's registry. Kafka Connect's Protobuf
 * converter uses these files for decimals, dates and times. protobufjs provides the well-known types of
 * `google/protobuf`.
 */

import apiJson from 'protobufjs/google/protobuf/api.json' with { type: 'json' }
import descriptorJson from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' }
import typeJson from 'protobufjs/google/protobuf/type.json' with { type: 'json' }

/** A message or an enum in the JSON files of protobufjs. */
interface Definition {
  readonly values?: Readonly<Record<string, number>>
  readonly fields?: Readonly<
    Record<string, { readonly rule?: string; readonly type: string; readonly id: number }>
  >
  readonly nested?: Readonly<Record<string, Definition>>
}

/** Returns the text of definitions. `label` is for the fields that have none. */
function formatDefinitions(definitions: Readonly<Record<string, Definition>>, label = ''): string {
  const texts = Object.entries(definitions).map(([name, { values, fields = {}, nested = {} }]) => {
    if (values !== undefined)
      return `enum ${name} { ${Object.entries(values)
        .map((value) => `${value.join(' = ')};`)
        .join(' ')} }`
    const lines = Object.entries(fields).map(
      ([field, { rule = label, type, id }]) =>
        `${rule} ${type} ${field.replace(/[A-Z]/g, '_$&').toLowerCase()} = ${id};`,
    )
    return `message ${name} { ${lines.join(' ')} ${formatDefinitions(nested, label)} }`
  })
  return texts.join('\n')
}

const { Api, Method, Mixin } = apiJson.nested.google.nested.protobuf.nested
const { Any: _, SourceContext, ...TYPE_DEFINITIONS } = typeJson.nested.google.nested.protobuf.nested

/** The files in `google/protobuf` that the parser of protobufjs does not know. */
const WELL_KNOWN_TYPES = {
  api: `import "google/protobuf/type.proto"; ${formatDefinitions({ Api, Method, Mixin })}`,
  source_context: formatDefinitions({ SourceContext }),
  type: `import "google/protobuf/any.proto"; import "google/protobuf/source_context.proto"; ${formatDefinitions(TYPE_DEFINITIONS)}`,
}

const META_OPTIONS = Object.entries({
  File: 'file',
  Message: 'message',
  Field: 'field',
  Enum: 'enum',
  EnumValue: 'enum_value',
}).map(([target, name]) => `extend google.protobuf.${target}Options { Meta ${name}_meta = 1088; }`)

/** Returns an enum whose values are numbered from 0. */
function enumOf(name: string, values: string): string {
  return `enum ${name} { ${values
    .split(' ')
    .map((value, number) => `${value} = ${number};`)
    .join(' ')} }`
}

/** The definitions of each file in `google/type`. */
const GOOGLE_TYPES = {
  calendar_period: enumOf(
    'CalendarPeriod',
    'CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR',
  ),
  color: `import "google/protobuf/wrappers.proto";
    message Color { float red = 1; float green = 2; float blue = 3; google.protobuf.FloatValue alpha = 4; }`,
  date: 'message Date { int32 year = 1; int32 month = 2; int32 day = 3; }',
  datetime: `import "google/protobuf/duration.proto";
    message DateTime {
      int32 year = 1; int32 month = 2; int32 day = 3; int32 hours = 4; int32 minutes = 5; int32 seconds = 6;
      int32 nanos = 7; oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }
    }
    message TimeZone { string id = 1; string version = 2; }`,
  dayofweek: enumOf(
    'DayOfWeek',
    'DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY',
  ),
  decimal: 'message Decimal { string value = 1; }',
  expr: 'message Expr { string expression = 1; string title = 2; string description = 3; string location = 4; }',
  fraction: 'message Fraction { int64 numerator = 1; int64 denominator = 2; }',
  interval: `import "google/protobuf/timestamp.proto";
    message Interval { google.protobuf.Timestamp start_time = 1; google.protobuf.Timestamp end_time = 2; }`,
  latlng: 'message LatLng { double latitude = 1; double longitude = 2; }',
  localized_text: 'message LocalizedText { string text = 1; string language_code = 2; }',
  money: 'message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }',
  month: enumOf(
    'Month',
    'MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER',
  ),
  phone_number: `message PhoneNumber {
      message ShortCode { string region_code = 1; string number = 2; }
      oneof kind { string e164_number = 1; ShortCode short_code = 2; }
      string extension = 3;
    }`,
  postal_address: `message PostalAddress {
      int32 revision = 1; string region_code = 2; string language_code = 3; string postal_code = 4;
      string sorting_code = 5; string administrative_area = 6; string locality = 7; string sublocality = 8;
      repeated string address_lines = 9; repeated string recipients = 10; string organization = 11;
    }`,
  quaternion: 'message Quaternion { double x = 1; double y = 2; double z = 3; double w = 4; }',
  timeofday: 'message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; }',
}

/** The text of each file, by its import path. */
export const BUILT_IN_IMPORTS: ReadonlyMap<string, string> = new Map([
  [
    'confluent/meta.proto',
    `syntax = "proto3"; package confluent; import "google/protobuf/descriptor.proto";
    message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
    message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; }
    ${META_OPTIONS.join(' ')}`,
  ],
  [
    'google/protobuf/descriptor.proto',
    `package google.protobuf; ${formatDefinitions(descriptorJson.nested.google.nested.protobuf.nested, 'optional')}`,
  ],
  ...Object.entries(WELL_KNOWN_TYPES).map(
    ([name, text]) =>
      [`google/protobuf/${name}.proto`, `syntax = "proto3"; package google.protobuf; ${text}`] as const,
  ),
  [
    'confluent/type/variant.proto',
    'syntax = "proto3"; package confluent.type; message Variant { bytes metadata = 1; bytes value = 2; }',
  ],
  [
    'google/protobuf/json_enumvalue_options.proto',
    `package pb.enumvalue; import "google/protobuf/descriptor.proto";
    message JsonEnumValueOptions { optional string string = 1; }
    extend google.protobuf.EnumValueOptions { optional JsonEnumValueOptions json = 998; }`,
  ],
  ['google/protobuf/json_options.proto', 'import public "google/protobuf/json_enumvalue_options.proto";'],
  // Older Python clients have the decimal at this path.
  ['confluent/types/decimal.proto', 'syntax = "proto3"; import public "confluent/type/decimal.proto";'],
  [
    'confluent/type/decimal.proto',
    'syntax = "proto3"; package confluent.type; message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }',
  ],
  ...Object.entries(GOOGLE_TYPES).map(
    ([name, text]) =>
      [`google/type/${name}.proto`, `syntax = "proto3"; package google.type; ${text}`] as const,
  ),
])
