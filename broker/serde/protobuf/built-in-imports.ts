/**
 * Files that a schema can import without a schema reference, as in Confluent's registry. Kafka Connect's Protobuf
 * converter uses these files for decimals, dates and times. protobufjs provides the well-known types of
 * `google/protobuf`.
 */

const OPTION_TARGETS = ['File', 'Message', 'Field', 'Oneof', 'Enum', 'EnumValue', 'Service', 'Method']

const googleTypeFile = (types: string) => `syntax = "proto3"; package google.type; ${types}`

/** The text of each file, by its import path. */
export const BUILT_IN_IMPORTS: ReadonlyMap<string, string> = new Map([
  // Confluent's file only defines options. It can be empty here, because the parser accepts options that have no
  // definition.
  ['confluent/meta.proto', ''],
  // Schemas extend these messages to define options. The messages can be empty here, because their fields have no
  // effect on payloads.
  [
    'google/protobuf/descriptor.proto',
    `package google.protobuf; ${OPTION_TARGETS.map((target) => `message ${target}Options {}`).join(' ')}`,
  ],
  [
    'confluent/type/decimal.proto',
    'syntax = "proto3"; package confluent.type; message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }',
  ],
  [
    'google/type/date.proto',
    googleTypeFile('message Date { int32 year = 1; int32 month = 2; int32 day = 3; }'),
  ],
  [
    'google/type/timeofday.proto',
    googleTypeFile(
      'message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; }',
    ),
  ],
  [
    'google/type/money.proto',
    googleTypeFile('message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }'),
  ],
  ['google/type/decimal.proto', googleTypeFile('message Decimal { string value = 1; }')],
  [
    'google/type/latlng.proto',
    googleTypeFile('message LatLng { double latitude = 1; double longitude = 2; }'),
  ],
])
