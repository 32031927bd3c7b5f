/** The cluster, live: its cells, processes, shards and actors. The page changes nothing. */
import "../styles/cluster.css"
import { queryOptions, useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { type CallAdmin, useAdmin } from "../api/Admin.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { Failed, Loading } from "../parts/States.tsx"
import { isolated } from "../words/Grammar.ts"
import { ActorJobs, ActorTable, PulledAuthors } from "./Actors.tsx"
import { CellMap, CellState } from "./CellMap.tsx"
import { CellPicture } from "./CellPicture.tsx"
import * as Interval from "./Interval.ts"
import { StateIcon } from "./Marks.tsx"
import { PostWay } from "./PostWay.tsx"
import { next, type Scene } from "./Scene.ts"
import { SlowRoutes } from "./SlowRoutes.tsx"
import { Splits } from "./Splits.tsx"
import { useClusterTexts, useFormats } from "./Texts.ts"
import { Verdict } from "./Verdict.tsx"

interface Polled extends Scene {
  readonly waitMillis: number
}

/** A front answers within two seconds. If this one is frozen, the next request may reach another. */
const requestMillisMax = 4_000
/** After a failure. Otherwise a server that is only slow would never give a picture. */
const retryMillisMax = 12_000

/** It is not repeated while the page or its tab is hidden. */
const sceneQuery = (call: CallAdmin, cell: string | undefined) =>
  queryOptions({
    queryKey: ["cluster", cell],
    queryFn: async ({ client, queryKey }): Promise<Polled> => {
      const { dataUpdatedAt, errorUpdatedAt } = client.getQueryState(queryKey)!
      const signal = AbortSignal.timeout(errorUpdatedAt > dataUpdatedAt ? retryMillisMax : requestMillisMax)
      const { data, headers } = await call("GET", "cluster", { cell }, signal)
      const scene = next(client.getQueryData<Scene>(queryKey), data, Date.now())
      return { ...scene, waitMillis: Interval.millisAfter(headers, scene.cluster.at) }
    },
    refetchInterval: ({ state }) => state.data?.waitMillis ?? Interval.millisMin,
    retry: false,
    staleTime: 0,
    gcTime: 0,
    structuralSharing: false
  })

interface BlockProps {
  readonly title: string
  readonly hint?: string
  readonly children: ReactNode
}

const Block = ({ children, hint, title }: BlockProps): ReactNode => (
  <section className="cluster-block">
    <header>
      <h2>{title}</h2>
      {hint !== undefined && <p className="quiet">{hint}</p>}
    </header>
    {children}
  </section>
)

const ChosenCell = ({ scene }: { readonly scene: Scene }): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const { at, cell, cells, details } = scene.cluster
  const chosen = cells.find(({ name }) => name === cell)!
  return (
    <>
      <Block
        title={cells.length > 1 ? texts.cell(isolated(cell)) : texts.parts}
        hint={texts.updated(formats.time(at))}
      >
        {details === null
          ? <CellState cell={chosen} cells={cells} />
          : <CellPicture key={cell} details={details} scene={scene} />}
      </Block>
      {details !== null && (
        <>
          <Block title={texts.slow.title} hint={texts.slow.hint}>
            <SlowRoutes processes={details.processes} />
          </Block>
          <Block title={texts.actors} hint={texts.actorsHint}>
            <ActorTable details={details} labels={scene.labels} />
            <ActorJobs />
          </Block>
          <Block title={texts.pulled.title} hint={texts.pulled.hint}>
            <PulledAuthors pulled={details.pulled} />
          </Block>
        </>
      )}
    </>
  )
}

/** The demo in one process has no shards that move, so it names the command for the demo on a cluster. */
const Tour = (): ReactNode => {
  const texts = useClusterTexts()
  const demoTour = useQuery(instanceQuery(useApi())).data?.demoTour
  return demoTour !== undefined && (
    <p className="cluster-tour">
      {texts.tour} <code dir="ltr">{demoTour}</code>
    </p>
  )
}

export default function ClusterSection(): ReactNode {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const [chosen, setChosen] = useState<string>()
  const { data, isError, refetch } = useQuery(sceneQuery(useAdmin(), chosen))
  // The last picture stays while another cell loads, or fails to.
  const [last, setLast] = useState(data)
  if (data !== undefined && data !== last) setLast(data)
  const scene = data ?? last
  if (scene === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  const { cluster } = scene
  return (
    <div className="cluster">
      {isError || scene.isCopy
        ? (
          <div className="cluster-verdict" data-state="silent" role="alert">
            <StateIcon state="silent" />
            <p>{texts.stale(formats.time(cluster.at))}</p>
          </div>
        )
        : <Verdict cells={cluster.cells} />}
      <Tour />
      {cluster.cells.length > 1 && (
        <Block title={texts.cells} hint={texts.cellsHint}>
          <CellMap cluster={cluster} chosen={chosen ?? cluster.cell} onChoose={setChosen} />
          <Splits cells={cluster.cells} />
        </Block>
      )}
      <ChosenCell scene={scene} />
      <Block title={texts.way.title} hint={texts.way.hint}>
        <PostWay cluster={cluster} />
      </Block>
    </div>
  )
}
