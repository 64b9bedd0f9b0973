/** Pairs with `$ref`, including recursive ones. */
import { closed, INTEGER, NULL, NUMBER, open, type SchemaPairRow, TEXT } from './schema-pair.ts'

const ref = (name: string) => ({ $ref: `#/definitions/${name}` })
const SHORT_TEXT = { type: 'string', maxLength: 5 }

/** A property `a` that refers to a definition. */
const objectWithRef = (definition: unknown, keywords = {}) =>
  open({ a: ref('a') }, { definitions: { a: definition }, ...keywords })

/** A category with subcategories. */
const tree = (name: unknown, keywords = {}) =>
  closed({ name, children: { type: 'array', items: { $ref: '#' } } }, keywords)

/** A linked list built from two definitions. */
const chain = (value: unknown) => ({
  ...ref('a'),
  definitions: { a: closed({ b: ref('b') }), b: closed({ a: ref('a'), value }) },
})

export const REFERENCE_COMPATIBILITY_CASES: readonly SchemaPairRow[] = [
  ['accepts the same definition', objectWithRef(TEXT), objectWithRef(TEXT), '', ''],
  [
    'accepts only a wider limit in a definition',
    objectWithRef(SHORT_TEXT),
    objectWithRef(TEXT),
    '',
    'MAX_LENGTH_ADDED',
  ],
  [
    'reports a changed type in a definition',
    objectWithRef(TEXT),
    objectWithRef(NUMBER),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
  ['accepts moving an inline schema to a definition', open({ a: TEXT }), objectWithRef(TEXT), '', ''],
  [
    'rejects a definition with another type',
    open({ a: NUMBER }),
    objectWithRef(TEXT),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
  [
    'accepts a renamed definition',
    objectWithRef(TEXT),
    open({ a: ref('b') }, { definitions: { b: TEXT } }),
    '',
    '',
  ],
  [
    'ignores unused definitions',
    objectWithRef(TEXT),
    objectWithRef(TEXT, { definitions: { a: TEXT, b: NUMBER } }),
    '',
    '',
  ],
  [
    'ignores changes in unused definitions',
    open({}, { definitions: { b: TEXT } }),
    open({}, { definitions: { b: NUMBER } }),
    '',
    '',
  ],
  [
    'finds definitions by $id',
    open({ a: TEXT }),
    open({ a: { $ref: '#amount' } }, { definitions: { a: { $id: '#amount', ...NUMBER } } }),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
  [
    'finds definitions with special characters',
    open({ a: TEXT }),
    open({ a: { $ref: '#/definitions/a~1b%20c' } }, { definitions: { 'a/b c': TEXT } }),
    '',
    '',
  ],
  [
    'resolves #/$defs/ pointers against definitions too',
    open({ a: TEXT }),
    open({ a: { $ref: '#/$defs/a' } }, { definitions: { a: NUMBER } }),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
  [
    'finds schemas in other properties',
    open({ a: TEXT, b: TEXT }),
    open({ a: TEXT, b: { $ref: '#/properties/a' } }),
    '',
    '',
  ],
  [
    'ignores keywords beside $ref before draft 2019-09',
    objectWithRef(TEXT),
    open({ a: { ...ref('a'), maxLength: 5 } }, { definitions: { a: TEXT } }),
    '',
    '',
  ],
  [
    'ignores default values beside $ref',
    closed({}),
    closed({ a: { ...ref('a'), default: '' } }, { required: ['a'], definitions: { a: TEXT } }),
    'REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL',
    'PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL',
  ],
  [
    'ignores default values in definitions',
    closed({}),
    closed({ a: ref('a') }, { required: ['a'], definitions: { a: { ...TEXT, default: '' } } }),
    'REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL',
    'PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL',
  ],
  [
    'rejects a new reference to an empty schema in an open model',
    open({}, { definitions: { a: {} } }),
    objectWithRef({}),
    'OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL',
    '',
  ],
  [
    'compares references in allOf',
    open({ a: { allOf: [ref('a')] } }, { definitions: { a: TEXT } }),
    open({ a: { allOf: [ref('a')] } }, { definitions: { a: SHORT_TEXT } }),
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
    '',
  ],
  [
    'compares references in a union',
    { oneOf: [ref('a'), NULL], definitions: { a: TEXT } },
    { oneOf: [ref('a'), NULL], definitions: { a: NUMBER } },
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
  ],
  [
    'accepts a moved definition in a union',
    { oneOf: [ref('a'), NULL], definitions: { a: TEXT } },
    { oneOf: [NULL, TEXT] },
    '',
    '',
  ],
  [
    'compares references in items',
    { type: 'array', items: ref('a'), definitions: { a: INTEGER } },
    { type: 'array', items: ref('a'), definitions: { a: NUMBER } },
    '',
    'TYPE_NARROWED',
  ],
  [
    'compares references in additional properties',
    open({}, { additionalProperties: ref('a'), definitions: { a: INTEGER } }),
    open({}, { additionalProperties: ref('a'), definitions: { a: TEXT } }),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],

  ['accepts the same recursive schema', tree(TEXT), tree(TEXT), '', ''],
  ['reports a change in a recursive schema once', tree(TEXT), tree(NUMBER), 'TYPE_CHANGED', 'TYPE_CHANGED'],
  [
    'accepts a new property in a recursive schema',
    tree(TEXT),
    closed({ name: TEXT, note: TEXT, children: { type: 'array', items: { $ref: '#' } } }),
    '',
    'PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL',
  ],
  [
    'rejects a limit in a recursive schema',
    tree(TEXT),
    tree(TEXT, { maxProperties: 2 }),
    'MAX_PROPERTIES_ADDED',
    '',
  ],
  [
    'accepts an unrolled recursive schema',
    tree(TEXT),
    closed(
      { name: TEXT, children: { type: 'array', items: ref('a') } },
      { definitions: { a: closed({ name: TEXT, children: { type: 'array', items: { $ref: '#' } } }) } },
    ),
    '',
    '',
  ],
  ['accepts unchanged, mutually recursive definitions', chain(TEXT), chain(TEXT), '', ''],
  [
    'reports a change in definitions that refer to each other',
    chain(TEXT),
    chain(NUMBER),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
  [
    'finds a change behind a recursive union',
    { oneOf: [NULL, closed({ next: { $ref: '#' }, value: TEXT })] },
    { oneOf: [NULL, closed({ next: { $ref: '#' }, value: NUMBER })] },
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
  ],
  [
    'accepts wider values behind a recursive union',
    { oneOf: [NULL, closed({ next: { $ref: '#' }, value: INTEGER })] },
    { oneOf: [NULL, closed({ next: { $ref: '#' }, value: NUMBER })] },
    '',
    'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
  ],
  [
    'compares a schema that refers to itself inside "not"',
    closed({ a: { not: { $ref: '#' } } }),
    closed({ a: { not: { $ref: '#' } } }, { maxProperties: 1 }),
    'MAX_PROPERTIES_ADDED NOT_TYPE_EXTENDED',
    'NOT_TYPE_EXTENDED',
  ],
  [
    'follows references to references',
    open({ a: ref('a') }, { definitions: { a: ref('b'), b: TEXT } }),
    open({ a: ref('a') }, { definitions: { a: ref('b'), b: NUMBER } }),
    'TYPE_CHANGED',
    'TYPE_CHANGED',
  ],
]
