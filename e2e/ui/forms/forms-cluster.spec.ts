/** Tries the forms that change a local cluster at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { CLUSTER_RECIPES } from './recipes/clusters.ts'
import { listFormTests } from './try-forms.ts'

for (const { title, run } of listFormTests(CLUSTER_RECIPES)) test(title, ({ loupe }) => run(loupe))
