/** Entries of the log: who did what, to whom, and why. */
import { accountDeletions, automaticReasons, type ModerationAction } from "@rookery/domain/moderation/Moderation"
import type { ReactNode } from "react"
import { Table } from "../admin/Table.tsx"
import type { LogEntry } from "../api/Admin.ts"
import { Time } from "../parts/Time.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { log } from "../words/en/log.ts"
import { reports } from "../words/en/reports.ts"
import { sanctions } from "../words/en/sanctions.ts"
import { useWords } from "../words/Words.ts"
import { moderationOf } from "./Texts.ts"

/** Without a label, the keywords would read like the text of the post. */
const HeldFor = (): ReactNode => <span className="quiet">· {useTexts("reports", reports).held.keywords}{" "}</span>

const LogRow = ({ entry }: { readonly entry: LogEntry }): ReactNode => {
  const texts = moderationOf(useWords())
  const sentences = useTexts("log", log)
  const isAutomatic = Object.values(automaticReasons).some((reason) => entry.reason.endsWith(reason))
  // Earlier releases did not record who deleted a group.
  const unnamed = entry.action === "delete_group" ? "" : isAutomatic ? texts.server : texts.terminal
  const nobody = entry.byApp ? texts.app(entry.byApp) : unnamed
  const isDeletion = accountDeletions.some((action) => action === entry.action)
  const by = entry.byUsername ? `@${entry.byUsername}` : entry.by === null ? nobody : texts.deletedAccount
  const target = entry.accountUsername
    ? <a href={`/admin/people/${entry.accountId}`} dir="auto">@{entry.accountUsername}</a>
    : texts.deletedAccount
  return (
    <tr className="log-entry">
      <td>
        {/* A later version may have written an action that this one does not know. */}
        {Object.hasOwn(sentences, entry.action)
          ? sentences[entry.action as ModerationAction](by)
          : `${by} ${entry.action}`} {entry.accountId !== null && !isDeletion && target}{" "}
        {["approve_post", "reject_post"].includes(entry.action) && <HeldFor />}
        {entry.subject !== "" && <bdi className="quiet">{entry.subject}</bdi>}
      </td>
      <td className="quiet">{entry.reason !== "" && <bdi>{entry.reason}</bdi>}</td>
      <td className="quiet table-short">
        <Time at={entry.at} />
      </td>
    </tr>
  )
}

export const LogTable = ({ entries }: { readonly entries: ReadonlyArray<LogEntry> }): ReactNode => {
  const { columns } = useTexts("admin", admin)
  return (
    <Table columns={[useTexts("sanctions", sanctions).action, columns.reason, columns.when]}>
      {entries.map((entry) => <LogRow key={entry.id} entry={entry} />)}
    </Table>
  )
}
