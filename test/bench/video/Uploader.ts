/** The process that uploads a video for each of several people at once, and waits until all are converted. */
import { createReadStream } from "node:fs"
import { type IncomingMessage, request } from "node:http"
import { text } from "node:stream/consumers"
import { pipeline } from "node:stream/promises"
import { setTimeout as wait } from "node:timers/promises"
import * as ChildTask from "../harness/ChildTask.ts"

export interface UploadPlan {
  readonly port: number
  readonly tokens: ReadonlyArray<string>
  readonly path: string
  /** Speed of each upload, per second. 0 for no limit. */
  readonly megabits: number
}

/** Times from the start. */
export interface UploadResult {
  readonly acceptedMillis: number
  readonly readyMillis: number
  /** The last answer, unless it was 200. */
  readonly failure: string | undefined
}

export const uploadChild = "child:upload"

const boundary = "rookery-bench-5f0c1e7a9b3d"

async function* bodyOf({ megabits, path }: UploadPlan): AsyncGenerator<Buffer | string> {
  const start = performance.now()
  const file = createReadStream(path)
  yield `--${boundary}\r\ncontent-disposition: form-data; name="file"; filename="a.mov"\r\n\r\n`
  for await (const piece of file) {
    yield piece
    const early = start + 8 * file.bytesRead / (1_000 * megabits) - performance.now()
    if (megabits > 0 && early > 1) await wait(early)
  }
  yield `\r\n--${boundary}--\r\n`
}

const upload = async (plan: UploadPlan, token: string): Promise<UploadResult> => {
  const start = performance.now()
  const [base, headers] = [`http://127.0.0.1:${plan.port}/api`, { authorization: `Bearer ${token}` }]
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const type = { "content-type": `multipart/form-data; boundary=${boundary}` }
    const sending = request(`${base}/v2/media`, { method: "POST", headers: { ...headers, ...type } }, resolve)
    pipeline(bodyOf(plan), sending).catch(reject)
  })
  let [status, body] = [response.statusCode, await text(response)]
  const acceptedMillis = performance.now() - start
  while (status === 202 || status === 206) {
    await wait(2_000)
    const answer = await fetch(`${base}/v1/media/${JSON.parse(body).id}`, { headers })
    status = answer.status
    body = await answer.text()
  }
  const failure = status === 200 ? undefined : `${status} ${body}`
  return { acceptedMillis, readyMillis: performance.now() - start, failure }
}

export const runUploadChild = (): Promise<number> =>
  ChildTask.serve((plan: UploadPlan) => Promise.all(plan.tokens.map((token) => upload(plan, token))))
