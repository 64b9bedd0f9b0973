import { PassThrough } from 'node:stream'
import { expect, it } from 'vitest'
import { joinBuffered } from './read-input.ts'

it('joins the chunks that have arrived while the reader was busy', async () => {
  const stream = new PassThrough()
  const texts = []
  stream.write('a')
  for await (const chunk of joinBuffered(stream)) {
    if (texts.push(String(chunk)) > 1) continue
    stream.write('b')
    stream.end('c')
  }
  expect(texts).toEqual(['a', 'bc'])
})
