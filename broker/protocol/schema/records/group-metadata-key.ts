import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the metadata of a classic group. */
export const groupMetadataKey = message({
  name: 'GroupMetadataKey',
  doc: 'Key of the record that stores the metadata of a classic group.',
  versions: '2',
  flexible: 'none',
  fields: { group: string('0+', 'The group id.') },
})
