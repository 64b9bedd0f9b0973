import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { FILE_CHUNK_BYTES } from '#contract/kafka/sql'
import { writeStateFile } from './write-state-file.ts'

it('discards the chunks of a file whose export was cancelled', async () => {
  const [addedNames, discardedNames] = [new Set<string>(), new Set<string>()]
  async function* readLines() {
    yield { columns: [{ name: 'A', type: 'STRING' }], rows: [['a'.repeat(FILE_CHUNK_BYTES)]] }
    throw new AppError('cancelled', 'The call was cancelled.')
  }
  await expect(
    writeStateFile(readLines(), {
      name: 'store',
      mask: ({ value }) => value,
      addChunk: async ({ name }) => addedNames.add(name),
      discard: async (name) => void discardedNames.add(name),
    }),
  ).rejects.toMatchObject({ code: 'cancelled' })
  expect(addedNames.size).toBe(1)
  expect(discardedNames).toEqual(addedNames)
})
