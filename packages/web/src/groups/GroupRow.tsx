/** A group in a list. */
import "../styles/groups.css"
import { unreadMax } from "@rookery/domain/groups/Groups"
import type { ReactNode } from "react"
import { Name } from "../community/CustomEmoji.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { plainText } from "../posts/PlainText.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { type Group, pathOfGroup } from "./Group.ts"
import { JoinButton } from "./JoinButton.tsx"
import { useGroupTexts } from "./Texts.ts"

const Standing = ({ group }: { readonly group: Group }): ReactNode => {
  const { code } = useLocale()
  const texts = useGroupTexts()
  if (group.membership?.state !== "member") return <JoinButton group={group} />
  const count = group.membership.unreadCount
  return count > 0 && (
    <span className="group-unread" role="img" aria-label={texts.unread(count)}>
      {count >= unreadMax ? `${Times.compactNumber(unreadMax - 1, code)}+` : Times.compactNumber(count, code)}
    </span>
  )
}

/** Says that the viewer is invited, waits, or is banned. */
export const StateNote = ({ group: { membership } }: { readonly group: Group }): ReactNode => {
  const texts = useGroupTexts()
  const state = membership?.state ?? "none"
  return state !== "none" && state !== "member" && <p className="person-reason group-state">{texts.states[state]}</p>
}

interface GroupRowProps {
  readonly group: Group
  /** Shown instead of the button to join. */
  readonly children?: ReactNode
}

export const GroupRow = ({ children, group }: GroupRowProps): ReactNode => {
  const texts = useGroupTexts()
  return (
    <div className="person group-row" data-href={pathOfGroup(group)}>
      <Avatar account={group} />
      <a className="person-name" href={pathOfGroup(group)}>
        <bdi className="name">
          <Name account={group} />
        </bdi>
        <span className="quiet">{texts.visibility[group.visibility]} · {texts.memberCount(group.followersCount)}</span>
      </a>
      {children ?? <Standing group={group} />}
      {group.note !== "" && <p className="person-reason group-about" dir="auto">{plainText(group.note)}</p>}
      <StateNote group={group} />
    </div>
  )
}
