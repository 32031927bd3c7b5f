/** Layouts for the sections of the administration area. */
import type { ReactNode } from "react"

interface PanelProps {
  readonly title: string
  readonly hint?: string | undefined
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

interface SplitProps {
  /** The title of the form. */
  readonly title?: string | undefined
  readonly form: ReactNode
  readonly children: ReactNode
}

/** Content, and the form that acts on it: above the content, or on a wide screen beside it. */
export const Split = ({ children, form, title }: SplitProps): ReactNode => (
  <div className="admin-split">
    <div>
      {title !== undefined && <h2 className="setting-title">{title}</h2>}
      {form}
    </div>
    <div>{children}</div>
  </div>
)
