/** The open files. All connections share them, because the same files go to one cluster after the other. */
import { z } from 'zod'
import { listSecrets } from '#logic/connect/connector-secrets'
import { createStore, type Store } from '../../../lib/create-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'

const STORAGE_KEY = 'configuration.files'

/** `id` is the path. `hash` is that of the file before the edit, or null for a file that is not on disk. */
const OpenFile = z.object({ id: z.string(), name: z.string(), text: z.string(), hash: z.string().nullable() })
export type OpenFile = z.infer<typeof OpenFile>

const FilesDraft = z.object({
  version: z.literal(1),
  path: z.string().nullable(),
  activeId: z.string(),
  unsaved: z.array(OpenFile),
})
type FilesDraft = z.infer<typeof FilesDraft>

let store: Store<FilesDraft> | undefined

export function draftStore(): Store<FilesDraft> {
  store ??= createStore<FilesDraft>(
    readStored(STORAGE_KEY, (value) => FilesDraft.safeParse(value).data ?? null) ?? {
      version: 1,
      path: null,
      activeId: '',
      unsaved: [],
    },
  )
  return store
}

export function updateDraft(change: Partial<FilesDraft>): void {
  const draft = { ...draftStore().get(), ...change }
  draftStore().set(draft)
  writeStored(STORAGE_KEY, { ...draft, unsaved: draft.unsaved.filter(isStorable) })
}

const isStorableByFile = new WeakMap<OpenFile, boolean>()

function isStorable(file: OpenFile): boolean {
  const result = isStorableByFile.get(file) ?? !mayContainSecret(file.text)
  isStorableByFile.set(file, result)
  return result
}

/** Null discards the edits. */
export function editFile({ id, name, hash }: OpenFile, text: string | null): void {
  const unsaved = new Map(
    draftStore()
      .get()
      .unsaved.map((file) => [file.id, file]),
  )
  if (text === null) unsaved.delete(id)
  else unsaved.set(id, { id, name, hash, text })
  updateDraft({ unsaved: [...unsaved.values()] })
}

export function addFiles(files: readonly Pick<OpenFile, 'name' | 'text'>[]): void {
  const added = files.map(({ name, text }) => ({ id: crypto.randomUUID(), name, text, hash: null }))
  updateDraft({ unsaved: [...draftStore().get().unsaved, ...added], activeId: added[0]?.id ?? '' })
}

/** Returns the files on disk with their edits, and then the others. Messages find a file by its name, so each is unique. */
export function mergeFiles(
  onDisk: readonly (Omit<OpenFile, 'id'> & { readonly path: string })[],
  unsaved: readonly OpenFile[],
): OpenFile[] {
  const names = new Set<string>()
  return [
    ...new Map(
      [...onDisk.map((file) => ({ ...file, id: file.path })), ...unsaved].map((file) => [file.id, file]),
    ).values(),
  ].map((file, index) => {
    const name = names.has(file.name) ? `${index + 1}-${file.name}` : file.name
    names.add(name)
    return { ...file, name }
  })
}

/** Warns about each edit whose file has changed or is gone, because a plan uses the edit instead of the disk. */
export function listOutdatedEdits(
  onDisk: Parameters<typeof mergeFiles>[0],
  unsaved: readonly OpenFile[],
): string[] {
  return unsaved.flatMap(({ id, hash, text }) => {
    const saved = onDisk.find(({ path }) => path === id)
    if (hash === null || saved?.hash === hash || saved?.text === text) return []
    return saved === undefined
      ? `${id} is not among the files that you opened, but the plan includes your edited text. Close the file to exclude it.`
      : `Another program has changed ${id}. The plan uses your edited text, so it may undo that change. Discard your edits to see the change.`
  })
}

/** A name and its value, which can start on the next line unless that line is a field, an item or a comment. */
const SETTING = /(?<![\w.-])([\w.-]+)["']?:[ \t]*(?:\r?\n[ \t]+(?![#-]|\S+:(?:\s|$)))?(?=(\S.{0,500}))/g

/** Does not parse the text, because it is rarely valid YAML while it is typed. */
export function mayContainSecret(text: string): boolean {
  if (listSecrets({ text }).length > 0) return true
  // An exported cluster has megabytes, in which most settings repeat.
  const checkedSettings = new Set<string>()
  for (const [, name = '', value = ''] of text.matchAll(SETTING)) {
    if (checkedSettings.has(`${name}:${value}`)) continue
    checkedSettings.add(`${name}:${value}`)
    if (name === 'kind' ? /^["']?Secret\b/.test(value) : listSecrets({ [name]: value }).length > 0)
      return true
  }
  return false
}
