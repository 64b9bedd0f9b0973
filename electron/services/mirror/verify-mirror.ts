/** Compares the records of both sides of a mirror, one partition after another. */

import { assert, describeError, partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { incomplete } from '#contract/caveat'
import type { Difference, Verification } from '#contract/kafka/mirror'
import { checkSchemaIds } from './check-schema-ids.ts'
import { findGaps, findOpenTransactions } from './find-gaps.ts'
import { MAX_COMPARED_OFFSETS, readFingerprints, readTraits, type TopicTraits } from './fingerprints.ts'
import { type Fingerprint, judgeRecords, type Verdict } from './match-records.ts'
import type { MirrorView } from './mirror-view.ts'
import { createPace } from './pace.ts'
import { explainUnseenCopy, NO_BOUNDS, onSide, readBounds, readTopics } from './read-sides.ts'
import type { Bounds } from './worker-contract.ts'

/** The counts go on beyond it. */
const MAX_DIFFERENCES = 1_000
const TOO_MANY = incomplete('limited', `Only the first ${MAX_DIFFERENCES} differences are listed.`)

interface Comparison extends TopicPartition, TopicTraits {
  readonly source: Bounds
  readonly target: Bounds
  readonly counts: Record<Verdict, number>
}

export async function* verifyMirror(view: MirrorView): AsyncGenerator<Verification> {
  const [source, target] = await Promise.all([readTopics(view, 'source'), readTopics(view, 'target')])
  // In this order, the target contains all that is reported as copied, and the source all that the target contains.
  await onSide(view, view.names.offsetSyncsSide, () => view.readSyncs())
  const remoteBounds = await readBounds(view, 'target', target.partitions)
  const bounds = await readBounds(view, 'source', source.partitions)
  const traitsOf = await readTraits(view, {
    source: [...source.counts.keys()],
    target: [...target.counts.keys()],
  })
  const report: Verification = {
    isDone: false,
    progressRatio: 0,
    topics: [],
    differences: [],
    findings: [
      ...findGaps(view, { topics: source, bounds }),
      ...(await checkSchemaIds(view, source)),
      ...(await findOpenTransactions(view, { topics: source, bounds }, { waits: true })).findings,
    ],
    caveats: [...source.caveats],
  }
  if (view.call.config['transforms']?.trim())
    report.findings.push({
      level: 'warning',
      text: 'The mirror has transforms, so copies can differ on purpose.',
    })
  const isDue = createPace()
  let doneCount = 0
  for (const [topic, partitionCount] of source.counts) {
    if (target.mayHideTopics && !target.counts.has(topic)) {
      report.caveats.push(incomplete('hidden', `${topic} is not compared: ${explainUnseenCopy(view, topic)}`))
      doneCount += partitionCount
      continue
    }
    const counts = {
      topic,
      equal: 0,
      missing: 0,
      different: 0,
      duplicate: 0,
      extra: 0,
      pending: 0,
      expired: 0,
    }
    report.topics.push(counts)
    const remoteCount = target.counts.get(topic) ?? 0
    if (remoteCount < partitionCount) {
      const text = `${view.names.toRemoteTopic(topic)} has ${remoteCount} of the ${partitionCount} partitions of ${topic}.`
      report.findings.push({ level: 'error', text })
    }
    for (let partition = 0; partition < Math.max(partitionCount, remoteCount); partition += 1) {
      if (isDue()) yield { ...report, progressRatio: doneCount / source.partitions.length }
      if (partition < partitionCount) doneCount += 1
      const key = partitionKey({ topic, partition })
      const sides = {
        source: partition < partitionCount ? bounds.get(key) : NO_BOUNDS,
        target: partition < remoteCount ? remoteBounds.get(key) : NO_BOUNDS,
      }
      const omit = (reason: string) => {
        view.signal.throwIfAborted()
        report.caveats.push(incomplete('unreadable', `${topic}-${partition} is not compared: ${reason}`))
      }
      if (sides.source === undefined || sides.target === undefined) omit('its leader does not answer.')
      else
        await comparePartition(
          view,
          { topic, partition, source: sides.source, target: sides.target, counts, ...traitsOf(topic) },
          report,
        ).catch((error: unknown) => omit(describeError(error)))
    }
  }
  assert(doneCount === source.partitions.length, 'each partition is compared or reported')
  yield { ...report, isDone: true, progressRatio: 1 }
}

async function comparePartition(
  view: MirrorView,
  comparison: Comparison,
  report: Verification,
): Promise<void> {
  const { topic, partition, counts, isCompacted } = comparison
  const { start, highWatermark: end } = comparison.source
  const remoteEnd = comparison.target.highWatermark
  const position = view.findPosition(comparison)
  const copiedEnd = Math.max(start, position?.latest ?? start + remoteEnd - comparison.target.start)
  const to = Math.min(end, copiedEnd + MAX_COMPARED_OFFSETS)
  const from = Math.max(start, Math.min(end, copiedEnd) - MAX_COMPARED_OFFSETS)
  const remoteFrom = Math.max(comparison.target.start, remoteEnd - 2 * MAX_COMPARED_OFFSETS)
  const { source, target } = await readFingerprints(view, {
    source: { ...comparison, ...comparison.source, from, to },
    target: {
      ...comparison,
      ...comparison.target,
      from: remoteFrom,
      to: remoteEnd,
    },
  })
  const isLimited = from > start || remoteFrom > comparison.target.start
  if (isLimited)
    report.caveats.push(
      incomplete(
        'limited',
        `In ${topic}-${partition}, only the newest ${MAX_COMPARED_OFFSETS} copied offsets are compared.`,
      ),
    )
  const verdicts = judgeRecords(
    { source, target },
    {
      confirmedOffset: position?.confirmed ?? 0,
      isCompacted,
      isSourceCut: from > 0,
      isTargetCut: remoteFrom > 0,
    },
  )
  counts.pending += end - to
  const add = (records: readonly Fingerprint[], ofRecords: readonly (Verdict | null)[]) => {
    let open: Difference | undefined
    for (const [index, { offset }] of records.entries()) {
      const kind = ofRecords[index] ?? null
      // At the limit, a record before the first pair has not expired: its partner was not read.
      if (kind !== null && !(isLimited && kind === 'expired')) counts[kind] += 1
      if (kind === null || kind === 'equal' || kind === 'pending' || kind === 'expired') open = undefined
      else if (open?.kind === kind) Object.assign(open, { lastOffset: offset, count: open.count + 1 })
      else if (report.differences.length < MAX_DIFFERENCES) {
        const remoteTopic = view.names.toRemoteTopic(topic)
        open = { kind, topic, remoteTopic, partition, firstOffset: offset, lastOffset: offset, count: 1 }
        report.differences.push(open)
      } else {
        open = undefined
        if (!report.caveats.includes(TOO_MANY)) report.caveats.push(TOO_MANY)
      }
    }
  }
  add(source, verdicts.source)
  add(target, verdicts.target)
}
