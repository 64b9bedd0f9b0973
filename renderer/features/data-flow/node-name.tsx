import type { FlowNodeKind } from '#contract/kafka/flow'
import { Name } from '../../ui/name/name.tsx'
import { NODE_KINDS } from './node-kinds.ts'

/** The icon and the name of a node. Screen readers get its kind as a word. */
export function NodeName({ kind, name }: { readonly kind: FlowNodeKind; readonly name: string }) {
  const { Icon, noun } = NODE_KINDS[kind]
  return (
    <span className="flow-name" title={name}>
      <Icon size={12} aria-hidden="true" />
      {kind !== 'unknown' && <span className="visually-hidden">{noun} </span>}
      {kind === 'unknown' ? <span className="truncate">{name}</span> : <Name text={name} />}
    </span>
  )
}
