/** Checks schema files that import each other, as if they were registered in the order of their imports. */
import path from 'node:path'
import { isBuiltInImport } from '#broker/serde/protobuf/parse-protobuf'
import type { DraftCheck, SchemaFile, SchemaReference, SchemaText } from '#contract/schemas'
import { type PendingSchemas, toVersionKey } from './parse-schema.ts'
import { isPathOf, outlineSchema, type SchemaOutline } from './schema-outline.ts'

/** Stands for the version that a changed file will get. No registry reaches this number. */
const PENDING_VERSION = 2_147_483_647

interface LatestVersion extends Pick<SchemaText, 'type' | 'text'> {
  readonly subject: string
  readonly version: number
  readonly references: readonly SchemaReference[]
}

interface Registry {
  readonly latestVersions: readonly LatestVersion[]
  readonly checkDraft: (
    input: { subject: string; draft: SchemaText },
    pending: PendingSchemas,
  ) => Promise<DraftCheck>
}

interface OutlinedFile extends SchemaFile, SchemaOutline {
  /** The likeliest subject comes first. Empty if the file matches no subject. */
  readonly subjects: readonly string[]
}

/** `target` is what a reference to the file names. It is null if the file is invalid. */
interface Outcome {
  readonly check: DraftCheck
  readonly target: Omit<SchemaReference, 'name'> | null
}

export async function checkFiles(files: readonly SchemaFile[], registry: Registry) {
  const checker = new FileChecker(files, registry)
  const results: { path: string; subject: string | null; check: DraftCheck }[] = []
  for (const file of checker.files)
    for (const subject of file.subjects.length === 0 ? [null] : file.subjects)
      results.push({ path: file.path, subject, check: (await checker.check(file, subject)).check })
  return results
}

class FileChecker {
  readonly files: readonly OutlinedFile[]
  readonly #registry: Registry
  readonly #latestVersions: readonly (LatestVersion & SchemaOutline)[]
  readonly #references: readonly SchemaReference[]
  readonly #pending = new Map<string, SchemaText>()
  /** Null while the file is being checked, so that an import cycle ends. */
  readonly #outcomes = new Map<string, Outcome | null>()

  constructor(files: readonly SchemaFile[], registry: Registry) {
    this.#registry = registry
    this.#latestVersions = registry.latestVersions.map((latest) => ({ ...latest, ...outlineSchema(latest) }))
    this.#references = registry.latestVersions.flatMap(({ references }) => references)
    this.files = files.map((file) => {
      const outline = outlineSchema(file)
      return {
        ...file,
        ...outline,
        subjects: file.subject === undefined ? this.#findSubjects(file, outline) : [file.subject],
      }
    })
  }

  async check(file: OutlinedFile, subject: string | null): Promise<Outcome> {
    const key = JSON.stringify([file.path, subject])
    const known = this.#outcomes.get(key)
    if (known !== undefined) return known ?? refuse('The file imports itself through other files.')
    this.#outcomes.set(key, null)
    // A file without a subject is checked under an unused name, which only validates the file.
    const outcome = await this.#checkOnce(file, subject ?? `${path.posix.basename(file.path)} (new)`)
    this.#outcomes.set(key, outcome)
    return outcome
  }

  async #checkOnce(file: OutlinedFile, subject: string): Promise<Outcome> {
    const references: SchemaReference[] = []
    const ownReferences = this.#latestVersions.find((each) => each.subject === subject)?.references ?? []
    for (const name of file.imports) {
      const registered = findReference(name, ownReferences) ?? this.#findRegistered(name)
      const imported = this.#findFile(name, file, registered?.subject)
      if (imported === undefined) {
        if (registered !== undefined) references.push(registered)
        continue
      }
      const importedSubject =
        imported.subjects.find((each) => each === registered?.subject) ?? imported.subjects[0]
      const { check, target } = await this.check(imported, importedSubject ?? null)
      if (target === null)
        return refuse(`The import ${name} is invalid: ${check.type === 'invalid' ? check.message : ''}`)
      references.push({ name, ...target })
    }
    // The name of an Avro reference is arbitrary, so a registered reference can provide a type under another name.
    if (file.type !== 'PROTOBUF' && references.length < file.imports.length)
      references.push(
        ...ownReferences.filter((own) => !references.some(({ subject }) => subject === own.subject)),
      )
    const draft = { type: file.type, text: file.text, references }
    const check = await this.#registry.checkDraft({ subject, draft }, this.#pending)
    if (check.type === 'invalid') return { check, target: null }
    const target = { subject, version: check.sameAsVersion ?? PENDING_VERSION - this.#pending.size }
    if (check.sameAsVersion === null) this.#pending.set(toVersionKey(target), draft)
    return { check, target }
  }

  #findSubjects(file: SchemaFile, { names }: SchemaOutline): string[] {
    const { name: stem } = path.posix.parse(file.path)
    const importedSubjects = new Set(
      this.#references.filter(({ name }) => file.path.endsWith(`/${name}`)).map(({ subject }) => subject),
    )
    const candidates = this.#latestVersions.filter(({ type }) => type === file.type)
    const matches = [
      ...candidates.filter(
        ({ subject }) => importedSubjects.has(subject) || file.path.endsWith(`/${subject}`),
      ),
      ...candidates.filter((latest) => latest.names.some((name) => names.includes(name))),
      ...candidates.filter(({ subject }) => subject === stem || subject === `${stem}-value`),
    ]
    return [...new Set(matches.map(({ subject }) => subject))]
  }

  /** Of several files with the imported path, the one nearest to the importing file is meant. */
  #findFile(name: string, importer: OutlinedFile, subject: string | undefined): OutlinedFile | undefined {
    const others = this.files.filter((file) => file.path !== importer.path && file.type === importer.type)
    const distanceTo = (file: OutlinedFile) => path.posix.relative(importer.path, file.path).split('/').length
    const [nearest] = others
      .filter((file) => file.names.includes(name) || isPathOf(name, file.path, importer.path))
      .sort((a, b) => distanceTo(a) - distanceTo(b))
    return nearest ?? others.find(({ subjects }) => subject !== undefined && subjects.includes(subject))
  }

  /** Returns a reference to the latest version of the subject that provides an import. */
  #findRegistered(name: string): SchemaReference | undefined {
    if (isBuiltInImport(name)) return undefined
    const subject = findReference(name, this.#references)?.subject ?? name
    const latest =
      this.#latestVersions.find((each) => each.subject === subject) ??
      this.#latestVersions.find(({ names }) => names.includes(name))
    return latest && { name, subject: latest.subject, version: latest.version }
  }
}

function findReference(name: string, references: readonly SchemaReference[]): SchemaReference | undefined {
  return references.find((reference) => reference.name === name)
}

function refuse(message: string): Outcome {
  return { check: { type: 'invalid', message, position: null }, target: null }
}
