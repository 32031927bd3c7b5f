/** What each runner of a cell holds and does, and whose posts they pull. */
import type { ReactNode } from "react"
import { RunnerBadge } from "./Marks.tsx"
import { runnersOf, type Scene } from "./Scene.ts"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Details, Process } from "./View.ts"

type Figures = NonNullable<NonNullable<Process["figures"]>["runner"]>

const actorNames = [
  ["author", "Author"],
  ["postOwner", "PostOwner"],
  ["userTimeline", "UserTimeline"],
  ["session", "Session"]
] as const

export const ActorJobs = (): ReactNode => {
  const { actorJobs } = useClusterTexts()
  return (
    <dl className="cluster-jobs">
      {actorNames.map(([key, name]) => (
        <div key={key}>
          <dt>{name}</dt>
          <dd>{actorJobs[key]}</dd>
        </div>
      ))}
    </dl>
  )
}

export const ActorTable = ({ details, labels }: { readonly details: Details } & Pick<Scene, "labels">): ReactNode => {
  const [texts, { count, rate, share }] = [useClusterTexts(), useFormats()]
  const columns: ReadonlyArray<readonly [title: string, read: (figures: Figures) => string]> = [
    ...actorNames.map(([key, name]) => [name, ({ actors }: Figures) => count(actors[key])] as const),
    [texts.timelines, ({ timelines, timelinesMax }) => texts.partOf(count(timelines), count(timelinesMax))],
    [texts.deliveries, ({ deliveriesPerSecond }) => rate(deliveriesPerSecond)],
    [texts.postgresReads, ({ postgresShare }) => postgresShare === null ? "–" : share(postgresShare)]
  ]
  const runners = runnersOf(details.processes, labels).filter(({ process }) => process.health !== "gone")
  const hasNames = runners.some(({ process }) => process.kind === "runner")
  return (
    <table className="cluster-table">
      <thead>
        <tr>
          {hasNames && <th scope="col">{texts.runner}</th>}
          {columns.map(([title]) => <th key={title} scope="col">{title}</th>)}
        </tr>
      </thead>
      <tbody>
        {runners.map(({ label, process: { address, figures } }) => (
          <tr key={address}>
            {hasNames && (
              <th scope="row" title={address}>
                <RunnerBadge {...label} /> <bdi>{label.name}</bdi>
              </th>
            )}
            {columns.map(([title, read]) => (
              <td key={title} data-title={title}>{figures?.runner ? read(figures.runner) : "–"}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export const PulledAuthors = ({ pulled }: Pick<Details, "pulled">): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  if (pulled === null) return <p className="quiet">{texts.pulled.unknown}</p>
  if (pulled.count === 0) return <p className="quiet">{texts.pulled.none}</p>
  const more = pulled.count - pulled.largest.length
  return (
    <ul className="cluster-pulled">
      {pulled.largest.map(({ followers, id, username }) => (
        <li key={id}>
          <a href={`/admin/people/${id}`} dir="ltr">@{username}</a>{" "}
          <span className="quiet">{texts.followers(followers)}</span>
        </li>
      ))}
      {more > 0 && <li className="quiet">{texts.pulled.more(formats.count(more))}</li>}
    </ul>
  )
}
