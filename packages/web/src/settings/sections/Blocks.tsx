/** The people whom the viewer blocked. */
import type { ReactNode } from "react"
import { HiddenPeople } from "../HiddenPeople.tsx"

export default function BlocksSection(): ReactNode {
  return <HiddenPeople kind="blocks" />
}
