import { array, int16, string, struct, uint16 } from './schema-dsl.ts'

/** A broker sends these fields to register, and the controller stores them. */
export const listeners = array(
  struct({
    name: string('0+', 'The listener name.'),
    host: string('0+', 'The host name.'),
    port: uint16('0+', 'The port.'),
    securityProtocol: int16('0+', 'Security protocol: 0 PLAINTEXT, 1 SSL, 2 SASL_PLAINTEXT, 3 SASL_SSL.'),
  }),
  '0+',
  'Listeners of the broker.',
)

/** The range of levels of each feature. */
export const features = array(
  struct({
    name: string('0+', 'The feature name.'),
    minSupportedVersion: int16('0+', 'The minimum supported level.'),
    maxSupportedVersion: int16('0+', 'The maximum supported level.'),
  }),
  '0+',
  'The features that the broker supports.',
)
