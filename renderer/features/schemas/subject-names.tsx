import { plural } from '#broker/data'

/** Shows the subject's name if there is only one subject. Otherwise shows the number of subjects. */
export function SubjectNames({ subjects }: { readonly subjects: readonly string[] }) {
  const [firstSubject] = subjects
  return subjects.length === 1 ? (
    <span className="mono">{firstSubject}</span>
  ) : (
    <span title={subjects.join('\n')}>{plural(subjects.length, 'subject')}</span>
  )
}
