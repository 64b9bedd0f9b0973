import { bytes, int8, int32, message, string } from '../../schema-dsl.ts'

/** A SCRAM credential was set. */
export const userScramCredentialRecord = message({
  name: 'UserScramCredentialRecord',
  doc: 'A SCRAM credential was set.',
  versions: '0',
  flexible: '0+',
  recordType: 11,
  fields: {
    name: string('0+', 'The user name.'),
    mechanism: int8('0+', 'SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512.'),
    salt: bytes('0+', 'The salt.'),
    storedKey: bytes('0+', 'The SCRAM StoredKey, with which the broker verifies the proof of the client.'),
    serverKey: bytes('0+', 'The SCRAM ServerKey, with which the broker proves its identity to the client.'),
    iterations: int32('0+', 'Number of iterations.'),
  },
})
