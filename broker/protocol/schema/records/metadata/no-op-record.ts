import { message } from '../../schema-dsl.ts'

/**
 * A record without content. The controller writes it periodically to advance the end of the metadata log.
 */
export const noOpRecord = message({
  name: 'NoOpRecord',
  doc: 'A record without content. The controller writes it periodically to advance the end of the metadata log.',
  versions: '0',
  flexible: '0+',
  recordType: 20,
  fields: {},
})
