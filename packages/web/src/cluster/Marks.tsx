/** Small signs that all parts of the page share. Each has a shape or a text besides its colour. */
import arrowCircleDown from "@phosphor-icons/core/assets/fill/arrow-circle-down-fill.svg?raw"
import arrowCircleUp from "@phosphor-icons/core/assets/fill/arrow-circle-up-fill.svg?raw"
import checkCircle from "@phosphor-icons/core/assets/fill/check-circle-fill.svg?raw"
import question from "@phosphor-icons/core/assets/fill/question-fill.svg?raw"
import warning from "@phosphor-icons/core/assets/fill/warning-fill.svg?raw"
import xCircle from "@phosphor-icons/core/assets/fill/x-circle-fill.svg?raw"
import type { CSSProperties, ReactNode } from "react"
import { Drawing } from "../parts/Icon.tsx"
import type { Label } from "./Scene.ts"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Health, Phase } from "./View.ts"

/** A cell that answers may still need attention. */
export type State = Health | Phase | "attention"

const icons: Readonly<Record<State, string>> = {
  healthy: checkCircle,
  starting: arrowCircleUp,
  draining: arrowCircleDown,
  attention: warning,
  not_reporting: question,
  silent: xCircle,
  gone: xCircle
}

export const StateIcon = ({ state }: { readonly state: State }): ReactNode => <Drawing svg={icons[state]} />

export const StateMark = ({ state }: { readonly state: State }): ReactNode => (
  <span className="cluster-state" data-state={state}>
    <StateIcon state={state} />
    {useClusterTexts().states[state]}
  </span>
)

/** Neighbours in the list are far apart, also for people who confuse red and green. */
const hues = [285, 80, 190, 10, 140, 245, 50, 325]

export const colourOf = (slot: number): CSSProperties => ({ "--hue": hues[slot % hues.length] }) as CSSProperties

/** Looks like the runner's shards. */
export const RunnerBadge = ({ mark, slot }: Label): ReactNode => (
  <span className="cluster-badge" style={colourOf(slot)} aria-hidden="true">{mark}</span>
)

export const Bar = ({ share }: { readonly share: number }): ReactNode => (
  <span className="cluster-bar">
    <span style={{ inlineSize: `${Math.min(1, share) * 100}%` }} />
  </span>
)

/** Autoscaling aims at this load. */
const highLoad = 0.6

export const Load = ({ label, share }: { readonly label?: string; readonly share: number }): ReactNode => {
  const texts = useClusterTexts()
  return (
    <span className="cluster-load" data-high={share > highLoad}>
      <span>{label ?? texts.load}</span>
      <Bar share={share} />
      <span>{useFormats().share(share)}</span>
    </span>
  )
}
