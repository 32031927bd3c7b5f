/** Names the processes of a cluster. It has no schemas, so the browser can load it. */
import type { Process } from "./ClusterView.ts"

/** What people call a process. It is not translated, since they type it into the console. */
export const nameOf = ({ address, kind, number }: Pick<Process, "address" | "kind" | "number">): string =>
  number === undefined ? address : `${kind} ${number}`
