import module from 'node:module'

/** Keeps the compiled code of later imports and of worker threads between runs. */
export function useCompileCache(): void {
  const { directory } = module.enableCompileCache()
  if (directory !== undefined) process.env['NODE_COMPILE_CACHE'] ??= directory
}
