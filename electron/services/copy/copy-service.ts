/** The `copy` service. It keeps the list of copies; a worker thread plans and runs them. */

import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { type Clock, describeError, type Logger, raceAbort } from '#broker/base'
import type { AppServices } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import type { MaskingRules } from '#contract/app/settings'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { CopyPlan, CopySpec, FileTarget } from '#contract/kafka/copy'
import type { ScanInput } from '#contract/kafka/messages'
import { type ConnectionId, withoutVariant } from '#contract/values'
import { checkShadowedNames } from '#logic/filter/shadowed-names'
import { settleTypedTexts } from '#logic/filter/typed-text'
import type { ClusterAccess } from '../../engines/cluster/index.ts'
import {
  chooseFileFormat,
  type PlanCall,
  type ResolvedSpec,
  workerContract,
} from '../../engines/copy/index.ts'
import type { SchemaCache } from '../../engines/decode/index.ts'
import { APP_WORKERS } from '../../runtime/app-workers.ts'
import { buildExportFilePath } from '../../runtime/export-file.ts'
import { toFileError } from '../../runtime/file-error.ts'
import type { JobRunner } from '../../runtime/job-runner.ts'
import { partialPath } from '../../runtime/partial-path.ts'
import { ServiceThread } from '../../runtime/service-thread.ts'
import { watchValue } from '../../runtime/watch.ts'
import { readTopicFormats } from '../../store/topic-formats.ts'
import type { WorkspaceStore } from '../../store/workspace-store.ts'
import { CopyJob } from './copy-job.ts'
import { CopyStore, type StoredCopy } from './copy-store.ts'
import { StagedFiles } from './staged-files.ts'

/** Maximum number of finished copies in the list, and of copies that can continue. */
const MAX_FINISHED_COPIES = 50
const MAX_OPEN_COPIES = 100
/** A command needs a few milliseconds from its plan to its start. */
const MAX_PLAN_AGE_MS = 5_000

interface CopyServiceOptions {
  readonly access: Pick<ClusterAccess, 'address'> & { profileOf(id: ConnectionId): ConnectionProfile }
  readonly dataDirectory: string
  /** Stores the formats that the user has selected for a topic. */
  readonly workspace: Pick<WorkspaceStore, 'read'>
  readonly jobs: JobRunner
  /** True in the process of a command. */
  readonly isCommand?: boolean
  readonly masking: () => { readonly maskingRules: MaskingRules; readonly isMasking: boolean }
  readonly exportSql: AppServices['sql']['export']
  readonly scan: AppServices['messages']['scan']
  readonly clock: Clock
  readonly logger: Logger
}

type PlannedCopy = Pick<StoredCopy, 'spec' | 'maskingRules' | 'isScreenMasked' | 'decisions'> & {
  readonly plan: CopyPlan
  readonly copyId: string | undefined
}

export class CopyService {
  readonly #options: CopyServiceOptions
  readonly #thread: ServiceThread<typeof workerContract>
  readonly #store: CopyStore
  readonly #stagedFiles: StagedFiles
  readonly #listeners = new Set<() => void>()
  #schemasFor: SchemaCache | undefined
  #lastPlan: { readonly basis: unknown; readonly planned: PlannedCopy; readonly atMs: number } | null = null
  #loadedCopies: Map<string, CopyJob> | null = null
  /** The SQL result that was staged last. Plans overlap while the user types. */
  #stagedResult: { readonly key: string; readonly filePath: Promise<string> } | null = null

