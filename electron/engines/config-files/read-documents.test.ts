import { expect, it } from 'vitest'
import { readDocuments } from './read-documents.ts'

it.each([
  ['6.048e+08', '604800000'],
  ['1e+06', '1000000'],
  ['-1.073741824E9', '-1073741824'],
  ['1.25e+01', '12.5'],
  ['1e-05', '0.00001'],
  ['0.0e+00', '0'],
  ['9.007199254740993e+15', '9007199254740993'],
  ['9.223372036854776e+18', '9223372036854775807'],
  ['"6.048e+08"', '6.048e+08'],
  ['12e45', '12e45'],
  ['3.10', '3.10'],
])('reads the number %s as %s', (source, text) => {
  expect(readDocuments({ name: 'f', text: `a: ${source}` }).resources[0]?.value).toEqual({ a: text })
})
