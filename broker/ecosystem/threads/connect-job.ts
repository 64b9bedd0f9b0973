/** The entry point of a Connect job, as a thread or as a process. The first message is the job, and the next one stops it. */
import { parentPort } from 'node:worker_threads'
import { createClientRuntime, type InternalAccess } from '../../launch/internal-access.ts'
import { tcpNetwork } from '../../node/node-network.ts'
import { openClient } from '../../node/open-client.ts'
import { runJob, toFailure } from '../connect/tasks/run-job.ts'
import type { Job, JobMessage } from '../connect/tasks/task-messages.ts'

const stop = new AbortController()
const send = (message: JobMessage) =>
  void (parentPort === null ? process.send?.(message) : parentPort.postMessage(message))

function handleMessage(message: 'stop' | { readonly job: Job; readonly access: InternalAccess }): void {
  if (message === 'stop') return stop.abort()
  const { job, access } = message
  process.on('uncaughtException', (error) =>
    send({ type: 'ended', failure: toFailure(error, 'secrets' in job ? job.secrets : []) }),
  )
  void runJob(job, {
    bootstrapServers: access.bootstrapServers,
    runtime: createClientRuntime(access.credentials),
    network: tcpNetwork,
    openClient,
    signal: stop.signal,
    send,
  })
}

parentPort?.on('message', handleMessage)
if (parentPort === null) {
  process.on('message', handleMessage)
  process.on('disconnect', () => process.exit(1))
  process.on('SIGINT', () => {}) // Ctrl-C reaches all processes, but the worker must stop its tasks in order
}
