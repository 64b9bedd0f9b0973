import { lazy, Suspense } from 'react'
import { Skeleton } from '../skeleton.tsx'
import type { CodeEditorProps } from './code-editor-props.ts'
import './code-editor.css'

const LazyMonacoEditor = lazy(() => import('./monaco-editor.tsx'))

/**
 * The Monaco editor. It loads lazily and shows a placeholder of the same height while it loads. The Tab
 * key moves the focus to the next element.
 */
export function CodeEditor(props: CodeEditorProps) {
  const style = props.height === undefined ? { flex: 1, minHeight: 0 } : { height: props.height }
  return (
    <div className="code-editor" style={style}>
      <Suspense
        fallback={
          <div className="code-editor-wait">
            <Skeleton width="40%" />
          </div>
        }
      >
        <LazyMonacoEditor {...props} />
      </Suspense>
    </div>
  )
}
