import { bool, message, string } from '../schema-dsl.ts'

/** The principal in an Envelope request. */
export const defaultPrincipalData = message({
  name: 'DefaultPrincipalData',
  doc: 'The principal in an Envelope request.',
  versions: '0',
  flexible: '0+',
  fields: {
    type: string('0+', 'The principal type.'),
    name: string('0+', 'The principal name.'),
    tokenAuthenticated: bool('0+', 'Whether the client has authenticated with a delegation token.'),
  },
})
