/** The program of the thread that `RenderThread.ts` starts. */
import { getPriority, setPriority } from "node:os"
import { parentPort, workerData } from "node:worker_threads"
import type { Assets, ReadPublic, RenderPage } from "./Renderer.ts"
import type { FromThread, PageRequest, ReadResult, ThreadData } from "./RenderThread.ts"

/** On a busy machine, pages get a third of the CPU time that the API gets. */
const priority = 5

// On Linux this changes only the current thread. Elsewhere it would slow down the whole server.
if (process.platform === "linux") setPriority(Math.max(priority, getPriority()))

const { assets, renderer } = workerData as ThreadData
const { makeRenderer } = await import(renderer) as { readonly makeRenderer: (assets: Assets) => RenderPage }
const render = makeRenderer(assets)

parentPort!.on("message", ({ path, port, search, server }: PageRequest) => {
  const send = (message: FromThread): void => port.postMessage(message)
  const reads: Array<(answer: ReadResult["answer"]) => void> = []
  const read: ReadPublic = (address) =>
    new Promise((resolve) => send({ _tag: "Read", id: reads.push(resolve) - 1, address }))
  port.on("message", ({ answer, id }: ReadResult) => reads[id]!(answer))
  render(path, search, server, read).then(
    (page) => send({ _tag: "Done", page }),
    (error: unknown) => send({ _tag: "Failed", error })
  )
})
