/** The entry point of Kafka Connect's thread. It starts a thread or process for each job. */
import { describeError } from '../base/logger.ts'
import { launchProcess, launchThread } from '../cluster/launch.ts'
import { CLUSTER_WORKERS } from '../cluster/worker-entries.ts'
import { openConnect } from '../ecosystem/connect/open-connect.ts'
import type { LaunchJob } from '../ecosystem/connect/tasks/task-messages.ts'
import type { InternalAccess } from '../internal-access.ts'
import { tcpNetwork } from './node-network.ts'
import { runService } from './run-service.ts'

await runService('Connect', (context, { bootstrapServers, credentials, connect = {} }) =>
  openConnect(context, {
    options: connect,
    network: tcpNetwork,
    launch: createLauncher({ bootstrapServers, credentials }),
  }),
)

function createLauncher(access: InternalAccess): LaunchJob {
  return (job, { needsProcess, onMessage }) => {
    const options = { name: 'connect-job' }
    if (needsProcess) {
      const child = launchProcess(CLUSTER_WORKERS.connectJob, options).on('message', onMessage)
      const whenExited = new Promise<string>((resolve) => {
        child.on('error', (error) => resolve(describeError(error)))
        child.on('close', (code, signal) =>
          resolve(
            signal === null
              ? `its process exited with code ${code}.`
              : `its process ended with ${signal}, as it does without memory.`,
          ),
        )
      })
      const send = (message: object | string) => void child.send(message, () => {}) // `whenExited` reports a dead process
      send({ job, access })
      return { whenExited, stop: () => send('stop'), kill: () => void child.kill('SIGKILL') }
    }
    const thread = launchThread(CLUSTER_WORKERS.connectJob, options).on('message', onMessage)
    let reason = 'its thread has exited.'
    thread.on('error', (error) => (reason = describeError(error)))
    thread.postMessage({ job, access })
    return {
      whenExited: new Promise((resolve) => thread.on('exit', () => resolve(reason))),
      stop: () => thread.postMessage('stop'),
      kill: () => void thread.terminate(),
    }
  }
}
