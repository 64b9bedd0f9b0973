/** Starts the jobs of a Connect worker, each in a thread or process. */
import { describeError } from '../../base/index.ts'
import type { LaunchJob } from '../../ecosystem/connect/server.ts'
import { CLUSTER_WORKERS, launchProcess, launchThread } from '../../system/index.ts'
import type { InternalAccess } from '../internal-access.ts'

/** The jobs reach the worker's cluster with `access`. */
export function createLauncher(access: InternalAccess): LaunchJob {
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
      return {
        whenExited,
        stop: () => send('stop'),
        note: (note) => send({ note }),
        kill: () => void child.kill('SIGKILL'),
      }
    }
    // With a small heap, a mirror spends a third of its time on full collections that only free buffers.
    const isMirror =
      job.type === 'task' && /MirrorSource(Connector)?$/.test(job.config['connector.class'] ?? '')
    const thread = launchThread(
      { ...CLUSTER_WORKERS.connectJob, ...(isMirror ? { heap: 'reader' } : {}) },
      options,
    ).on('message', onMessage)
    let reason = 'its thread has exited.'
    thread.on('error', (error) => (reason = describeError(error)))
    thread.postMessage({ job, access })
    return {
      whenExited: new Promise((resolve) => thread.on('exit', () => resolve(reason))),
      stop: () => thread.postMessage('stop'),
      note: (note) => thread.postMessage({ note }),
      kill: () => void thread.terminate(),
    }
  }
}
