/** The bench `for-you` reads logs of events as people save them. */
import { assert, it } from "@effect/vitest"
import { gzipSync } from "node:zlib"
import { parse } from "../bench/forYou/Events.ts"

it("reads the same events from every usual form", () => {
  const plain = "1300000000.5 7 3\n1300000002 9 3\n1300000004 7 4\n"
  const forms = [
    plain,
    gzipSync(plain),
    Buffer.from(`\ufeff${plain}`, "utf16le"),
    "# unsorted\r\n1300000004\tann\tb\r\n\r\n1300000002\tbo\ta\r\n1300000000.5\tann\ta",
    "Likes\nwhen;who;what\n1300000000,5;9007199254740993;1\n1300000002;9007199254740992;1\n1300000004;9007199254740993;2",
    'user,item,rating,timestamp\n"A, B",x,5,1300000000.5\nC,x,1,1300000002\n"A, B",y,2,1300000004\n'
  ]
  for (const form of forms) {
    assert.deepStrictEqual(parse(Buffer.from(form)), [
      { seconds: 1_300_000_000.5, person: 1, item: 1 },
      { seconds: 1_300_000_002, person: 2, item: 1 },
      { seconds: 1_300_000_004, person: 1, item: 2 }
    ])
  }
})

it("names what is wrong with a file", () => {
  const causes = {
    "": "no events",
    "1 1 1\n2 1": "line 2 is not",
    "1,1,1\n2,1,000,1": "line 2 has more cells",
    "1 1.23E+17 1": "lost digits",
    "2010-09-20 1 1": "not a number of seconds",
    "1,250;1;1": "may be decimal",
    "1300000000000 1 1": "milliseconds",
    "0 1 1\n9000000000 1 2": "285 years",
    "7 3 1300000000\n9 3 1300000002": "seem not to be first"
  }
  for (const [text, cause] of Object.entries(causes)) assert.throws(() => parse(Buffer.from(text)), cause)
})
