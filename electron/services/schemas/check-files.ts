/** Checks schema files that import each other, as if they were registered in the order of their imports. */
import path from 'node:path'
import { parseSubject, qualifySubject } from '#broker/client'
import { isBuiltInImport } from '#broker/data/serde'
import type { DraftCheck, SchemaFile, SchemaReference, SchemaText } from '#contract/kafka/schemas'
import { type PendingSchemas, toDraftReferences, toVersionKey } from './parse-schema.ts'
import { isPathOf, outlineSchema, type SchemaOutline, toContentKey } from './schema-outline.ts'

/** Stands for the version that a changed file will get. No registry reaches this number. */
const PENDING_VERSION = 2_147_483_647

const UNMATCHED = {
  version: null,
  position: null,
  isAboutSubject: true,
  message: 'The file matches no subject, so there is no version to compare it with.',
}

interface LatestVersion extends Pick<SchemaText, 'type' | 'text'> {
  readonly subject: string
  readonly version: number
  readonly references: readonly SchemaReference[]
}

interface Registry {
  readonly latestVersions: readonly LatestVersion[]
  /** Called only if the names of a file match no subject. */
  readonly listAllVersions: () => Promise<readonly LatestVersion[]>
  /** The context of a subject that names none. */
  readonly context: string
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
  await checker.matchByContent()
  const results: { path: string; subject: string | null; check: DraftCheck }[] = []
  for (const file of checker.files)
    for (const subject of file.subjects.length === 0 ? [null] : file.subjects)
      results.push({ path: file.path, subject, check: (await checker.check(file, subject)).check })
  return results.map((result) => {
    const { check, subject } = result
    if (check.type === 'invalid' || check.isNewSubject !== true) return result
    // A named subject is meant as it is, and an imported file is checked as a part of its importer.
    const objections = check.objections.filter(({ isAboutSubject }) => !isAboutSubject)
    if (subject === null && !checker.importedPaths.has(result.path)) objections.unshift(UNMATCHED)
    return { ...result, check: { ...check, objections } }
  })
}

class FileChecker {
  files: readonly OutlinedFile[]
  readonly importedPaths = new Set<string>()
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
        subjects:
          file.subject === undefined
            ? this.#findSubjects(file, outline)
            : [qualifySubject(file.subject, registry.context)],
      }
    })
  }

  /** Gives each file without a subject the subjects in which a version has its content. */
  async matchByContent(): Promise<void> {
    if (this.files.every(({ subjects }) => subjects.length > 0)) return
    const { latestVersions, listAllVersions, context } = this.#registry
    const versionsByContent = Map.groupBy([...latestVersions, ...(await listAllVersions())], toContentKey)
    this.files = this.files.map((file) =>
      file.subjects.length > 0
        ? file
        : { ...file, subjects: toSubjects(versionsByContent.get(toContentKey(file)) ?? [], context) },
    )
  }

  async check(
    file: OutlinedFile,
    subject: string | null,
    context = this.#registry.context,
  ): Promise<Outcome> {
    // A file without a subject is checked under an unused name, which only validates the file.
    const name = subject ?? qualifySubject(`${path.posix.basename(file.path)} (new)`, context)
    const key = JSON.stringify([file.path, name])
    const known = this.#outcomes.get(key)
    if (known !== undefined) return known ?? refuse('The file imports itself through other files.')
    this.#outcomes.set(key, null)
    const outcome = await this.#checkOnce(file, name)
    this.#outcomes.set(key, outcome)
    return outcome
  }

  async #checkOnce(file: OutlinedFile, subject: string): Promise<Outcome> {
    const references: SchemaReference[] = []
    const { context } = parseSubject(subject)
    const ownReferences = this.#latestVersions.find((each) => each.subject === subject)?.references ?? []
    for (const name of file.imports) {
      const registered = findReference(name, ownReferences) ?? this.#findRegistered(name, context)
      const imported = this.#findFile(name, file, registered?.subject)
      if (imported === undefined) {
        if (registered !== undefined) references.push(registered)
        continue
      }
      this.importedPaths.add(imported.path)
      const importedSubject =
        imported.subjects.find((each) => each === registered?.subject) ?? imported.subjects[0]
      const { check, target } = await this.check(imported, importedSubject ?? null, context)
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
    const check = await this.#registry.checkDraft(
      { subject, draft: { ...draft, references: toDraftReferences(subject, references) } },
      this.#pending,
    )
    if (check.type === 'invalid') return { check, target: null }
    const target = { subject, version: check.sameAsVersion ?? PENDING_VERSION - this.#pending.size }
    if (check.sameAsVersion === null) this.#pending.set(toVersionKey(target), draft)
    return { check, target }
  }

  #findSubjects(file: SchemaFile, { names, aliases = [] }: SchemaOutline): string[] {
    const stem = path.posix.parse(file.path).name.replace(/[.-]schema$/i, '')
    const nameOf = (subject: string) => parseSubject(subject).name
    const importedSubjects = new Set(
      this.#references.filter(({ name }) => file.path.endsWith(`/${name}`)).map(({ subject }) => subject),
    )
    const candidates = this.#latestVersions.filter(({ type }) => type === file.type)
    const matches = [
      ...candidates.filter(
        ({ subject }) => importedSubjects.has(subject) || file.path.endsWith(`/${nameOf(subject)}`),
      ),
      ...candidates.filter((latest) =>
        latest.names.some((name) => names.includes(name) || aliases.includes(name)),
      ),
      ...candidates.filter(({ subject }) => [stem, `${stem}-value`].includes(nameOf(subject))),
    ]
    return toSubjects(matches, this.#registry.context)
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
  #findRegistered(name: string, context: string): SchemaReference | undefined {
    if (isBuiltInImport(name)) return undefined
    const [known] = preferContext(
      this.#references.filter((each) => each.name === name),
      context,
    )
    const subjects = [known?.subject, qualifySubject(name, context), name]
    const [latest] = preferContext(
      [
        ...subjects.flatMap((subject) => this.#latestVersions.filter((each) => each.subject === subject)),
        ...this.#latestVersions.filter(({ names }) => names.includes(name)),
      ],
      context,
    )
    return latest && { name, subject: latest.subject, version: latest.version }
  }
}

function toSubjects(matches: readonly LatestVersion[], context: string): string[] {
  return [...new Set(preferContext(matches, context).map(({ subject }) => subject))]
}

/** Another context can have a copy that has evolved by itself. It counts only if `context` has none. */
function preferContext<Item extends { readonly subject: string }>(items: readonly Item[], context: string) {
  const ownItems = items.filter(({ subject }) => parseSubject(subject).context === context)
  return ownItems.length > 0 ? ownItems : items
}

function findReference(name: string, references: readonly SchemaReference[]): SchemaReference | undefined {
  return references.find((reference) => reference.name === name)
}

function refuse(message: string): Outcome {
  return { check: { type: 'invalid', message, position: null }, target: null }
}
