/** The cells and their links. A few stand in a diagram; more form a grid, where each has its link to the chosen one. */
import linkBreak from "@phosphor-icons/core/assets/regular/link-break.svg?raw"
import type { CSSProperties, ReactNode } from "react"
import { Drawing, Icon } from "../parts/Icon.tsx"
import { isolated } from "../words/Grammar.ts"
import * as Cuts from "./Cuts.ts"
import { Load, type State, StateIcon, StateMark } from "./Marks.tsx"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Cell, Cluster, Link } from "./View.ts"

type Point = readonly [x: number, y: number]

/** The centres of the cells in per cent, by their number. */
const layouts: Readonly<Record<number, ReadonlyArray<Point>>> = {
  2: [[0, 50], [100, 50]],
  3: [[0, 0], [100, 0], [50, 100]],
  4: [[0, 0], [100, 0], [0, 100], [100, 100]]
}

const at = ([x, y]: Point): CSSProperties => ({ insetInlineStart: `${x}%`, insetBlockStart: `${y}%` })

/** A link has its own mark. Otherwise one lost cell would make all others look ill. */
const stateOf = ({ health, summary }: Cell): State =>
  summary !== null && (summary.troubled > 0 || summary.advice.some(({ code }) => code !== "restore_link"))
    ? "attention"
    : health

interface CellProps {
  readonly cell: Cell
  readonly cells: ReadonlyArray<Cell>
}

const useDetour = ({ cell, cells }: CellProps): string | undefined =>
  Cuts.describe(useClusterTexts(), Cuts.cutOf(cell, cells))

/** A cell that others still reach is not shown as down. */
export const CellState = (props: CellProps): ReactNode => {
  const detour = useDetour(props)
  return detour === undefined
    ? <StateMark state={stateOf(props.cell)} />
    : (
      <span className="cluster-state" data-state="attention">
        <StateIcon state="attention" />
        {detour}
      </span>
    )
}

const areCut = (one: Cell, other: Cell): boolean =>
  one.summary?.cutOffFrom.includes(other.name) === true || other.summary?.cutOffFrom.includes(one.name) === true

interface LinkProps {
  readonly ends: readonly [Cell, Cell]
  /** Only the links of the chosen cell have figures. */
  readonly link: Link | undefined
}

const LinkFacts = ({ ends: [one, other], link }: LinkProps): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const isCut = areCut(one, other)
  const lag = link?.cutSeconds ?? link?.lagSeconds ?? null
  const backlog = link?.outgoing ?? null
  return (
    <span className="cluster-link" data-cut={isCut}>
      <span className="hidden">{texts.link.between(isolated(one.name), isolated(other.name))}</span>
      <span>
        {isCut ? <Drawing svg={linkBreak} /> : <Icon name="link" />}
        {isCut ? texts.link.cut : texts.link.lag} {lag !== null ? formats.duration(lag) : isCut ? "" : "–"}
      </span>{" "}
      {backlog !== null && <span>{texts.link.backlog} {formats.count(backlog + (link?.incoming ?? 0))}</span>}
    </span>
  )
}

interface TileProps extends CellProps {
  readonly isChosen: boolean
  readonly onChoose: (name: string) => void
  readonly children?: ReactNode
}

const Tile = ({ cell, cells, children, isChosen, onChoose }: TileProps): ReactNode => {
  const texts = useClusterTexts()
  const { name, summary } = cell
  const state = useDetour({ cell, cells }) === undefined ? stateOf(cell) : "attention"
  return (
    <button
      type="button"
      className="cluster-card cluster-cell"
      data-state={state}
      aria-pressed={isChosen}
      onClick={() => onChoose(name)}
    >
      <span className="cluster-title">
        <bdi>{name}</bdi> <small>{summary?.versions.join(", ")}</small>
      </span>{" "}
      <CellState cell={cell} cells={cells} /> {summary !== null && (
        <>
          <span className="cluster-note">
            <span>{texts.runnerCount(summary.runners)}</span> <span>{texts.frontCount(summary.fronts)}</span>
          </span>{" "}
          <Load share={summary.load} />
        </>
      )}
      {children}
    </button>
  )
}

interface CellMapProps {
  readonly cluster: Cluster
  readonly chosen: string
  readonly onChoose: (name: string) => void
}

export const CellMap = ({ chosen, cluster: { cell: shown, cells, details }, onChoose }: CellMapProps): ReactNode => {
  const linkOf = (...ends: readonly [Cell, Cell]): Link | undefined =>
    ends.some(({ name }) => name === shown)
      ? details?.links.find((link) => ends.some(({ name }) => name === link.cell))
      : undefined
  const hasFacts = (...ends: readonly [Cell, Cell]): boolean =>
    ends[0] !== ends[1] && (linkOf(...ends) !== undefined || areCut(...ends))
  const points = layouts[cells.length]
  if (points === undefined) {
    const own = cells.find(({ name }) => name === shown)!
    return (
      <ul className="cluster-cells">
        {cells.map((cell) => (
          <li key={cell.name}>
            <Tile cell={cell} cells={cells} isChosen={cell.name === chosen} onChoose={onChoose}>
              {hasFacts(own, cell) && <LinkFacts ends={[own, cell]} link={linkOf(own, cell)} />}
            </Tile>
          </li>
        ))}
      </ul>
    )
  }
  const pairs = cells.flatMap((one, i) =>
    cells.slice(0, i).map((other, j) => ({
      key: `${j} ${i}`,
      ends: [other, one] as const,
      a: points[j]!,
      b: points[i]!
    }))
  )
  return (
    <div className="cluster-diagram" data-cells={cells.length}>
      <svg aria-hidden="true">
        {pairs.map(({ a, b, ends, key }) => (
          <line
            key={key}
            x1={`${a[0]}%`}
            y1={`${a[1]}%`}
            x2={`${b[0]}%`}
            y2={`${b[1]}%`}
            data-cut={areCut(...ends)}
            data-chosen={linkOf(...ends) !== undefined}
          />
        ))}
      </svg>
      {cells.map((cell, i) => (
        <div key={cell.name} style={at(points[i]!)}>
          <Tile cell={cell} cells={cells} isChosen={cell.name === chosen} onChoose={onChoose} />
        </div>
      ))}
      {pairs.filter(({ ends }) => hasFacts(...ends)).map(({ a, b, ends, key }) => (
        <div key={key} style={at([(a[0] + b[0]) / 2, (a[1] + b[1]) / 2])}>
          <LinkFacts ends={ends} link={linkOf(...ends)} />
        </div>
      ))}
    </div>
  )
}
