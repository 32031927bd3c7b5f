/** A notification for or from the staff: a report or its decision, new members, a sanction, an appeal or a role. */
import type { ReactNode } from "react"
import { Icon } from "../parts/Icon.tsx"
import { Sentence } from "../parts/Sentence.tsx"
import { Time } from "../parts/Time.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useTexts } from "../words/Areas.ts"
import { reports } from "../words/en/reports.ts"
import { sanctions } from "../words/en/sanctions.ts"
import type { Group } from "./Groups.ts"

interface StaffRowProps {
  readonly group: Group
  /** The names of the group's people. */
  readonly who: ReactNode
  readonly children: ReactNode
}

/** About a role, a username, a deleted group, or a sanction of the reader or their group. A group has no page of sanctions, so the message is here. */
const Decision = (
  { group: { backup, deletedGroup, kind, moderationWarning, roleChange, usernameChange } }: Pick<StaffRowProps, "group">
): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const { warned } = useTexts("reports", reports)
  if (deletedGroup) {
    return (
      <Sentence text={texts.groupDeleted}>
        <bdi className="name">@{deletedGroup.username}</bdi>
      </Sentence>
    )
  }
  if (usernameChange) {
    return (
      <Sentence text={texts.renamed}>
        <bdi className="name">@{usernameChange.username}</bdi>
      </Sentence>
    )
  }
  if (backup) return <a href="/settings/security">{texts.broughtBack(backup.createdAt.slice(0, 10))}</a>
  if (roleChange?.role === "none") return texts.roles.none
  if (roleChange) return <a href="/admin">{texts.roles[roleChange.role]}</a>
  const { action, targetAccount, text } = moderationWarning!
  const { lifted, title } = texts.kinds[action]
  if (targetAccount.group) {
    return (
      <>
        <bdi className="name">{nameOf(targetAccount)}</bdi> · {kind === "sanction.lift" ? lifted : title}
        {kind !== "sanction.lift" && text !== "" && (
          <>
            {" · "}
            <bdi>{text}</bdi>
          </>
        )}
      </>
    )
  }
  const outcome = kind === "sanction.lift" ? lifted : texts.appeals.rejected
  return <a href="/settings/sanctions">{kind === "moderation_warning" ? warned : outcome}</a>
}

const Text = ({ group, who }: Omit<StaffRowProps, "children">): ReactNode => {
  const texts = useTexts("reports", reports)
  const { count, kind, moderationWarning, report } = group
  if (kind === "admin.appeal") {
    const sender = <bdi className="name">@{moderationWarning!.targetAccount.acct}</bdi>
    return (
      <a href="/admin/appeals">
        <Sentence text={texts.appealed}>{sender}</Sentence>
      </a>
    )
  }
  if (kind === "admin.sign_up") return <Sentence text={(names) => texts.signedUp(names, count)}>{who}</Sentence>
  if (report === undefined) return <Decision group={group} />
  const name = <bdi className="name">{nameOf(report.targetAccount)}</bdi>
  if (kind === "report.decision") return <Sentence text={texts.decided}>{name}</Sentence>
  return (
    <a href={`/admin/reports/${report.id}`}>
      <Sentence text={texts.newReport}>{name}</Sentence>
    </a>
  )
}

export const StaffRow = ({ children, group, who }: StaffRowProps): ReactNode => (
  <article className="notification">
    {children}
    <Icon name={group.kind === "admin.sign_up" ? "userPlus" : group.report === undefined ? "shield" : "flag"} />
    <div className="notification-body">
      <p>
        <Text group={group} who={who} />{" "}
        <span className="post-time">
          <Time at={group.at} isBrief />
        </span>
      </p>
    </div>
  </article>
)
