import { expect, it } from 'vitest'
import { resolveListenerLayout } from './listener-layout.ts'

const LISTENERS = [
  { name: 'OPEN', protocol: 'PLAINTEXT', port: 0, advertisedHost: null },
  { name: 'MUTUAL', protocol: 'SSL', port: 0, advertisedHost: null },
  { name: 'FIXED', protocol: 'SSL', port: 19_092, advertisedHost: null },
] as const
const INTER_BROKER_CONFIG = 'inter.broker.listener.name'
const CONTROLLER_CONFIG = 'controller.listener.names'

it('uses dedicated inter-broker and controller listeners by default', () => {
  expect(resolveListenerLayout('SSL', [], {})).toMatchObject({
    listeners: [{ name: 'INTERNAL' }],
    interBroker: { name: 'INTERNAL', protocol: 'SASL_PLAINTEXT' },
    controller: { name: 'CONTROLLER', protocol: 'SASL_PLAINTEXT' },
  })
})

it.each([
  [{ [INTER_BROKER_CONFIG]: 'OTHER' }, 'one of INTERNAL, SASL_SSL, OPEN, MUTUAL, FIXED, not "OTHER"'],
  [{ [INTER_BROKER_CONFIG]: 'MUTUAL', [CONTROLLER_CONFIG]: 'MUTUAL' }, 'not "MUTUAL"'],
  [{ [CONTROLLER_CONFIG]: 'SASL_SSL' }, 'not "SASL_SSL"'],
  [{ [CONTROLLER_CONFIG]: 'FIXED' }, 'Remove the port'],
  [{ [INTER_BROKER_CONFIG]: 'OPEN' }, 'User:ANONYMOUS'],
  [{ [CONTROLLER_CONFIG]: 'OPEN' }, 'User:ANONYMOUS'],
  [{ [INTER_BROKER_CONFIG]: 'MUTUAL', 'ssl.client.auth': 'none' }, 'set ssl.client.auth'],
  [{ [INTER_BROKER_CONFIG]: 'SASL_SSL', 'sasl.enabled.mechanisms': 'SCRAM-SHA-512' }, 'Brokers use PLAIN'],
])('rejects %j', (configs, message) => {
  expect(() => resolveListenerLayout('SASL_SSL', LISTENERS, configs)).toThrow(message)
})
