/** Both ends of the calls to the lab of a cluster that `loupe cluster` runs. */
import type { ApplicationLab } from '#broker/model'
import { AppError } from '#contract/errors'
import { withFaultErrors } from '#logic/audit/with-fault-errors'
import type { ReachableLab } from '../../../engines/cluster/index.ts'
import type { TerminalLink } from './terminal-link.ts'

type Part = keyof ApplicationLab

const METHODS = {
  clients: ['list', 'describe', 'requests', 'assign', 'forget', 'survive', 'runs', 'stopRun', 'confirmCrash'],
  faults: ['list', 'add', 'setOn', 'remove', 'cause', 'findWarning'],
} as const satisfies { [Name in Part]: readonly (keyof ApplicationLab[Name])[] }

export function reachTerminalLab(link: TerminalLink): ReachableLab {
  const reachPart = (part: Part) =>
    Object.fromEntries(
      METHODS[part].map((method) => [
        method,
        async (...given: unknown[]) => {
          const client = await link.reach()
          if (client === null) throw new AppError('cluster-error', 'The cluster is stopped. Start it first.')
          const signal = given.find((each) => each instanceof AbortSignal)
          const args = given.filter((each) => each !== undefined && each !== signal)
          return (await client.terminal.lab({ part, method, args }, signal && { signal })).result
        },
      ]),
    )
  // The cast is safe, because `METHODS` lists every method, and both processes have the same version.
  return { clients: reachPart('clients'), faults: reachPart('faults') } as ReachableLab
}

export async function serveTerminalLab(
  lab: ReachableLab | null,
  { part, method, args }: { readonly part: Part; readonly method: string; readonly args: readonly unknown[] },
  signal: AbortSignal,
): Promise<{ result: unknown }> {
  if (lab === null) throw new AppError('cluster-error', 'The cluster is stopped. Start it first.')
  if (!METHODS[part].some((each) => each === method))
    throw new AppError('invalid-input', `The lab has no method ${method}.`)
  const allArgs = method === 'survive' ? [...args, signal] : args
  return {
    result: await withFaultErrors(() => Reflect.apply(Reflect.get(lab[part], method), lab[part], allArgs)),
  }
}
