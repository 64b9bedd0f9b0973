/** The requests of a `SchemaMapper` to the target's registry. Each question is asked once. A failure is not kept. */
import { BoundedCache } from '#broker/base'
import {
  addVersion,
  askVerdict,
  lookUp,
  type RegisteredVersion,
  type RegistryClient,
  readVersion,
  type WholeSchema,
} from '#broker/client'
import { nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import { RegistryReader } from '../../decode/index.ts'

const MAX_ANSWERS = 1_000

export class TargetRegistry {
  readonly #client: RegistryClient
  /** By subject and schema. */
  readonly #foundVersions = new BoundedCache<string, Promise<RegisteredVersion | null>>(MAX_ANSWERS)
  readonly #verdicts = new BoundedCache<string, ReturnType<typeof askVerdict>>(MAX_ANSWERS)
  /** By subject. */
  readonly #latestVersions = new BoundedCache<string, Promise<RegisteredVersion | null>>(MAX_ANSWERS)
  readonly #verdictBases = new BoundedCache<string, ReturnType<RegistryReader['readVerdictBasis']>>(
    MAX_ANSWERS,
  )

  constructor(client: RegistryClient) {
    this.#client = client
  }

  /** Drops the latest versions, whose rules another client can have changed. */
  forgetLatest(): void {
    this.#latestVersions.clear()
  }

  lookUp(subject: string, schema: WholeSchema): Promise<RegisteredVersion | null> {
    return this.#foundVersions.getOrCreate(toKey(subject, schema), () =>
      lookUp(this.#client, { subject, schema }),
    )
  }

  /** Returns null if the subject does not exist, or if the login may not read it. */
  readLatest(subject: string): Promise<RegisteredVersion | null> {
    return this.#latestVersions.getOrCreate(subject, () =>
      nullIfStatus([403, 404], readVersion(this.#client, { subject, version: 'latest' })),
    )
  }

  /** Only for a dry run, in which the subject does not change. */
  judge(subject: string, schema: WholeSchema): ReturnType<typeof askVerdict> {
    return this.#verdicts.getOrCreate(toKey(subject, schema), async () => {
      const basis = await this.#verdictBases.getOrCreate(subject, () =>
        new RegistryReader(this.#client, () => 0).readVerdictBasis(subject, new AbortController().signal),
      )
      return askVerdict(this.#client, { ...basis, subject, schema })
    })
  }

  /** @throws AppError with code `invalid-input` if the subject does not accept the schema. */
  async add(subject: string, schema: WholeSchema): Promise<RegisteredVersion> {
    await addVersion(this.#client, { subject, schema, isRepeatable: true })
    this.#foundVersions.delete(toKey(subject, schema))
    const added = await this.lookUp(subject, schema)
    if (added === null)
      throw new AppError(
        'broker-error',
        `The registry does not find the schema that it has just added to ${subject}.`,
      )
    this.#latestVersions.set(subject, Promise.resolve(added))
    return added
  }
}

function toKey(subject: string, schema: WholeSchema): string {
  return JSON.stringify([subject, schema])
}
