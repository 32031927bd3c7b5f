/** Runs before each test file, and records its times for the table at the end of `npm test`. */
import * as CpuTimes from "@rookery/scripts/testing/CpuTimes"
import { relative } from "node:path"
import { afterAll, expect } from "vitest"

const file = process.env[CpuTimes.CPU_VARIABLE]
const [cpuBefore, started] = [CpuTimes.cpuSeconds(), performance.now()]

afterAll(() => {
  if (file === undefined) return
  CpuTimes.record(file, {
    path: relative(process.cwd(), expect.getState().testPath!),
    cpuSeconds: CpuTimes.cpuSeconds() - cpuBefore,
    wallSeconds: (performance.now() - started) / 1000
  })
})
