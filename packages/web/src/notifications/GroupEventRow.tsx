/** A notification of a group: an invitation, requests to join, or what its moderators decided. */
import type { groupKinds } from "@rookery/domain/notifications/Notification"
import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { pathOfGroup } from "../groups/Group.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { Icon } from "../parts/Icon.tsx"
import { Time } from "../parts/Time.tsx"
import type { Group } from "./Groups.ts"

export type GroupEvent = Group<(typeof groupKinds)[number]> & { readonly place: Account }

interface GroupEventRowProps {
  readonly event: GroupEvent
  /** The names of its people. */
  readonly who: ReactNode
  readonly children: ReactNode
}

/** Languages put the two names in different orders. The text has each one's key between two of these. */
const mark = "\u0000"

export const GroupEventRow = ({ children, event: { at, count, kind, place }, who }: GroupEventRowProps): ReactNode => {
  const texts = useGroupTexts()
  const path = pathOfGroup(place)
  const parts = texts.notified[kind](`${mark}group${mark}`, `${mark}who${mark}`, count).split(mark)
  const group = (
    <a key="group" href={path}>
      <bdi className="name">
        <Name account={place} />
      </bdi>
    </a>
  )
  return (
    <article className="notification">
      {children}
      <Icon name="users" />
      <div className="notification-body">
        <p>
          {parts.map((part) => part === "group" ? group : part === "who" ? <span key={part}>{who}</span> : part)}{" "}
          <span className="post-time">
            <Time at={at} isBrief />
          </span>
        </p>
        {kind === "group.invitation" && <a className="button" href={path}>{texts.seeInvitation}</a>}
        {kind === "group.request" && (
          <a className="button" href={`${path}/manage?show=requests`}>{texts.seeRequests}</a>
        )}
      </div>
    </article>
  )
}
