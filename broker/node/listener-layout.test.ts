import { expect, it } from 'vitest'
import { listenerLayoutOf } from './listener-layout.ts'

const LISTENERS = [
  { name: 'OPEN', protocol: 'PLAINTEXT', port: 0, advertisedHost: null },
  { name: 'MUTUAL', protocol: 'SSL', port: 0, advertisedHost: null },
  { name: 'FIXED', protocol: 'SSL', port: 19_092, advertisedHost: null },
] as const
const BROKERS = 'inter.broker.listener.name'
const CONTROLLERS = 'controller.listener.names'

it('uses separate listeners for nodes by default', () => {
  expect(listenerLayoutOf('SSL', [], {})).toMatchObject({
    listeners: [{ name: 'INTERNAL' }],
    interBroker: { name: 'INTERNAL', protocol: 'SASL_PLAINTEXT' },
    controller: { name: 'CONTROLLER', protocol: 'SASL_PLAINTEXT' },
  })
})

it.each([
  [{ [BROKERS]: 'OTHER' }, 'one of INTERNAL, SASL_SSL, OPEN, MUTUAL, FIXED, not "OTHER"'],
  [{ [BROKERS]: 'MUTUAL', [CONTROLLERS]: 'MUTUAL' }, 'not "MUTUAL"'],
  [{ [CONTROLLERS]: 'SASL_SSL' }, 'not "SASL_SSL"'],
  [{ [CONTROLLERS]: 'FIXED' }, 'Remove the port'],
  [{ [BROKERS]: 'OPEN' }, 'User:ANONYMOUS'],
  [{ [CONTROLLERS]: 'OPEN' }, 'User:ANONYMOUS'],
  [{ [BROKERS]: 'MUTUAL', 'ssl.client.auth': 'none' }, 'set ssl.client.auth'],
  [{ [BROKERS]: 'SASL_SSL', 'sasl.enabled.mechanisms': 'SCRAM-SHA-512' }, 'Brokers use PLAIN'],
])('rejects %j', (configs, message) => {
  expect(() => listenerLayoutOf('SASL_SSL', LISTENERS, configs)).toThrow(message)
})
