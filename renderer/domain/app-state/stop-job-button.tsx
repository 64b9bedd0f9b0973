import { useAction } from '../../bridge/actions/use-action.ts'
import { Button } from '../../ui/button.tsx'

export function StopJobButton({ id }: { readonly id: string }) {
  const stop = useAction({ run: ({ client }) => client.jobs.cancel({ id }) })
  return <Button onClick={() => stop.mutate()}>Stop</Button>
}
