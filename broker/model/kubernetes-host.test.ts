import { expect, it } from 'vitest'
import { parseKubernetesHost } from './kubernetes-host.ts'

it.each([
  ['kafka', 'service/kafka own'],
  ['kafka.own', 'service/kafka own'],
  ['kafka.shop.svc', 'service/kafka shop'],
  ['kafka-0.headless', 'pod/kafka-0 own'],
  ['kafka-0.headless.own', 'pod/kafka-0 own'],
  ['kafka-0.headless.shop.svc.cluster.local.', 'pod/kafka-0 shop'],
  ...[
    'localhost',
    'example.org',
    'login.example.org',
    'login.svc.example.org',
    '10.0.0.1',
    '[::1]',
    'kafka.--server.svc',
  ].map((host) => [host, '']),
])('resolves %s to "%s"', (host = '', expected) => {
  expect(Object.values(parseKubernetesHost(host, 'own') ?? {}).join(' ')).toBe(expected)
})
