import { expect, it } from 'vitest'
import { listRemovedPhrases } from './removed-phrases.ts'

it('lists the reworded parts of messages and labels, but no moved text and no comment', () => {
  const diff = `
-  // This comment is gone.
-  warn('the group has no members', 'it only moves')
+  warn('the group has no consumers')
-  <Button>Trace again</Button>
+  <Button title="it only moves">Repeat</Button>`
  expect(listRemovedPhrases(diff)).toEqual(['has no members', 'Trace again'])
})
