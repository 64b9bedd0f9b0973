import { createClientRuntime, KafkaClient } from '../../client/index.ts'
import type { OpenClient } from '../../ecosystem/connect/server.ts'

/** Creates a client for the cluster that Java properties describe. */
export const openClient: OpenClient = ({ client, access }) =>
  new KafkaClient({ ...client, runtime: createClientRuntime(access) })
