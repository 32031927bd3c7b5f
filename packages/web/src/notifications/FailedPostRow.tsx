/** A notification that a scheduled post was not published. The list of scheduled posts says why. */
import type { ReactNode } from "react"
import { Icon } from "../parts/Icon.tsx"
import { Time } from "../parts/Time.tsx"
import { useWords } from "../words/Words.ts"
import { notifiedOf } from "./Texts.ts"

export const FailedPostRow = ({ at, children }: { readonly at: string; readonly children: ReactNode }): ReactNode => (
  <article className="notification">
    {children}
    <Icon name="bell" />
    <div className="notification-body">
      <p>
        <a href="/drafts">{notifiedOf(useWords()).notPublished}</a>{" "}
        <span className="post-time">
          <Time at={at} isBrief />
        </span>
      </p>
    </div>
  </article>
)
