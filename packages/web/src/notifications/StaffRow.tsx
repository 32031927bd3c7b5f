/** A notification for or from the staff: a report or its decision, new members, or a warning. */
import type { ReactNode } from "react"
import { Icon } from "../parts/Icon.tsx"
import { Sentence } from "../parts/Sentence.tsx"
import { Time } from "../parts/Time.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useTexts } from "../words/Areas.ts"
import { reports } from "../words/en/reports.ts"
import type { Group } from "./Groups.ts"

interface StaffRowProps {
  readonly group: Group
  /** The names of the group's people. */
  readonly who: ReactNode
  readonly children: ReactNode
}

const Text = ({ group: { count, kind, report }, who }: Omit<StaffRowProps, "children">): ReactNode => {
  const texts = useTexts("reports", reports)
  if (kind === "admin.sign_up") return <Sentence text={(names) => texts.signedUp(names, count)}>{who}</Sentence>
  if (report === undefined) return <a href="/settings/sanctions">{texts.warned}</a>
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
