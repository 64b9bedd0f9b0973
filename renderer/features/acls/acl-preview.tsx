import { type Acl, aclKey, aclText, toKafkaCliName } from '#contract/kafka/acls'

/** Lists the ACLs that a dialog will add or delete. */
export function AclPreview({ label, acls }: { readonly label: string; readonly acls: readonly Acl[] }) {
  return (
    <div className="acl-preview" tabIndex={0} role="group" aria-label={label}>
      <ul>
        {acls.map((acl) => (
          <li key={aclKey(acl)}>
            <span className="mono">{acl.principal}</span>: {toKafkaCliName(acl.permission)} {aclText(acl)}
          </li>
        ))}
      </ul>
    </div>
  )
}
