/** Tries the forms for schemas, SQL and connectors at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { PIPELINE_RECIPES } from './recipes/pipelines.ts'
import { listFormTests } from './try-forms.ts'

for (const { title, run } of listFormTests(PIPELINE_RECIPES)) test(title, ({ loupe }) => run(loupe))
