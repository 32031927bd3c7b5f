/** Renders pages in another thread. React is slow with many posts, and the front would answer nobody meanwhile. */
import { setFlagsFromString } from "node:v8"
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads"
import type { Assets, ReadPublic, RenderPage, ServerFacts, WebPage } from "./Renderer.ts"

/** `renderer` is the URL of the built `server.tsx`. */
export interface ThreadData {
  readonly renderer: string
  readonly assets: Assets
}

/** Asks for a page. All further messages about it use `port`. */
export interface PageRequest {
  readonly path: string
  readonly search: string
  readonly server: ServerFacts
  readonly port: MessagePort
}

export type FromThread =
  | { readonly _tag: "Read"; readonly id: number; readonly address: string }
  | { readonly _tag: "Done"; readonly page: WebPage | undefined }
  | { readonly _tag: "Failed"; readonly error: unknown }

export interface ReadResult {
  readonly id: number
  readonly answer: Awaited<ReturnType<ReadPublic>>
}

/** The thread ends if its heap grows beyond this, in MB. `--max-old-space-size` overrides it. */
const heapMax = 96
/** Size of each half of its young generation, in MB. */
const semiSpaceMax = 4
const semiSpaceFlag = "--max-semi-space-size="

/**
 * Returns a renderer. Its thread starts with the first page, and again after it has ended. Pages under way at that
 * moment fail. If a page takes longer than `millisMax`, the thread may be in an endless loop, so it is ended.
 */
export const make = (workerData: ThreadData, millisMax = 30_000): RenderPage => {
  let thread: Worker | undefined
  /** Why the last thread ended. */
  let cause: unknown

  const start = (): Worker => {
    // The programs start with a larger value of this flag, and V8 prefers it to `resourceLimits`. A thread reads it
    // once, when it starts.
    setFlagsFromString(`${semiSpaceFlag}${semiSpaceMax}`)
    const started = new Worker(new URL("./threadMain.ts", import.meta.url), {
      name: "pages",
      workerData,
      resourceLimits: { maxOldGenerationSizeMb: heapMax }
    })
    started.once(
      "online",
      () => setFlagsFromString(process.execArgv.find((flag) => flag.startsWith(semiSpaceFlag)) ?? `${semiSpaceFlag}0`)
    )
    started.on("error", (error) => void (cause = error))
    started.once("exit", () => void (thread = undefined))
    started.unref()
    return started
  }

  return (path, search, server, read) => {
    const { port1: port, port2: threadPort } = new MessageChannel()
    const page = new Promise<WebPage | undefined>((resolve, reject) => {
      port.on("message", (message: FromThread) => {
        if (message._tag === "Read") {
          read(message.address).then(
            (answer) => port.postMessage({ id: message.id, answer } satisfies ReadResult),
            reject
          )
        } else if (message._tag === "Done") resolve(message.page)
        else reject(message.error)
      })
      port.once("close", () => reject(new Error("the thread that renders pages has ended", { cause })))
    })
    const current = thread ??= start()
    const deadline = setTimeout(() => {
      cause = new Error(`${path} took more than ${millisMax} ms`)
      void current.terminate()
    }, millisMax)
    current.postMessage({ path, search, server, port: threadPort } satisfies PageRequest, [threadPort])
    return page.finally(() => {
      clearTimeout(deadline)
      port.close()
    })
  }
}
