import { onTestFinished } from "vitest"

/** For a test that cannot make one of its checks. Its other checks still run and can fail it, but it does not pass. */
export const skipWhenPassed = (reason: string): void =>
  onTestFinished(({ task }) => {
    if (task.result?.state === "pass") Object.assign(task.result, { state: "skip", note: reason })
  })
