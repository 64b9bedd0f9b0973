/** Tries the forms for topics, records and groups at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { RECORD_RECIPES } from './recipes/records.ts'
import { listFormTests } from './try-forms.ts'

for (const { title, run } of listFormTests(RECORD_RECIPES)) test(title, ({ loupe }) => run(loupe))
