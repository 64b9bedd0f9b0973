/** Finds the letters that some keys can concern, so that a check costs as much as the new records, and not as all letters. */
import { readSchemaFrame, type SchemaIdOrGuid } from '#broker/protocol'
import type { KeyIdentities } from '../../engines/write/index.ts'

/** So many keys are decoded before other work gets its turn. */
const SLICE_KEYS = 1_000

export class WaitingLetters<Letter extends { readonly key: Buffer }> {
  readonly #identities: KeyIdentities
  readonly #isWaiting: (letter: Letter) => boolean
  readonly #byForm = new Map<string, Letter[]>()
  /** The letters of a kind have the same schema id, so `KeyIndex` has the same gaps for them. The first letter is at the end. */
  readonly #byKind = new Map<string, Letter[]>()
  readonly #schemaIds = new Set<SchemaIdOrGuid | null>()

  private constructor(identities: KeyIdentities, isWaiting: (letter: Letter) => boolean) {
    this.#identities = identities
    this.#isWaiting = isWaiting
  }

  /** A letter that has stopped waiting must not wait again. */
  static async index<Letter extends { readonly key: Buffer }>(
    letters: readonly Letter[],
    identities: KeyIdentities,
    isWaiting: (letter: Letter) => boolean,
  ): Promise<WaitingLetters<Letter>> {
    const waiting = new WaitingLetters(identities, isWaiting)
    for (const [index, letter] of letters.toReversed().entries()) {
      if (identities.needsLoad(letter.key)) await identities.load(letter.key)
      const id = identities.schemaIdOf(letter.key)
      const forms = waiting.#listForms(letter.key, [id])
      waiting.#schemaIds.add(id)
      for (const form of forms) addTo(waiting.#byForm, form, letter)
      addTo(waiting.#byKind, `${readSchemaFrame(letter.key)?.key} ${forms.length}`, letter)
      if ((index + 1) % SLICE_KEYS === 0) await new Promise(setImmediate)
    }
    return waiting
  }

  /** Returns the waiting letters whose key can mean the same as one of `keys`, which are Latin-1, and one letter of each kind. */
  async select(keys: readonly string[]): Promise<Letter[]> {
    const selected = new Set<Letter>()
    for (const letters of this.#byKind.values()) {
      letters.length = letters.findLastIndex(this.#isWaiting) + 1
      for (const letter of letters.slice(-1)) selected.add(letter)
    }
    for (const [index, text] of keys.entries()) {
      const key = Buffer.from(text, 'latin1')
      if (this.#identities.needsLoad(key)) await this.#identities.load(key)
      for (const form of this.#listForms(key, [...this.#schemaIds]))
        for (const letter of this.#byForm.get(form)?.toReversed() ?? []) selected.add(letter)
      if ((index + 1) % SLICE_KEYS === 0) await new Promise(setImmediate)
    }
    return [...selected].filter(this.#isWaiting)
  }

  /** Returns the bytes behind the schema id, and what the key means to each reader. */
  #listForms(key: Buffer, readerIds: readonly (SchemaIdOrGuid | null)[]): string[] {
    const meanings = readerIds.flatMap((id) => {
      const identity = this.#identities.identify(key, id)
      return identity === null ? [] : `${id} ${identity}`
    })
    return [key.toString('latin1', readSchemaFrame(key)?.sizeBytes), ...meanings]
  }
}

function addTo<Item>(lists: Map<string, Item[]>, name: string, item: Item): void {
  lists.getOrInsert(name, []).push(item)
}
