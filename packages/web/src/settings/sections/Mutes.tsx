/** The people whom the viewer muted. */
import type { ReactNode } from "react"
import { HiddenPeople } from "../HiddenPeople.tsx"

export default function MutesSection(): ReactNode {
  return <HiddenPeople kind="mutes" />
}
