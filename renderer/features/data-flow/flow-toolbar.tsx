import { Maximize, Minus, Plus, X } from 'lucide-react'
import type { RefObject } from 'react'
import { Button, IconButton } from '../../ui/button.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { Name } from '../../ui/name/name.tsx'
import type { FlowMapHandle } from './flow-map.tsx'
import { TraceField } from './trace-field.tsx'
import type { FlowView } from './use-flow-view.ts'
import { ZOOM_STEP } from './use-zoom.ts'

interface FlowToolbarProps {
  readonly view: FlowView
  readonly map: RefObject<FlowMapHandle | null>
  readonly onFocusResults: () => void
}

export function FlowToolbar({ view, map, onFocusResults }: FlowToolbarProps) {
  const { params, setParams, control, scope } = view
  const focusName = view.all.nodes.find(({ id }) => id === params.focus)?.name ?? params.focus
  const isMap = params.view === 'map'
  return (
    <>
      <FilterBox
        label="Find a node"
        placeholder="Find a node"
        width={180}
        value={view.typedText}
        onChange={view.setSearchText}
        onFocusRows={onFocusResults}
      />
      <TraceField
        control={control}
        isReady={view.query.isFetchedAfterMount && view.query.data !== undefined}
        listTopics={(isAll) =>
          (isAll ? view.all.nodes.filter(({ isInternal }) => !isInternal) : scope.nodes)
            .filter(({ kind }) => kind === 'topic')
            .map(({ name }) => name)
        }
      />
      {params.focus !== '' && (
        <Button
          isSmall
          className="flow-focus"
          title="Show all nodes"
          onClick={() => setParams({ focus: undefined })}
        >
          Focus: <Name text={focusName} />
          <X size={12} aria-hidden="true" />
        </Button>
      )}
      {view.centreId !== null && (
        <Button
          isSmall
          disabledReason={view.grow === null ? 'Nothing else is upstream or downstream.' : null}
          onClick={() => view.grow?.()}
        >
          One step further
        </Button>
      )}
      {view.centreId !== null && (
        <Button isSmall variant="quiet" onClick={() => setParams({ whole: true })}>
          Whole map
        </Button>
      )}
      <span className="flow-legend fill">
        {control.trace !== null && isMap && (
          <>
            <span data-trace="passed">Passed here</span>
            <span data-trace="pending">Not read yet</span>
          </>
        )}
      </span>
      {control.trace !== null && (
        <Checkbox label="Only this path" isChecked={view.showsOnlyPath} onChange={view.setShowsOnlyPath} />
      )}
      <Checkbox
        label="Internal topics"
        isChecked={params.internal}
        onChange={(isOn) => setParams({ internal: isOn || undefined })}
      />
      {isMap && (
        <span className="flow-zoom">
          <IconButton
            label="Zoom out"
            shortcut="-"
            icon={<Minus size={14} />}
            onClick={() => map.current?.zoomBy(1 / ZOOM_STEP)}
          />
          <IconButton
            label="Zoom in"
            icon={<Plus size={14} />}
            onClick={() => map.current?.zoomBy(ZOOM_STEP)}
          />
          <IconButton
            label="Fit the map"
            shortcut="0"
            icon={<Maximize size={14} />}
            onClick={() => map.current?.fit()}
          />
        </span>
      )}
    </>
  )
}
