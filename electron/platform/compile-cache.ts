import module from 'node:module'

/** Keeps the compiled code of later imports and of worker threads between runs, in Node 22.8 and later. */
export function useCompileCache(): void {
  const directory = module.enableCompileCache?.().directory
  if (directory !== undefined) process.env['NODE_COMPILE_CACHE'] ??= directory
}
