import { type Profiler, Session } from 'node:inspector'

/** Limits the disk space that the benchmark uses. */
export const RETENTION_CONFIGS = {
  'log.segment.bytes': '100000000',
  'log.retention.bytes': '100000000',
  'log.retention.check.interval.ms': '1000',
  'log.initial.task.delay.ms': '0',
  'log.segment.delete.delay.ms': '0',
}

/** Profiles the broker's worker thread while `task` runs. The process must have exactly one worker thread. */
export async function profileWorker(task: () => Promise<void>): Promise<Profiler.Profile> {
  const session = new Session()
  session.connect()
  const sessionId = await new Promise<string>((resolve) => {
    session.once('NodeWorker.attachedToWorker', ({ params }) => resolve(params.sessionId))
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false })
  })
  const send = (method: string, params = {}) =>
    new Promise<{ readonly profile: Profiler.Profile }>((resolve) => {
      session.once('NodeWorker.receivedMessageFromWorker', (reply) =>
        resolve(JSON.parse(reply.params.message).result),
      )
      session.post('NodeWorker.sendMessageToWorker', {
        sessionId,
        message: JSON.stringify({ id: 1, method, params }),
      })
    })
  await send('Profiler.enable')
  await send('Profiler.setSamplingInterval', { interval: 250 })
  await send('Profiler.start')
  await task()
  const { profile } = await send('Profiler.stop')
  session.disconnect()
  return profile
}

/** The percentage of non-idle profiler samples that fall in the measured code, including the functions that it calls. */
export function shareOfProfile(
  { nodes }: Profiler.Profile,
  isMeasured: (frame: Profiler.ProfileNode['callFrame']) => boolean,
): number {
  const measuredNodeIds = new Set<number>()
  let busySampleCount = 0
  let measuredSampleCount = 0
  for (const { id, callFrame, hitCount = 0, children = [] } of nodes) {
    if (callFrame.functionName !== '(idle)') busySampleCount += hitCount
    if (!measuredNodeIds.has(id) && !isMeasured(callFrame)) continue
    measuredSampleCount += hitCount
    for (const child of children) measuredNodeIds.add(child)
  }
  return (100 * measuredSampleCount) / Math.max(1, busySampleCount)
}
