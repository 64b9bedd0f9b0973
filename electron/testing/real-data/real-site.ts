/** A cluster with the topics that real producers wrote, and an app that is connected to it. */
import { TEST_CLUSTER_CONFIGS } from '#broker/testing/start-test-cluster'
import { startCluster } from '../../library.ts'
import type { SqlOptions } from '../../services/sql/sql-service.ts'
import { openSqlFixture } from '../sql-fixture.ts'
import { loadRealData } from './real-data.ts'

export async function openRealSite(sqlOptions?: SqlOptions) {
  const cluster = await startCluster({ brokers: 1, schemaRegistry: true, configs: TEST_CLUSTER_CONFIGS })
  const app = await openSqlFixture(cluster, sqlOptions)
  await loadRealData(app.client, cluster.schemaRegistry ?? '')
  return { cluster, app, close: () => app.close().then(() => cluster.stop()) }
}
