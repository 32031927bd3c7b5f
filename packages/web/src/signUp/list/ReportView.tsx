/** Each row of a list with what will happen to it, or what has. Rows that need a correction come first. */
import { type ReactNode, useEffect, useId, useRef } from "react"
import { Table } from "../../admin/Table.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { useLocale, useWords } from "../../words/Words.ts"
import { useSignUpTexts } from "../Texts.ts"
import { type Judged, linksFile, type Outcome, type PersonalInvitation } from "./Report.ts"

const lineLengthMax = 120

const needsCorrection = ({ problem }: Judged): boolean => problem !== null && !["invited", "member"].includes(problem)

const needsLook = (row: Judged): boolean =>
  needsCorrection(row) || row.groupsIgnored || row.member?.refused === true || row.invitation?.undelivered === true

/** Members are invited only to groups. */
const isReady = ({ groups, problem }: Judged): boolean =>
  problem === null || (problem === "member" && groups.length > 0)

const Row = ({ isSent, line, row }: { readonly isSent: boolean; readonly line: number; readonly row: Judged }) => {
  const { list: texts } = useSignUpTexts()
  const { email, groups, groupsIgnored, invitation, member, name, problem, problemGroup } = row
  return (
    <tr>
      <td>
        {name !== "" && <bdi className="invitee-name">{name}</bdi>} <bdi>{email}</bdi>
      </td>
      <td className="quiet table-short">{texts.line(line)}</td>
      <td className="quiet invitee-groups">
        {groups.map(({ displayName, id, username }) => (
          <span key={id}>
            <bdi>{displayName}</bdi> <bdi dir="ltr">@{username}</bdi>
          </span>
        ))}
      </td>
      <td className={needsCorrection(row) ? "field-error" : undefined}>
        {problem === null || isReady(row)
          ? <span className="tag tag-accent">{isSent ? texts.invited : texts.ready}</span>
          : needsCorrection(row)
          ? texts.problems[problem]
          : <span className="tag">{texts.problems[problem]}</span>} {problemGroup !== null && <bdi>{problemGroup}</bdi>}
        {member && isReady(row) && <p className="quiet">{texts.asMember(`@${member.username}`)}</p>}
        {member?.refused && <p className="field-error">{texts.memberRefused}</p>}
        {invitation?.undelivered && <p className="field-error">{texts.undelivered}</p>}
        {groupsIgnored && <p className="field-error">{texts.groupsIgnored}</p>}
      </td>
    </tr>
  )
}

const download = (invitations: ReadonlyArray<PersonalInvitation>): void => {
  const href = URL.createObjectURL(new Blob([linksFile(invitations)], { type: "text/csv" }))
  Object.assign(document.createElement("a"), { href, download: "invitations.csv" }).click()
  URL.revokeObjectURL(href)
}

interface Props extends Outcome {
  /** The form that sends this many invitations. */
  readonly children: (count: number) => ReactNode
}

export const ReportView = ({ children, isSent, list, report }: Props): ReactNode => {
  const { code } = useLocale()
  const { group } = useWords()
  const { list: texts } = useSignUpTexts()
  const { columns } = useTexts("admin", admin)
  const id = useId()
  const heading = useRef<HTMLHeadingElement>(null)
  // The choices above a preview must stay in view.
  useEffect(() => heading.current?.focus({ preventScroll: !isSent }), [isSent])
  const rows = report.people.map((row, at) => ({ row, at, line: list.people[at]!.line }))
  const ready = report.people.filter(isReady)
  const newcomers = ready.filter(({ problem }) => problem === null).length
  const wrong = report.people.filter(needsCorrection).length + list.unread.length
  const links = report.people.flatMap(({ invitation }) => invitation?.url ? [invitation] : [])
  const foreign = new Set(
    ready.flatMap(({ groups }) => groups.filter((one) => !one.moderated).map((one) => one.username))
  )
  const listOf = (items: Iterable<string>) => <bdi>{new Intl.ListFormat(code).format(items)}</bdi>
  return (
    <section aria-labelledby={id}>
      <div className="setting form">
        <h2 id={id} ref={heading} tabIndex={-1} className="invitee-title">
          {(isSent ? texts.wereInvited : texts.toInvite)(ready.length)}
        </h2>
        {wrong > 0 && <p className="field-error">{texts.skipped(wrong)}</p>}
        {newcomers > 0 && (
          <p>{!report.sendsMail ? texts.withoutMail : isSent ? texts.mailsOnTheWay : texts.withMail}</p>
        )}
        {!isSent && foreign.size > 0 && (
          <p className="quiet">{texts.foreignGroups} {listOf([...foreign].map((name) => `@${name}`))}</p>
        )}
        {links.length > 0 && (
          <p className="form-actions">
            <button type="button" className="button button-accent" onClick={() => download(links)}>
              {texts.download}
            </button>
          </p>
        )}
      </div>
      <Table columns={[texts.person, texts.place, group.title, columns.status]}>
        {list.unread.map(({ line, text }) => (
          <tr key={line}>
            <td>
              <bdi>{text.slice(0, lineLengthMax)}</bdi>
            </td>
            <td className="quiet table-short">{texts.line(line)}</td>
            <td colSpan={2} className="field-error">{texts.unread}</td>
          </tr>
        ))}
        {rows.toSorted((a, b) => Number(needsLook(b.row)) - Number(needsLook(a.row)))
          .map(({ at, line, row }) => <Row key={at} row={row} line={line} isSent={isSent} />)}
      </Table>
      {!isSent && ready.length > 0 && (
        <div className="setting">
          {newcomers > report.leftToday
            ? <p className="field-error">{texts.leftToday(report.leftToday)}</p>
            : children(ready.length)}
        </div>
      )}
    </section>
  )
}
