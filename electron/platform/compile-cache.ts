import module from 'node:module'

/** Keeps the compiled code of later imports and of worker threads between runs. The Electron of the tests cannot do this. */
export function useCompileCache(): void {
  const directory = module.enableCompileCache?.().directory
  if (directory !== undefined) process.env['NODE_COMPILE_CACHE'] ??= directory
}
