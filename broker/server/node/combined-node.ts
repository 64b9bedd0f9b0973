/**
 * A node with both roles: a controller and a broker in one process. Each role has its own listener. The broker
 * connects to the quorum over TCP, just as it would from a separate node.
 */
import { type Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { startBrokerNode } from './broker-node.ts'
import { startControllerNode } from './controller-node.ts'
import type { NodeOptions, RunningNode } from './node-options.ts'

/** The subfolder of the node's data directory that contains the metadata log (`metadata.log.dir`). */
const METADATA_FOLDER = 'metadata'

/**
 * Starts the controller, then the broker. Resolves when both are ready to serve requests. On failure, rejects with
 * KafkaError, DiskError or NetworkError.
 */
export async function startCombinedNode(
  runtime: Runtime,
  options: NodeOptions,
  logger: Logger,
): Promise<RunningNode> {
  const resources = new AsyncDisposableStack()
  const localController = options.controllers.find(({ nodeId }) => nodeId === options.nodeId)
  try {
    const controller = await startControllerNode(
      runtime,
      {
        ...options,
        port: localController?.port ?? 0,
        dataDirectory: runtime.disk.join(options.dataDirectory, METADATA_FOLDER),
      },
      logger.child('controller'),
    )
    resources.defer(() => controller.stop())
    const broker = await startBrokerNode(runtime, options, logger.child('broker'))
    return {
      port: broker.port,
      listenerPorts: broker.listenerPorts,
      recordsIn: () => broker.recordsIn(),
      metricsSnapshot: () => ({
        ...broker.metricsSnapshot(),
        leadership: controller.metricsSnapshot().leadership,
      }),
      stop: async (stopOptions) => {
        await broker.stop(stopOptions)
        await resources.disposeAsync()
      },
    }
  } catch (error) {
    await resources.disposeAsync()
    throw error
  }
}
