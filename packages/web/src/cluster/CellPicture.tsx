/** One cell: its shards and their runners, then its fronts and servers. What moves comes first, to be in view. */
import { nameOf } from "@rookery/domain/cluster/ProcessNames"
import { type ReactNode, useState } from "react"
import { Load, RunnerBadge, StateMark } from "./Marks.tsx"
import { type Label, runnersOf, type Scene } from "./Scene.ts"
import { ShardMap } from "./ShardMap.tsx"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Details, Process, Server } from "./View.ts"

const Tier = ({ children, title }: { readonly title: string; readonly children: ReactNode }): ReactNode => (
  <div className="cluster-tier">
    <h3>{title}</h3>
    {children}
  </div>
)

const ProcessFacts = ({ label, process }: { readonly process: Process; readonly label?: Label }) => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const { address, figures, health, kind, phase, shards } = process
  return (
    <>
      <span className="cluster-title">
        {label && <RunnerBadge {...label} />} <bdi title={address}>{label?.name ?? (nameOf(process) || "Rookery")}</bdi>
      </span>{" "}
      <span className="cluster-line">
        <StateMark state={phase ?? health} /> <small>{figures?.version}</small>
      </span>{" "}
      <span className="cluster-note">
        {kind !== "front" && <span>{texts.shardCount(shards.length)}</span>}{" "}
        {kind !== "runner" && figures && <span>{texts.requests(formats.rate(figures.requestsPerSecond))}</span>}{" "}
        {figures && <span>{formats.bytes(figures.memoryBytes)}</span>}
      </span>{" "}
      {figures && <Load share={figures.load} />}
    </>
  )
}

const ServerCard = ({ connections, health, memoryBytes, name, operationsPerSecond, version }: Server): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const rate = name === "NATS" ? texts.messages : texts.commands
  return (
    <li className="cluster-card" data-state={health}>
      <span className="cluster-title">{name}</span>{" "}
      <span className="cluster-line">
        <StateMark state={health} /> <small>{version}</small>
      </span>{" "}
      <span className="cluster-note">
        {connections && <span>{texts.activeQueries(formats.count(connections.active))}</span>}{" "}
        {operationsPerSecond !== undefined && <span>{rate(formats.rate(operationsPerSecond))}</span>}{" "}
        {memoryBytes !== undefined && <span>{formats.bytes(memoryBytes)}</span>}
      </span>{" "}
      {connections && <Load label={texts.connections} share={connections.open / connections.max} />}
    </li>
  )
}

const Cards = ({ processes }: { readonly processes: ReadonlyArray<Process> }): ReactNode => (
  <ul className="cluster-cards">
    {processes.map((process) => (
      <li key={process.address} className="cluster-card" data-state={process.phase ?? process.health}>
        <ProcessFacts process={process} />
      </li>
    ))}
  </ul>
)

export const CellPicture = ({ details, scene }: { readonly details: Details; readonly scene: Scene }): ReactNode => {
  const texts = useClusterTexts()
  const [pressed, setPressed] = useState<string>()
  const of = (wanted: Process["kind"]) => details.processes.filter(({ kind }) => kind === wanted)
  const picked = pressed !== undefined && scene.labels.has(pressed) ? pressed : undefined
  return (
    <div className="cluster-picture">
      {of("single").length > 0
        ? (
          <Tier title={texts.process}>
            <div className="cluster-single">
              <Cards processes={of("single")} />
              <p className="quiet">{texts.singleHint}</p>
            </div>
          </Tier>
        )
        : (
          <>
            <Tier title={texts.shards}>
              <ShardMap shards={scene.shards} labels={scene.labels} picked={picked} />
            </Tier>
            <Tier title={texts.runners}>
              <ul className="cluster-cards">
                {runnersOf(details.processes, scene.labels).map(({ label, process: runner }) => (
                  <li key={runner.address}>
                    <button
                      type="button"
                      className="cluster-card cluster-runner"
                      data-state={runner.phase ?? runner.health}
                      aria-pressed={runner.address === picked}
                      onClick={() => setPressed(runner.address === picked ? undefined : runner.address)}
                    >
                      <ProcessFacts process={runner} label={label} />
                    </button>
                  </li>
                ))}
              </ul>
            </Tier>
            <Tier title={texts.fronts}>
              <Cards processes={of("front")} />
            </Tier>
          </>
        )}
      <Tier title={texts.servers}>
        <ul className="cluster-cards">{details.servers.map((one) => <ServerCard key={one.name} {...one} />)}</ul>
      </Tier>
    </div>
  )
}
