import { Name } from '../../ui/name/name.tsx'

/** The name of a member. */
export function MemberName({ name, title = name }: { readonly name: string; readonly title?: string }) {
  return (
    <span className="name-link" title={title}>
      <Name text={name} />
    </span>
  )
}
