import { KafkaClient } from '../../client/library.ts'
import type { OpenClient } from '../../ecosystem/connect/tasks/kafka-clients.ts'
import { createClientRuntime } from '../client-runtime.ts'

/** Creates a client for the cluster that Java properties describe. */
export const openClient: OpenClient = ({ client, access }) =>
  new KafkaClient({ ...client, runtime: createClientRuntime(access) })
