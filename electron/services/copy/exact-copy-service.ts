/**
 * The methods of the `exactCopy` service that read a source. A worker thread does the work, and keeps the plans.
 *
 * The thread reads stored batches into a `.loupe` file (`broker/server/loupe-file/`). `broker/launch/load-copy.ts` then
 * has the brokers of a local cluster append them at their original offsets.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { BoundedCache } from '#broker/base'
import type { AppServices } from '#contract'
import type { MaskingRules } from '#contract/app/settings'
import { AppError } from '#contract/errors'
import type { CopySummary, ExactCopyPlan, MaskingChoices } from '#contract/kafka/exact-copy'
import type { PayloadFormats } from '#contract/payload-formats'
import { ConnectionId } from '#contract/values'
import { describeCopy } from '#logic/copies/describe-copy'
import type { ClusterAccess } from '../../engines/cluster/index.ts'
import { type exactContract, MAX_PLANS, type RunCall } from '../../engines/copy/index.ts'
import { findDownloadsFolder } from '../../runtime/export-file.ts'
import type { JobContext, JobRunner } from '../../runtime/job-runner.ts'
import type { ServiceThread } from '../../runtime/service-thread.ts'

const MAX_RESULTS = 50

type Service = AppServices['exactCopy']

export interface ExactCopyParts {
  readonly access: ClusterAccess & { profileOf(id: ConnectionId): { readonly name: string } }
  readonly jobs: JobRunner
  readonly thread: ServiceThread<typeof exactContract>
  readonly readRules: () => MaskingRules
  readonly readFormats: (connectionId: ConnectionId, topic: string) => Promise<PayloadFormats>
  /** The methods that start local clusters from files. */
  readonly clusters: Pick<Service, 'describe' | 'open' | 'origin' | 'startAgain'> & {
    readonly checkRoom: () => void
  }
}

export function createExactCopyService(parts: ExactCopyParts): Service {
  const { access, jobs, thread, readRules } = parts
  const { checkRoom, ...clusters } = parts.clusters
  const plans = new BoundedCache<string, ExactCopyPlan & { readonly sourceId: ConnectionId }>(MAX_PLANS)
  const results = new BoundedCache<string, Awaited<ReturnType<Service['result']>>>(MAX_RESULTS)
  const toCall = async ({
    sourceId,
    planId,
    ...choices
  }: MaskingChoices & { readonly sourceId: ConnectionId; readonly planId: string }) => {
    const plan = plans.get(planId)
    if (plan?.sourceId !== sourceId)
      throw new AppError('not-found', 'The plan of the copy has expired. Start the copy again.')
    const formats = []
    for (const { name } of plan.topics) formats.push([name, await parts.readFormats(sourceId, name)] as const)
    return { planId, address: access.address(sourceId), rules: readRules(), choices, formats }
  }
  const write = async (call: RunCall, { signal, report }: JobContext): Promise<CopySummary> => {
    for await (const { done, total, wait, summary } of (await thread.client()).exact.run(call, { signal })) {
      if (summary !== undefined) return summary
      report({ done, total, unit: 'offsets', text: wait })
    }
    throw new AppError('cancelled', 'The copy was stopped.')
  }
  const writeToCluster = async (call: Omit<RunCall, 'path'>, context: JobContext) => {
    const folder = await fs.promises.mkdtemp(path.join(os.tmpdir(), 'loupe-copy-'))
    try {
      const summary = await write({ ...call, path: path.join(folder, 'copy.loupe') }, context)
      context.report({ done: 0, unit: 'offsets', text: 'Starting the local cluster…' })
      const cluster = await clusters.open({ path: summary.path }, context)
      const origin = await clusters.origin(
        { connectionId: ConnectionId.parse(cluster.connectionId) },
        context,
      )
      return { summary: origin ?? summary, cluster }
    } finally {
      await fs.promises.rm(folder, { recursive: true, force: true })
    }
  }
  return {
    ...clusters,
    plan: async ({ sourceId, ...spec }, context) => {
      const address = access.address(sourceId)
      const plan = await (await thread.client()).exact.plan({ spec, address }, context)
      plans.set(plan.id, { ...plan, sourceId })
      return plan
    },
    preview: async (input, context) => (await thread.client()).exact.preview(await toCall(input), context),
    start: async ({ file, isMasked, ...input }, { signal }) => {
      const { rules, ...planned } = await toCall(input)
      signal.throwIfAborted()
      if (!isMasked && planned.address.masking !== undefined)
        throw new AppError(
          'invalid-input',
          'Masking is on, so the copy must be masked. Turn masking off in the app first.',
        )
      const target = file && checkTarget(file)
      if (target === null) checkRoom()
      const sourceName = access.profileOf(input.sourceId).name
      const hasRules =
        isMasked && (rules.fields.length + rules.patterns.length > 0 || input.exceptFields !== null)
      const call = { ...planned, rules: hasRules ? rules : null, sourceName }
      const { id } = jobs.start({
        connectionId: input.sourceId,
        title: `Reproduce ${sourceName} in ${target === null ? 'a local cluster' : path.basename(target)}`,
        run: async (context) => {
          const result =
            target === null
              ? await writeToCluster(call, context)
              : { summary: await write({ ...call, path: target }, context), cluster: null }
          results.set(id, result)
          return describeCopy(result.summary)[0] ?? ''
        },
      })
      return { jobId: id }
    },
    result: async ({ jobId }) => {
      const result = results.get(jobId)
      if (result === undefined) throw new AppError('not-found', 'This job did not create a copy.')
      return result
    },
  }
}

/** Returns the absolute path. @throws AppError. */
function checkTarget(file: { readonly path: string; readonly overwrites: boolean }): string {
  const target = path.resolve(findDownloadsFolder(), file.path.replace(/^~(?=[\\/])/, os.homedir()))
  if (fs.statSync(path.dirname(target), { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new AppError('invalid-input', `The folder ${path.dirname(target)} does not exist.`)
  const existing = fs.statSync(target, { throwIfNoEntry: false })
  if (existing?.isFile() === false) throw new AppError('invalid-input', `${target} is not a file.`)
  if (existing !== undefined && !file.overwrites) throw new AppError('already-exists', `${target} exists.`)
  return target
}
