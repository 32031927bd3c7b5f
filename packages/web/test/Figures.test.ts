import { expect, test } from "vitest"
import { figuresBetween, quantile, type Sample } from "../src/operations/Figures.ts"

const bounds = [0.01, 0.1, 1]

const sample = (second: number, requests: number, buckets: ReadonlyArray<number>, startedAt = "one"): Sample => ({
  startedAt,
  at: new Date(second * 1_000).toISOString(),
  requests,
  failedRequests: 0,
  refusedRequests: 0,
  answerSeconds: { bounds, buckets },
  streams: 0,
  streamEvents: 0,
  busySeconds: second / 4,
  memoryBytes: 1,
  heapBytes: 1,
  published: 0,
  deliveries: 0,
  fanoutSeconds: { bounds, buckets: [0, 0, 0, 0] },
  waitingTasks: 0,
  oldestTaskSeconds: 0,
  away: []
})

test("a quantile looks only at what happened between two samples", () => {
  const before = { bounds, buckets: [0, 0, 500, 0] }
  expect(quantile(before, { bounds, buckets: [99, 1, 500, 0] }, 0.99)).toBe(0.01)
  expect(quantile(before, { bounds, buckets: [98, 2, 500, 0] }, 0.99)).toBe(0.1)
  expect(quantile(before, { bounds, buckets: [0, 0, 500, 1] }, 0.99)).toBe(Infinity)
  expect(quantile(before, before, 0.99)).toBeUndefined()
})

test("figures are rates between two samples of the same process", () => {
  const before = sample(10, 100, [100, 0, 0, 0])
  const after = sample(12, 140, [140, 0, 0, 0])
  expect(figuresBetween(before, after)).toMatchObject({
    requests: 20,
    busy: 0.25,
    answerSeconds: 0.01,
    fanoutSeconds: undefined
  })
  expect(figuresBetween(before, sample(12, 5, [5, 0, 0, 0], "another"))).toBeUndefined()
  expect(figuresBetween(after, after)).toBeUndefined()
})
