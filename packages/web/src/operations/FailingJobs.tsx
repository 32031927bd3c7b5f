/** The background jobs that fail, if there are some. */
import type { ReactNode } from "react"
import { Table } from "../admin/Table.tsx"
import { newlyFailing, useWaiting } from "../admin/Waiting.ts"
import { Time } from "../parts/Time.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"

export const FailingJobs = (): ReactNode => {
  const { jobs: texts } = useTexts("admin", admin)
  const jobs = newlyFailing(useWaiting().data)
  return jobs.length > 0 && (
    <section className="admin-block">
      <header>
        <h2>{texts.title}</h2>
        <p className="quiet">{texts.hint}</p>
      </header>
      <Table columns={[texts.name, texts.problem, texts.succeeded]}>
        {jobs.map(({ name, reason, succeededAt }) => (
          <tr key={name}>
            <td className="table-short">
              <code>{name}</code>
            </td>
            <td>
              <bdi>{reason ?? texts.overdue}</bdi>
            </td>
            <td className="quiet table-short">{succeededAt === null ? "–" : <Time at={succeededAt} />}</td>
          </tr>
        ))}
      </Table>
    </section>
  )
}
