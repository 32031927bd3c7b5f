/** A notification that the account's app has sent. */
import type { ReactNode } from "react"
import { Icon } from "../parts/Icon.tsx"
import { Sentence } from "../parts/Sentence.tsx"
import { Time } from "../parts/Time.tsx"
import { useWords } from "../words/Words.ts"
import type { AppMessage } from "./Groups.ts"
import { notifiedOf } from "./Texts.ts"

interface AppMessageRowProps {
  readonly message: AppMessage
  readonly at: string
  readonly children: ReactNode
}

export const AppMessageRow = ({ at, children, message: { appName, text, url } }: AppMessageRowProps): ReactNode => (
  <article className="notification">
    {children}
    <Icon name="bell" />
    <div className="notification-body">
      <p>
        <Sentence text={notifiedOf(useWords()).fromApp}>
          <bdi className="name">{appName}</bdi>
        </Sentence>{" "}
        <span className="post-time">
          <Time at={at} isBrief />
        </span>
      </p>
      <p className="app-message" dir="auto">
        {url === null ? text : <a href={url} target="_blank" rel="noopener noreferrer">{text}</a>}
      </p>
    </div>
  </article>
)
