import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeCluster } from '../../protocol/generated/describe-cluster.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('DescribeCluster', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 3 })
  })
  afterAll(() => cluster.stop())

  const sendDescribeCluster = (request: object, version: number) =>
    cluster.call(describeCluster, request, { version })

  it.each([0, 1, 2])('returns the brokers, and a broker id as the controller id, in v%i', async (version) => {
    const response = await sendDescribeCluster({}, version)
    expect(response).toMatchObject({ errorCode: 0, clusterId: 'memory-cluster-000000A' })
    expect(response.brokers.map(({ brokerId, port }) => [brokerId, port])).toEqual(
      [1, 2, 3].map((brokerId) => [brokerId, cluster.portOf(brokerId)]),
    )
    expect([1, 2, 3]).toContain(response.controllerId)
  })

  it('returns the authorized operations only if the request asks for them', async () => {
    expect((await sendDescribeCluster({}, 1)).clusterAuthorizedOperations).toBe(-2_147_483_648)
    const response = await sendDescribeCluster({ includeClusterAuthorizedOperations: true }, 1)
    expect(response.clusterAuthorizedOperations).toBe(8_096)
  })

  it('rejects the controller endpoint type and unknown endpoint types', async () => {
    expect(errorNameOf((await sendDescribeCluster({ endpointType: 2 }, 1)).errorCode)).toBe(
      'MISMATCHED_ENDPOINT_TYPE',
    )
    expect(errorNameOf((await sendDescribeCluster({ endpointType: 9 }, 2)).errorCode)).toBe(
      'UNSUPPORTED_ENDPOINT_TYPE',
    )
  })
})
