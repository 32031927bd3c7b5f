/** What each runner of a cell holds and does, and whose posts they pull. */
import type { ReactNode } from "react"
import { RunnerBadge } from "./Marks.tsx"
import type { Scene } from "./Scene.ts"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Details, Process } from "./View.ts"

type Figures = NonNullable<NonNullable<Process["figures"]>["runner"]>

export const ActorTable = ({ details, slots }: { readonly details: Details } & Pick<Scene, "slots">): ReactNode => {
  const [texts, { count, rate, share }] = [useClusterTexts(), useFormats()]
  const columns: ReadonlyArray<readonly [title: string, read: (figures: Figures) => string]> = [
    ["Author", ({ actors }) => count(actors.author)],
    ["PostOwner", ({ actors }) => count(actors.postOwner)],
    ["UserTimeline", ({ actors }) => count(actors.userTimeline)],
    ["Session", ({ actors }) => count(actors.session)],
    [texts.timelines, ({ timelines, timelinesMax }) => texts.partOf(count(timelines), count(timelinesMax))],
    [texts.deliveries, ({ deliveriesPerSecond }) => rate(deliveriesPerSecond)],
    [texts.postgresReads, ({ postgresShare }) => postgresShare === null ? "–" : share(postgresShare)]
  ]
  const runners = details.processes.filter(({ health, kind }) => kind !== "front" && health !== "gone")
    .toSorted((a, b) => slots.get(a.address)! - slots.get(b.address)!)
  const hasNames = runners.some(({ kind }) => kind === "runner")
  return (
    <table className="cluster-table">
      <thead>
        <tr>
          {hasNames && <th scope="col">{texts.runner}</th>}
          {columns.map(([title]) => <th key={title} scope="col">{title}</th>)}
        </tr>
      </thead>
      <tbody>
        {runners.map(({ address, figures }) => (
          <tr key={address}>
            {hasNames && (
              <th scope="row" title={address}>
                <RunnerBadge slot={slots.get(address)!} /> <bdi>{address}</bdi>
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
