import { expect, it } from 'vitest'
import { quoteValue, setQuotedField } from '#broker/data/text/quoted-text'
import { showQuotesIn } from './show-quotes-in.ts'

it('shows the quotes of messages with quotation marks, and leaves records as they are', () => {
  const toOutput = (quote: string) => ({
    failure: { cause: quote, value: { text: '⟦x⟧' } },
    warnings: [quote, { text: quote }],
    caveats: [{ message: quote }],
    rows: [['⟦x⟧']],
  })
  const received: unknown[] = []
  const message = toOutput(setQuotedField(`${quoteValue(1.5)} is no integer`, 'age'))
  showQuotesIn({ send() {}, onClose() {}, close() {}, onMessage: (listener) => listener(message) }).onMessage(
    (each) => received.push(each),
  )
  expect(received).toEqual([toOutput('“1.5” in age is no integer')])
})
