/** The tools of a group's moderators. The server's staff has them too. */
import "../../styles/groups.css"
import "../../styles/settings.css"
import type { ReactNode } from "react"
import { isModerator } from "../../auth/Roles.ts"
import { Moved } from "../../navigation/Moved.tsx"
import type { PageProps } from "../../navigation/Page.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { PageHeader } from "../../parts/PageHeader.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useOwnAccount } from "../../settings/useOwnAccount.ts"
import { useWords } from "../../words/Words.ts"
import { type Group, moderates, pathOfGroup } from "../Group.ts"
import { Members } from "../Members.tsx"
import { useGroupTexts } from "../Texts.ts"
import { WithGroup } from "../WithGroup.tsx"
import { JoinLink } from "./JoinLink.tsx"
import { People } from "./People.tsx"
import { Reports } from "./Reports.tsx"
import { Settings } from "./Settings.tsx"

const tabs = ["settings", "members", "requests", "invitations", "bans", "reports"] as const

interface ToolsProps {
  readonly group: Group
  readonly tab: (typeof tabs)[number]
  readonly isStaff: boolean
}

const Tools = ({ group, isStaff, tab }: ToolsProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const path = pathOfGroup(group)
  if (!isStaff && !moderates(group)) return <Moved to={path} />
  const rank = moderates(group) ? group.membership!.role! : "staff"
  const mayDelete = rank !== "moderator" && (isStaff || group.membership?.standIn !== true)
  const labels = { ...texts.tabs, settings: words.settings, members: texts.members }
  const content = (): ReactNode => {
    if (tab === "settings") return <Settings group={group} mayDelete={mayDelete} />
    if (tab === "members") return <Members group={group} rank={rank} />
    return tab === "reports" ? <Reports group={group} /> : <People key={tab} group={group} list={tab} />
  }
  return (
    <>
      <PageHeader title={`${texts.manage} · ${nameOf(group)}`} heading={<a href={path}>{nameOf(group)}</a>} hasBack />
      {rank === "staff" && <p className="group-hint group-logged">{texts.actingIsLogged}</p>}
      <nav className="tabs group-tabs" aria-label={texts.manage}>
        {tabs.map((one) => (
          <a key={one} href={`${path}/manage?show=${one}`} aria-current={one === tab ? "page" : undefined}>
            {labels[one]}
          </a>
        ))}
      </nav>
      {tab === "invitations" && <JoinLink group={group} />}
      {content()}
    </>
  )
}

export default function ManagePage({ params, query }: PageProps): ReactNode {
  const own = useOwnAccount()
  const tab = tabs.find((one) => one === query.get("show")) ?? "settings"
  return (
    <WithGroup name={params["name"]!}>
      {(group) => <Loaded query={own}>{(me) => <Tools group={group} tab={tab} isStaff={isModerator(me)} />}</Loaded>}
    </WithGroup>
  )
}
