/** An entry of the log: who did what, to whom, and why. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { accountByIdQuery, type LogEntry } from "../api/Admin.ts"
import { useApi } from "../api/ApiContext.ts"
import { Time } from "../parts/Time.tsx"
import { useTexts } from "../words/Areas.ts"
import { log } from "../words/en/log.ts"
import { useWords } from "../words/Words.ts"

const useName = (id: string | null): string | undefined => {
  const { data } = useQuery({ ...accountByIdQuery(useApi(), id ?? ""), enabled: id !== null })
  return data && `@${data.acct}`
}

export const LogRow = ({ entry }: { readonly entry: LogEntry }): ReactNode => {
  const { moderation: texts } = useWords()
  const sentences = useTexts("log", log)
  const by = useName(entry.by) ?? (entry.by === null ? texts.terminal : texts.deletedAccount)
  const target = useName(entry.accountId) ?? texts.deletedAccount
  return (
    <div className="line log-entry">
      <span>
        {/* A later version may have written an action that this one does not know. */}
        {Object.hasOwn(sentences, entry.action) ? sentences[entry.action](by) : `${by} ${entry.action}`}{" "}
        {entry.accountId !== null && <a href={`/moderation/people/${entry.accountId}`} dir="auto">{target}</a>}{" "}
        {entry.subject !== "" && <bdi className="quiet">{entry.subject}</bdi>}
        {entry.reason !== "" && (
          <span className="quiet" dir="auto">
            <br />
            {entry.reason}
          </span>
        )}
      </span>
      <span className="post-time">
        <Time at={entry.at} />
      </span>
    </div>
  )
}
