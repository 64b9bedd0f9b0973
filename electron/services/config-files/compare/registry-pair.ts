/** Finds and copies schemas between two registries, which number the same schema differently. */
import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import { subjectPath } from '#broker/registry-client/registry-client'
import { AppError } from '#contract/errors'
import type { SchemaReference } from '#contract/schemas'
import type { RegistryReader } from '../../shared/payloads/registry-reader.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import type { Sides } from './read-both.ts'

const MAX_REFERENCE_DEPTH = 32

type Version = Pick<SchemaReference, 'subject' | 'version'>

export class RegistryPair {
  readonly #source: RegistryReader
  readonly #target: RegistryReader
  readonly #signal: AbortSignal
  readonly #foundVersions = new Map<string, number>()
  readonly #visitedSubjects = new Set<string>()

  constructor({ source, target }: Sides<LiveCluster>) {
    this.#source = openRegistry(source)
    this.#target = openRegistry(target)
    this.#signal = target.context.signal
  }

  /** Returns the number that a version of the source has in the target, or null. */
  async find({ subject, version }: Version, depth = 0): Promise<number | null> {
    const key = `${version} ${subject}`
    const knownVersion = this.#foundVersions.get(key)
    if (knownVersion !== undefined) return knownVersion
    const body = await this.#translate({ subject, version }, depth)
    const request = { method: 'POST', path: subjectPath(subject), signal: this.#signal } as const
    const match =
      body &&
      (await nullIfNotFound(
        this.#target.client.request(z.object({ version: z.number() }), { ...request, body }),
      ))
    if (match !== null) this.#foundVersions.set(key, match.version)
    return match?.version ?? null
  }

  async nextVersion(subject: string): Promise<number> {
    return (
      ((await this.#target.versionNumbers(subject, { withDeleted: true, signal: this.#signal })).at(-1) ??
        0) + 1
    )
  }

  /**
   * Adds the versions that the target lacks, and what they reference. Records can use any version. The target does not
   * check them meanwhile, because the source may have accepted them under another compatibility level.
   */
  async copy(subject: string): Promise<void> {
    if (this.#visitedSubjects.has(subject)) return
    this.#visitedSubjects.add(subject)
    const signal = this.#signal
    const { client } = this.#target
    const missingVersions = []
    const versions = await this.#source.versionNumbers(subject, { withDeleted: false, signal })
    for (const version of versions)
      if ((await this.find({ subject, version })) === null) missingVersions.push(version)
    if (missingVersions.length === 0) return
    const ownVersions = await this.#target.versionNumbers(subject, { withDeleted: false, signal })
    const keptCount = versions.length - missingVersions.length
    if (ownVersions.length > keptCount || missingVersions[0] !== versions[keptCount])
      throw new AppError(
        'already-exists',
        `The local subject ${subject} has other versions, and stays as it is.`,
      )
    const level = await (keptCount === 0 ? this.#source : this.#target).explicitLevel(subject, signal)
    const path = `config/${encodeURIComponent(subject)}`
    await client.request(z.unknown(), { method: 'PUT', path, body: { compatibility: 'NONE' } })
    try {
      for (const version of missingVersions) {
        for (const reference of (await this.#source.version(subject, version)).references)
          if ((await this.find(reference)) === null) await this.copy(reference.subject)
        const body = await this.#translate({ subject, version }, 0)
        if (body === null)
          throw new AppError('not-found', `A reference of version ${version} cannot be copied.`)
        await client.request(z.unknown(), {
          method: 'POST',
          path: `${subjectPath(subject)}/versions`,
          body,
          signal,
        })
      }
    } finally {
      await client.request(
        z.unknown(),
        level === null ? { method: 'DELETE', path } : { method: 'PUT', path, body: { compatibility: level } },
      )
    }
  }

  /** Returns null if the target lacks a reference. */
  async #translate({ subject, version }: Version, depth: number) {
    if (depth > MAX_REFERENCE_DEPTH)
      throw new AppError(
        'unsupported',
        `The references of ${subject} are more than ${MAX_REFERENCE_DEPTH} levels deep.`,
      )
    const schema = await this.#source.version(subject, version)
    const references: SchemaReference[] = []
    for (const reference of schema.references) {
      const found = await this.find(reference, depth + 1)
      if (found === null) return null
      references.push({ ...reference, version: found })
    }
    return { schema: schema.text, schemaType: schema.type, references }
  }
}
