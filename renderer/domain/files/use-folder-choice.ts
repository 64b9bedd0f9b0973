import { useAction } from '../../bridge/actions/use-action.ts'

/** Returns a function that opens the system's folder dialog at a path. */
export function useFolderChoice(onChoose: (path: string) => void): (current: string) => void {
  return useAction({
    run: ({ client }, current: string) => client.system.chooseFolder({ current }),
    onSuccess: ({ path }) => path !== null && onChoose(path),
  }).mutate
}
