/** Tries the forms that add and mirror clusters at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { COPY_RECIPES } from './recipes/clusters.ts'
import { listFormTests } from './try-forms.ts'

for (const { title, run } of listFormTests(COPY_RECIPES)) test(title, ({ loupe }) => run(loupe))
