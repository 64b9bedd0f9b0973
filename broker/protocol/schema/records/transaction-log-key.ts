import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the state of a transactional id. */
export const transactionLogKey = message({
  name: 'TransactionLogKey',
  doc: 'Key of the record that stores the state of a transactional id.',
  versions: '0',
  flexible: 'none',
  fields: { transactionalId: string('0+', 'The transactional id.') },
})
