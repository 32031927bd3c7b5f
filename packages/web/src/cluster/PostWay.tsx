/** Shows how a public post reaches its readers. */
import { nameOf } from "@rookery/domain/cluster/ProcessNames"
import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import { type ReactNode, type SubmitEvent, useState } from "react"
import { useAdmin } from "../api/Admin.ts"
import { isId } from "../api/Ids.ts"
import { isolated } from "../words/Grammar.ts"
import { useWords } from "../words/Words.ts"
import { CellState } from "./CellMap.tsx"
import { Bar, StateMark } from "./Marks.tsx"
import { filled, type Texts, useClusterTexts, useFormats } from "./Texts.ts"
import type { Cluster, Delivery, Health, Way } from "./View.ts"

/** Takes an id, or an address that ends with one. */
const idIn = (text: string): string | undefined =>
  text.trim().split("#")[0]!.split("?")[0]!.split("/").filter((part) => part !== "").slice(-1).find(isId)

const hasStatus = (error: unknown, status: number): boolean =>
  error instanceof MastoHttpError && error.statusCode === status

const runnerName = (texts: Texts, { runner, ...place }: Omit<Delivery["author"], "shard">): string =>
  runner === null ? texts.noRunner : nameOf({ ...place, address: runner, kind: "runner" }) || texts.way.singleProcess

const Place = ({ shard, ...runner }: Delivery["author"]): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  return (
    <p>
      {texts.shard(formats.count(shard))} · <bdi>{runnerName(texts, runner)}</bdi>
    </p>
  )
}

const Followers = ({ delivery, most }: { readonly delivery: Delivery; readonly most: number }): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const { byRunner, followers, mode, reason, threshold } = delivery
  return (
    <>
      <p>
        <strong>{texts.way.modes[mode]}</strong> · {texts.followers(followers)}
      </p>
      <p className="quiet">{filled(texts.way.reasons[reason], formats.count(threshold))}</p>
      <ul className="cluster-shares">
        {byRunner.map(({ followers: own, ...place }) => (
          <li key={String(place.runner)}>
            <bdi>{runnerName(texts, place)}</bdi> <Bar share={own / most} /> <span>{formats.count(own)}</span>
          </li>
        ))}
      </ul>
    </>
  )
}

interface StepsProps {
  readonly way: Way
  readonly cluster: Cluster
}

const Steps = ({ cluster, way: { cell, cells, group, id, username } }: StepsProps): ReactNode => {
  const texts = useClusterTexts()
  const silence = (name: string, health: Health): ReactNode => {
    const lost = cluster.cells.find((one) => one.name === name && one.summary === null)
    return lost === undefined ? <StateMark state={health} /> : <CellState cell={lost} cells={cluster.cells} />
  }
  const own = cells.find(({ name }) => name === cell)
  const most = Math.max(1, ...cells.flatMap(({ delivery }) => delivery?.byRunner ?? []).map((one) => one.followers))
  const place = (of: "author" | "sender"): ReactNode =>
    own?.delivery ? <Place {...own.delivery[of]} /> : silence(cell, own?.health ?? "silent")
  return (
    <ol className="cluster-way">
      <li>
        <h3>
          <a href={`/@${username}/${id}`}>{texts.way.postBy(isolated(`@${username}`))}</a>
        </h3>
        {cell !== "" && <p>{texts.cell(isolated(cell))}</p>}
      </li>
      <li>
        <h3>{texts.way.author}</h3>
        {place("author")}
      </li>
      {group !== null && (
        <li>
          <h3>{texts.way.group(isolated(`@${group}`))}</h3>
          {place("sender")}
        </li>
      )}
      <li>
        <h3>{texts.way.delivery}</h3>
        <ul className="cluster-cards">
          {cells.map(({ delivery, health, name }) => (
            <li key={name} className="cluster-card" data-state={health}>
              {name !== "" && (
                <span className="cluster-title">
                  <bdi>{name}</bdi>{" "}
                  {delivery && (
                    <small>{name === cell ? texts.way.owns : delivery.hasPost ? texts.way.has : texts.way.lacks}</small>
                  )}
                </span>
              )}
              {delivery === null ? silence(name, health) : <Followers delivery={delivery} most={most} />}
            </li>
          ))}
        </ul>
      </li>
    </ol>
  )
}

/** Changes when a cell comes or goes, or a runner or shard does. Counting followers is too costly for a timer. */
const layoutOf = ({ cells, details }: Cluster): string =>
  JSON.stringify([
    cells.map(({ health, summary }) => [health, summary?.runners]),
    details?.processes.filter(({ kind }) => kind !== "front").map(({ address, shards }) => [address, shards.length])
  ])

export const PostWay = ({ cluster }: { readonly cluster: Cluster }): ReactNode => {
  const [texts, words, call] = [useClusterTexts(), useWords(), useAdmin()]
  const [typed, setTyped] = useState("")
  // Each press counts, so that it asks again. Without an id there is no such post.
  const [asked, setAsked] = useState<{ readonly id: string | undefined; readonly press: number }>()
  const ask = (id: string | undefined): void => setAsked((last) => ({ id, press: (last?.press ?? 0) + 1 }))
  const trace = useQuery({
    queryKey: ["cluster-way", asked, layoutOf(cluster)],
    queryFn: async (): Promise<Way | null> =>
      asked?.id === undefined ? null : call("GET", `cluster/posts/${asked.id}`).then(
        ({ data }) => data,
        (error: unknown) => {
          if (hasStatus(error, 404)) return null
          throw error
        }
      ),
    enabled: asked !== undefined,
    placeholderData: keepPreviousData,
    retry: false,
    gcTime: 0
  })
  const newest = useMutation({
    networkMode: "always",
    mutationFn: async () => (await call("GET", "/api/v1/timelines/public", { limit: 1 })).data[0]?.id,
    onSuccess: (id) => {
      if (id !== undefined) setTyped(id)
      ask(id)
    }
  })
  const isOutOfReach = cluster.cells.length > 1 && hasStatus(trace.error, 503)
  const submit = (event: SubmitEvent): void => {
    event.preventDefault()
    newest.reset()
    ask(idIn(typed))
  }
  return (
    <>
      <form className="cluster-trace" onSubmit={submit}>
        <input
          className="input"
          dir="ltr"
          required
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          aria-label={texts.way.field}
          placeholder={texts.way.field}
        />
        <button type="submit" className="button button-accent">{texts.way.show}</button>
        <button type="button" className="button" onClick={() => newest.mutate()}>{texts.way.newest}</button>
      </form>
      <div aria-live="polite" aria-busy={trace.isFetching || newest.isPending}>
        {(trace.isError || newest.isError) && (
          <p className="field-error">{isOutOfReach ? texts.way.unreachable : words.notLoaded}</p>
        )}
        {trace.data === null && <p className="field-error">{texts.way.notFound}</p>}
        {trace.data && <Steps cluster={cluster} way={trace.data} />}
      </div>
    </>
  )
}
