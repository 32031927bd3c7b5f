import { assert, it } from "@effect/vitest"
import * as IsoTime from "../../src/text/IsoTime.ts"

it("reads the forms of a time", () => {
  const forms = [
    ...["+09", "+0900", "+09:00", " +0900", " 09:00", "+09:00[Asia/Tokyo]"].map((end) => `2028-03-04T21:46:00${end}`),
    ...["Z", "z", "", " UTC", ",000Z", ".000000000000Z", "-00:00"].map((end) => `2028-03-04 12:46:00${end}`),
    "2028-03-04T09:16\u221203:30",
    "2028-03-04T18:31+0545",
    "20280304T214600+09",
    "20280304t1246z",
    "2028-064T12:46Z",
    "2028064T1246Z",
    "2028-W09-6T12:46Z",
    "2028W096T1246Z",
    "2028-03-04T13+00:14",
    "2028-03-04T12.75-00:01",
    "2028-03-04T12:45:60Z",
    "2028-03-03T24:00-12:46"
  ]
  for (const text of forms) assert.strictEqual(IsoTime.instantOf(text), Date.UTC(2028, 2, 4, 12, 46), text)
  assert.strictEqual(IsoTime.instantOf("2028-03-04T12:46:59.9999Z"), Date.UTC(2028, 2, 4, 12, 46, 59, 999))
  assert.strictEqual(IsoTime.instantOf("2028-03-04T12:46:01.001Z"), Date.UTC(2028, 2, 4, 12, 46, 1, 1))
  assert.strictEqual(IsoTime.instantOf("2028-03-04T12:46.5Z"), Date.UTC(2028, 2, 4, 12, 46, 30))
  assert.strictEqual(IsoTime.dayOf("2026-W53-7"), Date.UTC(2027, 0, 3))
  assert.strictEqual(IsoTime.dayOf("2026-W01-1"), Date.UTC(2025, 11, 29))
})

it("refuses what is no time", () => {
  const days = [
    "2027-02-29",
    "2028-13-01",
    "2028-00-10",
    "2027-366",
    "2028-000",
    "2027-W53-1",
    "2028-W09-8",
    "2028-0304"
  ]
  const clocks = [
    "24:01",
    "25:00",
    "12:60",
    "12:00:61",
    "12:0",
    "12:00+9",
    "12:00+24",
    "12:00+09:60",
    "12:00[Asia/Tokyo]"
  ]
  const texts = [...days.map((day) => `${day}T12:00Z`), ...clocks.map((clock) => `2028-03-04T${clock}`)]
  for (const text of [...texts, "", "2028-03-04", "2028-03-04T", "tomorrow", "1835786760"]) {
    assert.isUndefined(IsoTime.instantOf(text), text)
  }
})