  constructor(options: CopyServiceOptions) {
    this.#options = options
    this.#thread = new ServiceThread({
      entry: APP_WORKERS.copier,
      contract: workerContract,
      logger: options.logger,
    })
    this.#store = new CopyStore(options.dataDirectory, options.logger)
    this.#stagedFiles = new StagedFiles(this.#store.folder)
  }

  get service(): AppServices['copy'] {
    return {
      plan: async (spec, context) => {
        const basis = this.#describeBasis(spec)
        const planned = await this.#plan(spec, context)
        this.#lastPlan = { basis, planned, atMs: this.#options.clock.monotonicMs() }
        const { plan, decisions } = planned
        // The file of a SQL result is written again after a change of the masking, with the same rows.
        return spec.source.type === 'sql' ? plan : { ...plan, sourceId: decisions.sourceId }
      },
      start: async ({ connectionId, confirmation: _confirmation, ...spec }, context) => {
        if (connectionId !== spec.target.connectionId)
          throw new AppError('invalid-input', 'connectionId must be that of the target.')
        return { id: (await this.#start(spec, context)).id }
      },
      export: async (spec, context) => {
        const {
          id,
          spec: { target },
        } = await this.#start(spec, context)
        return { id, filePath: target.type === 'file' ? target.path : '' }
      },
      watch: ({ commandCopyId }, { signal }) => {
        if (commandCopyId !== undefined) this.#tieToCommand(this.#require(commandCopyId), signal)
        return watchValue(
          () => [...this.#copies.values()].map(({ view }) => view),
          (listener) => {
            this.#listeners.add(listener)
            return () => void this.#listeners.delete(listener)
          },
          signal,
        )
      },
      get: async ({ id }) => {
        const { spec, decisions } = this.#require(id).stored
        const saved = this.#store.checkpoints(id).value
        const skipped = saved?.skipped.slice(0, saved.committed.progress.counts.skipped) ?? []
        return { spec, file: decisions.fileLayout ?? null, skipped }
      },
      schema: async ({ connectionId, topic, id }) => {
        // Imported here, because it loads all codecs.
        const [{ RegistrySchemas }, { createSchemaCache }] = await Promise.all([
          import('../../engines/copy/schemas/source-schemas.ts'),
          import('../../engines/decode/schema-decoders.ts'),
        ])
        this.#schemasFor ??= createSchemaCache(this.#options.clock, null)
        const decoders = this.#schemasFor(this.#options.access.address(connectionId), topic)
        if (decoders === null) throw new AppError('not-found', 'The connection has no schema registry.')
        const schemas = new RegistrySchemas(decoders, topic, {})
        await schemas.load(id)
        return schemas.loadPortable(id)
      },
      control: async ({ id, action }) => {
        const copy = this.#require(id)
        if (action === 'resume') this.#checkWritable(copy.stored.spec)
        if (action !== 'remove') copy.steer(action === 'resume' ? 'run' : action)
        else if (copy.isFinished) this.#remove(id)
        else throw new AppError('invalid-input', 'Cancel the copy first.')
        return {}
      },
      adjust: async ({ id, ...change }) =>
        this.#require(id)
          .adjust(change)
          .then(() => ({})),
      discardUpload: ({ uploadId }) => this.#stagedFiles.remove(uploadId, this.#usedPaths).then(() => ({})),
      upload: async ({ uploadId, name, base64 }) => {
        const filePath = this.#stagedFiles.pathOf(uploadId, name)
        await this.#stagedFiles.append(filePath, Buffer.from(base64, 'base64'))
        return { path: filePath }
      },
    }
  }

  /** Continues the copies that were running when the app ended, and lists the paused ones as jobs. */
  async resumeInterrupted(): Promise<void> {
    const warn = (error: unknown) =>
      this.#options.logger.warn('could not continue a copy', { error: describeError(error) })
    const resume = async (copy: CopyJob) =>
      copy.view.state === 'paused' &&
      copy.steer(copy.isInterrupted && !copy.stored.isFromCommand ? 'run' : 'pause')
    await this.#removeOld()
      .then(() => Promise.all([...this.#copies.values()].map((copy) => resume(copy).catch(warn))))
      .catch(warn)
  }

  /** Returns the copies that read or write a connection, and have not ended or failed. */
  listUses(connectionId: ConnectionId) {
    const isOnConnection = (end: ResolvedSpec['source' | 'target']) =>
      end.type === 'topic' && withoutVariant(end.connectionId) === connectionId
    return [...this.#copies.values()]
      .filter(
        ({ isFinished, stored: { spec, state } }) =>
          !isFinished && state !== 'failed' && [spec.source, spec.target].some(isOnConnection),
      )
      .map((copy) => ({ id: copy.stored.id, title: copy.stored.title, stop: () => copy.steer('cancel') }))
  }

  async dispose(): Promise<void> {
    await Promise.all([...(this.#loadedCopies?.values() ?? [])].map((copy) => copy.close()))
    await this.#thread.dispose()
  }

  get #copies(): Map<string, CopyJob> {
    this.#loadedCopies ??= new Map(this.#store.load().map((stored) => [stored.id, this.#createJob(stored)]))
    return this.#loadedCopies
  }

  /** A command that hands its copy to the app cannot stop it after a kill, so the end of its stream does. */
  #tieToCommand(copy: CopyJob, signal: AbortSignal): void {
    copy.markAsFromCommand()
    if (this.#options.isCommand === true) return
    signal.addEventListener('abort', () => {
      if (['running', 'waiting'].includes(copy.view.state)) copy.steer('pause')
    })
  }

  async #plan(
    { writePlan, ...input }: CopySpec & Pick<PlanCall, 'writePlan'>,
    context: CallContext,
  ): Promise<PlannedCopy> {
    const scan = (probe: ScanInput) => this.#options.scan(probe, context)
    if (input.source.type === 'topic')
      await checkShadowedNames({ ...input.source, filters: input.filters }, scan)
    const filters =
      input.source.type === 'topic'
        ? await settleTypedTexts({ ...input.source, filters: input.filters }, scan)
        : input.filters
    const spec = await this.#resolve({ ...input, filters })
    const { maskingRules, isMasking: isScreenMasked } = this.#options.masking()
    const settings = { spec, maskingRules, isScreenMasked }
    const { copier } = await this.#thread.client()
    const { source, target } = spec
    const isProduction = (end: typeof source | typeof target) =>
      end.type === 'topic' && this.#options.access.profileOf(end.connectionId).environment === 'production'
    const leavesProduction = isProduction(source) && !isProduction(target)
    return {
      ...settings,
      ...(await copier.plan({ ...this.#createCall(settings), leavesProduction, writePlan }, context)),
    }
  }

  /** Returns what a plan depends on in this process. */
  #describeBasis({ writePlan: _writePlan, ...spec }: CopySpec & Pick<PlanCall, 'writePlan'>): unknown {
    return [spec, this.#options.masking()]
  }

  /** Returns the last plan if it is a recent one for this copy. A plan contains the id of its copy, so it is used only once. */
  #takeLastPlan(spec: CopySpec): PlannedCopy | null {
    const last = this.#lastPlan
    if (last === null || !isDeepStrictEqual(last.basis, this.#describeBasis(spec))) return null
    this.#lastPlan = null
    return this.#options.clock.monotonicMs() - last.atMs <= MAX_PLAN_AGE_MS ? last.planned : null
  }

  async #start(
    {
      resumes,
      plannedSourceId,
      isJustPlanned,
      ...input
    }: CopySpec &
      Pick<
        Parameters<AppServices['copy']['export']>[0],
        'writePlan' | 'resumes' | 'plannedSourceId' | 'isJustPlanned'
      >,
    context: CallContext,
  ): Promise<StoredCopy> {
    if (resumes !== undefined) return this.#resumeWith(resumes, input)
    if ([...this.#copies.values()].filter(({ isFinished }) => !isFinished).length >= MAX_OPEN_COPIES)
      throw new AppError(
        'invalid-input',
        `${MAX_OPEN_COPIES} copies are not finished. Cancel some of them first.`,
      )
    const { plan, copyId, ...definition } =
      (isJustPlanned ? this.#takeLastPlan(input) : null) ??
      (await raceAbort(this.#plan(input, context), context.signal))
    if (typeof plannedSourceId === 'string' && plannedSourceId !== definition.decisions.sourceId)
      throw new AppError(
        'invalid-input',
        `${nameOf(input.source)} has ${input.source.type === 'topic' ? 'been replaced' : 'changed'} since the preview. Nothing was written. Check the new preview.`,
      )
    if (plan.problem !== null) throw new AppError('invalid-input', `${plan.problem} Nothing was written.`)
    const { spec } = definition
    const stored: StoredCopy = {
      ...definition,
      id: copyId ?? randomUUID(),
      title: formatTitle(spec),
      state: 'running',
      isFromCommand: this.#options.isCommand === true,
      message: null,
      startedAtMs: this.#options.clock.nowMs(),
    }
    if (spec.target.type === 'file') reserveFile(spec.target.path)
    try {
      this.#store.create(stored)
      const copy = this.#createJob(stored)
      this.#copies.set(stored.id, copy)
      copy.steer('run')
    } catch (error) {
      if (spec.target.type === 'file') fs.rmSync(partialPath(spec.target.path), { force: true })
      if (this.#copies.has(stored.id)) this.#remove(stored.id)
      throw error
    }
    await this.#removeOld().catch(() => {}) // the next start tries again
    return stored
  }

  #resumeWith(id: string, { source, target, rules, speed, maxSkipped, allow = [] }: CopySpec): StoredCopy {
    const copy = this.#require(id)
    const { spec, title, message } = copy.stored
    if (copy.isFinished) throw new AppError('invalid-input', `This copy has ended. ${message}`)
    if (nameOf(source) !== nameOf(spec.source) || nameOf(target) !== nameOf(spec.target))
      throw new AppError('invalid-input', `The copy ${id} has a different source or target: ${title}.`)
    if (!rules.every((rule) => spec.rules.some((savedRule) => isDeepStrictEqual(rule, savedRule))))
      throw new AppError(
        'invalid-input',
        'A copy keeps the rules that it started with, so a new or changed rule would have no effect. Resume without it, or start a new copy.',
      )
    const connectionOf = (end: typeof source | typeof target) =>
      end.type === 'topic' ? { connectionId: end.connectionId } : {}
    const choices = target.type === 'topic' && {
      ...(target.timestamps === 'now' && { timestamps: target.timestamps }),
      ...(target.schemas === 'json' && { schemas: target.schemas }),
      ...(target.partitioner !== undefined && { partitioner: target.partitioner }),
      ...(target.keyType !== undefined && { keyType: target.keyType }),
      ...(target.valueType !== undefined && { valueType: target.valueType }),
    }
    const ignoreRules = [...new Set([...(spec.target.ignoreRules ?? []), ...(target.ignoreRules ?? [])])]
    copy.steer('run', {
      ...spec,
      speed,
      maxSkipped,
      allow: [...new Set([...(spec.allow ?? []), ...allow])],
      source: {
        ...(source.type === 'file' && source.apostrophes && { apostrophes: source.apostrophes }),
        ...spec.source,
        ...connectionOf(source),
      },
      target: { ...spec.target, ...connectionOf(target), ...choices, ignoreRules },
    })
    return copy.stored
  }

  async #resolve({ source, target, ...rest }: CopySpec): Promise<ResolvedSpec> {
    const resolvedSource =
      source.type === 'sql'
        ? { type: 'file' as const, path: await this.#stageResult(source.runId), columns: source.columns }
        : source
    const name = resolvedSource.type === 'topic' ? resolvedSource.topic : path.parse(resolvedSource.path).name
    const resolved = { ...rest, source: resolvedSource }
    if (target.type === 'file') return { ...resolved, target: this.#resolveFile(target, name) }
    if (resolvedSource.type === 'topic') return { ...resolved, target }
    const topicFormats = await readTopicFormats(this.#options.workspace, target)
    return { ...resolved, target: { ...target, topicFormats } }
  }

  #stageResult(runId: string): Promise<string> {
    const key = JSON.stringify([runId, this.#options.masking()])
    if (this.#stagedResult?.key !== key) {
      const file = this.#stagedFiles.pathOf(randomUUID(), 'SQL result.parquet')
      const filePath = this.#options
        .exportSql({ runId, format: 'parquet', file }, { signal: new AbortController().signal })
        .then(() => file)
      filePath.catch(() => (this.#stagedResult = null)) // the next plan tries again
      this.#stagedResult = { key, filePath }
    }
    return this.#stagedResult.filePath
  }

  #resolveFile(target: FileTarget, name: string): FileTarget {
    const filePath = this.#chooseFilePath(target, name)
    return { ...target, ...(target.hasChosenFormat !== true && chooseFileFormat(filePath)), path: filePath }
  }

  #chooseFilePath({ path: given, format }: FileTarget, name: string): string {
    const trimmed = given.trim()
    const isFolder =
      !path.isAbsolute(trimmed) ||
      /[\\/]$/.test(trimmed) ||
      fs.statSync(trimmed, { throwIfNoEntry: false })?.isDirectory()
    const filePath = isFolder
      ? buildExportFilePath({ folder: trimmed, name, format, nowMs: this.#options.clock.nowMs() })
      : trimmed
    if (!fs.existsSync(path.dirname(filePath)))
      throw new AppError('invalid-input', `${filePath} cannot be written. The folder does not exist.`)
    const isTaken = (candidate: string) => fs.existsSync(candidate) || fs.existsSync(partialPath(candidate))
    if (!isTaken(filePath)) return filePath
    if (isFolder) return filePath.replace(/\.\w+$/, `-${randomUUID().slice(0, 4)}$&`)
    const reason = fs.existsSync(filePath)
      ? 'The file already exists.'
      : 'An export to this file is not finished.'
    throw new AppError('invalid-input', `${filePath} cannot be written. ${reason}`)
  }

  #createCall({
    spec,
    maskingRules,
    isScreenMasked,
  }: Pick<StoredCopy, 'spec' | 'maskingRules' | 'isScreenMasked'>): PlanCall {
    const addressOf = (end: ResolvedSpec['source' | 'target']) =>
      end.type === 'topic' ? this.#options.access.address(end.connectionId) : null
    return {
      spec,
      maskingRules,
      screenMasking: isScreenMasked ? maskingRules : undefined,
      hashSecret: spec.rules.length > 0 || isScreenMasked ? this.#store.hashSecret() : '',
      sourceAddress: addressOf(spec.source),
      targetAddress: addressOf(spec.target),
      isTargetReadOnly:
        spec.target.type === 'topic' &&
        this.#options.access.profileOf(spec.target.connectionId).guard === 'readOnly',
    }
  }

  #createJob(stored: StoredCopy): CopyJob {
    return new CopyJob(stored, {
      ...this.#options,
      thread: this.#thread,
      store: this.#store,
      createCall: (copy) => {
        this.#checkWritable(copy.spec)
        return this.#createCall(copy)
      },
      onChange: () => this.#notify(),
    })
  }

  /** The user has confirmed the copy at its start, but the connection may have become read-only since. */
  #checkWritable({ target }: ResolvedSpec): void {
    const profile = target.type === 'topic' ? this.#options.access.profileOf(target.connectionId) : null
    if (profile?.guard === 'readOnly')
      throw new AppError(
        'read-only',
        `${profile.name} is read-only. To continue the copy, first edit the “Changes” setting of the connection.`,
      )
  }

  async #removeOld(): Promise<void> {
    const copies = [...this.#copies.values()]
    for (const { stored } of copies.filter(({ isFinished }) => isFinished).slice(0, -MAX_FINISHED_COPIES))
      this.#remove(stored.id)
    await this.#stagedFiles.removeOld({ nowMs: this.#options.clock.nowMs(), usedPaths: this.#usedPaths })
  }

  get #usedPaths(): string[] {
    return [...this.#copies.values()].flatMap(({ isFinished, stored: { spec } }) =>
      !isFinished && spec.source.type === 'file' ? spec.source.path : [],
    )
  }

  #remove(id: string): void {
    this.#store.remove(id)
    this.#copies.delete(id)
    this.#notify()
  }

  #require(id: string): CopyJob {
    // A command may have started the copy after this process read the folder.
    for (const stored of this.#copies.has(id) ? [] : this.#store.load())
      if (stored.id === id) this.#copies.set(id, this.#createJob(stored))
    const copy = this.#copies.get(id)
    if (copy === undefined) throw new AppError('not-found', 'This copy no longer exists.')
    return copy
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

/** Creates the partial file, so that a second export cannot choose the same name. */
function reserveFile(filePath: string): void {
  try {
    fs.writeFileSync(partialPath(filePath), '', { flag: 'wx' })
  } catch (error) {
    throw toFileError(error, filePath, 'written')
  }
}

function nameOf(end: CopySpec['source' | 'target']): string {
  return end.type === 'topic' ? end.topic : end.type === 'file' ? path.basename(end.path) : end.runId
}

function formatTitle({ source, target }: ResolvedSpec): string {
  const verb = target.type === 'file' ? 'Export' : source.type === 'file' ? 'Import' : 'Copy'
  return `${verb} ${nameOf(source)} to ${nameOf(target)}`
}
