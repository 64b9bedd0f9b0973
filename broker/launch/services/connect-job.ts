/** The entry point of a Connect job, as a thread or as a process. The first message is the job, and later ones change a note or stop it. */

import { parentPort } from 'node:worker_threads'
import { createClientRuntime } from '../../client/index.ts'
import {
  applyNote,
  type Job,
  type JobMessage,
  type Note,
  runJob,
  toFailure,
} from '../../ecosystem/connect/server.ts'
import { tcpNetwork, trimHeapWhenCalm } from '../../system/index.ts'
import { type InternalAccess } from '../internal-access.ts'
import { openClient } from './open-client.ts'

const stop = new AbortController()
const notes = new Map<string, string>()
const send = (message: JobMessage) => {
  if (parentPort === null) process.send?.(message)
  else parentPort.postMessage(message)
}

function handleMessage(
  message: 'stop' | { readonly note: Note } | { readonly job: Job; readonly access: InternalAccess },
): void {
  if (message === 'stop') return stop.abort()
  if ('note' in message) return applyNote(notes, message.note)
  const { job, access } = message
  for (const note of job.type === 'task' ? job.notes : []) applyNote(notes, note)
  process.on('uncaughtException', (error) =>
    send({ type: 'ended', failure: toFailure(error, 'secrets' in job ? job.secrets : []) }),
  )
  void runJob(job, {
    bootstrapServers: access.bootstrapServers,
    runtime: createClientRuntime(access.credentials),
    network: tcpNetwork,
    openClient,
    signal: stop.signal,
    notes,
    send,
  })
}

trimHeapWhenCalm()
parentPort?.on('message', handleMessage)
if (parentPort === null) {
  process.on('message', handleMessage)
  process.on('disconnect', () => process.exit(1))
  process.on('SIGINT', () => {}) // Ctrl-C reaches all processes, but the worker must stop its tasks in order
}
