import { describe, expect, it } from 'vitest'
import { findMirrorRole, MirrorNames } from './index.ts'
import { IDENTITY_POLICY } from './mirror-settings.ts'

const namesOf = (config: Record<string, string> = {}) =>
  new MirrorNames({ 'source.cluster.alias': 'east', 'target.cluster.alias': 'west', ...config })

describe('MirrorNames', () => {
  it('leaves out internal topics and those that came from the target', () => {
    const copied = ['orders', 'hub.orders', 'orders.west', 'heartbeats', 'shop.internal']
    const others = ['west.orders', 'hub.west.orders', 'west.heartbeats', '__consumer_offsets', 'a.replica']
    const internal = ['mm2-offsets.hub.internal', 'hub.checkpoints.internal']
    expect([...copied, ...others, ...internal].filter((name) => namesOf().copiesTopic(name))).toEqual(copied)
  })

  it('copies heartbeats with a prefix, whatever the policy and the selection', () => {
    const names = namesOf({ 'replication.policy.class': IDENTITY_POLICY, topics: 'orders, west.*' })
    expect(
      ['orders', 'east.heartbeats', 'west.a', 'heartbeats', 'b'].map((name) => names.toSourceTopic(name)),
    ).toEqual(['orders', 'heartbeats', 'west.a', null, null])
  })

  it('uses the separator and the location in the names of internal topics', () => {
    const config = { 'replication.policy.separator': '_', 'offset-syncs.topic.location': 'target' }
    expect(namesOf()).toMatchObject({ offsetSyncsTopic: 'mm2-offset-syncs.west.internal' })
    expect(namesOf(config)).toMatchObject({
      offsetSyncsTopic: 'mm2-offset-syncs_east_internal',
      checkpointsTopic: 'east_checkpoints_internal',
    })
    const dotted = namesOf({ ...config, 'replication.policy.internal.topic.separator.enabled': 'false' })
    expect([dotted.checkpointsTopic, dotted.toRemoteTopic('a')]).toEqual([
      'east.checkpoints.internal',
      'east_a',
    ])
  })

  it('explains a selected topic that is not copied, unless it came from the target', () => {
    const list = (...names: string[]) => new Map(names.map((name) => [name, null]))
    const source = list('eu.west.sales', 'west.orders', 'west.heartbeats', 'west.checkpoints.internal')
    const explain = (config = {}) => namesOf(config).explainSkippedTopics(source, list('orders')).join()
    expect(explain()).toMatch(/^eu.west.sales is not copied[^,]*,[^,]*,[^,]*$/)
    expect(explain({ topics: 'west.orders' })).toMatch(/^west.orders is not copied/)
    expect(explain({ 'topics.exclude': 'eu.*' })).toBe('')
    expect(explain({ 'replication.policy.class': IDENTITY_POLICY })).toBe('')
    expect(namesOf({ topics: 'orders, ordrs, pay.*' }).explainAbsentTopics(list('orders'))).toEqual([
      'east lists no topic named ordrs.',
    ])
  })

  it('takes a topic for a copy only if its original exists and a mirror has left its topics', () => {
    const list = (...names: string[]) => new Map(names.map((name) => [name, null]))
    const topics = ['eu.west.orders', 'west.orders', 'west.sales']
    const find = (traces: string[], config = {}) =>
      namesOf(config)
        .findMistakenCopies(list(...topics, ...traces), list('orders'))
        .map(({ topic }) => topic)
    expect(find([])).toEqual(topics)
    expect(find(['eu.checkpoints.internal', 'west.heartbeats'])).toEqual(['west.sales'])
    expect(find(['mm2-loupe-routes.internal'])).toEqual(['eu.west.orders', 'west.sales'])
    expect(find([], { 'topics.exclude': '.*west.*' })).toEqual([])
    expect(find([], { 'target.cluster.alias': 'dr' })).toEqual([])
  })

  it('tells a selected topic from the heartbeats that are copied in any case', () => {
    const topics = ['heartbeats', 'hub.heartbeats', 'iot.heartbeats']
    const names = namesOf({ topics: 'heartbeats, iot.*' })
    expect(topics.filter((topic) => names.selectsTopic(topic))).toEqual(['iot.heartbeats'])
  })

  it('names the listed topics and groups that only a default excludes', () => {
    const config = { topics: 'orders, db.replica', groups: 'shop, connect-s3' }
    expect(namesOf(config).exclusionWarnings.map((text) => text.split(' ')[0])).toEqual([
      'db.replica',
      'connect-s3',
    ])
    expect(namesOf({ ...config, 'topics.exclude': 'db.*', 'groups.exclude': '' }).exclusionWarnings).toEqual(
      [],
    )
  })

  it('reads empty lists and former names', () => {
    expect(namesOf({ topics: '' }).copiesTopic('orders')).toBe(false)
    expect(namesOf({ 'groups.exclude': '' }).copiesGroup('connect-a')).toBe(true)
    expect(namesOf().copiesGroup('connect-a')).toBe(false)
    expect(namesOf({ 'topics.blacklist': 'ord.*' }).copiesTopic('orders')).toBe(false)
  })

  it('finds the role of a class', () => {
    const classes = ['MirrorSource', 'org.apache.kafka.connect.mirror.MirrorHeartbeatConnector', 'Source']
    expect(classes.map((name) => findMirrorRole({ 'connector.class': name }))).toEqual([
      'source',
      'heartbeat',
      null,
    ])
  })
})
