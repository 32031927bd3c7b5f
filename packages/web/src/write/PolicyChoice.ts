import type { ReactNode } from "react"

/** The composer's choice of who can reply, or quote. */
export interface PolicyChoice {
  readonly field: ReactNode
  /** What is chosen, unless that is the default. */
  readonly summary: string | undefined
}
