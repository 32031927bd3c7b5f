/** Layouts for the sections of the administration area. */
import type { ReactNode } from "react"

interface PanelProps {
  readonly title: string
  readonly hint?: string
  readonly children: ReactNode
}

/** A group of settings. On a wide screen, its title stands beside the fields. */
export const Panel = ({ children, hint, title }: PanelProps): ReactNode => (
  <section className="setting">
    <header>
      <h2>{title}</h2>
      {hint !== undefined && <p>{hint}</p>}
    </header>
    {children}
  </section>
)

/** A list, and the form that adds to it: above the list, or on a wide screen beside it. */
export const Split = ({ children, form }: Readonly<Record<"children" | "form", ReactNode>>): ReactNode => (
  <div className="admin-split">
    <div>{form}</div>
    <div>{children}</div>
  </div>
)
