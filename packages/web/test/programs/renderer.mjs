/** A renderer for tests of its thread. */
import { isMainThread } from "node:worker_threads"

export const makeRenderer = () => async (path, _search, _server, read) => {
  if (path === "/exit") process.exit(1)
  if (path === "/loop") { for (;;); }
  if (path === "/throw") throw new Error("broken page")
  const answers = await Promise.all([read("/one"), read("/two")])
  return { status: 200, type: isMainThread ? "main" : "thread", body: answers.map(({ body }) => body).join(" ") }
}
