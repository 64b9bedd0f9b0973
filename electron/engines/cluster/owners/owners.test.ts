import { expect, it } from 'vitest'
import { findGroupOwner, findTopicOwner, formatOwner, type OwnerFacts } from './owners.ts'

const facts: OwnerFacts = {
  groups: [
    { groupId: 'shop', protocolType: 'consumer' },
    { groupId: 'shop-eu', protocolType: 'consumer' },
    { groupId: 'etl', protocolType: 'connect' },
  ],
  connectors: [
    {
      name: 'cdc',
      config: { 'topic.prefix': 'db', 'schema.history.internal.kafka.topic': 'history' },
      writtenTopics: ['routed'],
    },
    { name: 'out', config: { topics: 'orders', 'errors.deadletterqueue.topic.name': 'failed' } },
    { name: 'dr', config: { 'connector.class': 'MirrorSourceConnector', 'source.cluster.alias': 'east' } },
  ],
  queries: [{ id: 'CTAS_SUMS_1', name: 'SUMS', topic: 'sums' }],
  workers: [{ name: 'main', config: { 'offset.storage.topic': 'positions' } }],
}

it.each([
  ['the connector cdc', ['db', 'db.public.users', 'history', 'routed']],
  ['the connector out', ['failed']],
  ['the mirror dr', ['east.orders']],
  ['a mirror', ['heartbeats', 'mirrormaker2-cluster-status']],
  ['the query SUMS', ['sums', '_loupe-ksql-a-CTAS_SUMS_1-store-changelog']],
  ['streaming SQL', ['_loupe-ksql-a-CTAS_SUMS_11-store-changelog']],
  ['Kafka Connect etl', ['etl-configs']],
  ['Kafka Connect main', ['positions']],
  ['Cruise Control', ['strimzi.cruisecontrol.metrics']],
  ['the Streams application shop-eu', ['shop-eu-counts-changelog']],
  [null, ['orders', 'dbx', 'shop-status', 'product-changelog']],
])('finds the topics of %s', (name, topics) => {
  const owners = topics.map((topic) => findTopicOwner(topic, facts))
  expect(owners.map((owner) => owner && formatOwner(owner))).toEqual(topics.map(() => name))
})

it('finds the owners of groups', () => {
  const ids = [
    'shop',
    'shop-eu',
    'etl',
    'connect-out',
    '_loupe-ksql-a-CTAS_SUMS_1',
    'amazon.msk.canary.group.broker-1',
  ]
  expect(ids.map((id) => findGroupOwner(id, facts, ['shop-eu-counts-changelog'])?.kind)).toEqual([
    undefined,
    'streams',
    'connect',
    'connector',
    'query',
    'platform',
  ])
})

it('only guesses that a topic with ordinary words belongs to Connect', () => {
  const topics = [
    'stripe-connect-account-status',
    'connect-status',
    'my_connect_offsets',
    'connect-etl-status',
  ]
  expect(topics.filter((topic) => findTopicOwner(topic, facts)?.isGuess)).toEqual([topics[0]])
})
