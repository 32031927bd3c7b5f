import { expect, test } from "vitest"
import * as Addressing from "../../src/groups/Addressing.ts"

const host = "rookery.test:8080"
const groups = [
  { username: "Class", visibility: "private" },
  { username: "cl", visibility: "private" },
  { username: "chess", visibility: "public" }
] as const

const outcome = (
  text: string,
  spoiler = "",
  among: ReadonlyArray<(typeof groups)[number]> = [groups[0], groups[2]]
) => {
  const { doubted, named } = Addressing.resolve(Addressing.namesOf({ text, spoiler }, host), among)
  return [named?.username, doubted && `${doubted.username}?`].filter(Boolean).join(" ")
}

test.each([
  ...[..."\u200b\u200d\u200e\u200f\u061c\u202a\u202e\u2060\u2066\u2068\ufeff\u00ad\u034f\u180e\ufe0f\u{e0001}\u0001"]
    .flatMap((mark) => [`${mark}@class x`, `@${mark}class x`, `@cl${mark}ass x`, `@class${mark} x`, `@class${mark}x`]),
  ...[..."\n\t\u0085\u00a0\u2003\u2028\u3000\u3164\u2800"].flatMap((space) => [`${space}@class x`, `@class${space}x`]),
  ...[..."\uff20\ufe6b"].map((sign) => `${sign}class x`),
  ...[":", ",", ".", "!", "?", "...", "…", "-", "'s", "@", "、", "：", "今日は"].map((end) => `@class${end} x`),
  "@CLASS",
  "＠ｃｌａｓｓ　宿題",
  "\u200f \u2068@class\u2069 x",
  "@class@rookery.test:8080 x",
  "@class@Rookery.Test:8080: x",
  "@class＠rookery.test:8080の宿題",
  "@class @ann x"
])("%j addresses the group", (text) => expect(outcome(text)).toBe("Class"))

test.each([
  ["@ann @class x"],
  ["@ann, @ben@other.example\n\u200f@class x"],
  ["@class.Homework"],
  ["@class...x"],
  ["@class-x"],
  ["@class@ann x"],
  ["@class@rookery.test x"],
  ["x", "@class"],
  ["x", "only for \u200f＠Class"],
  ["@ann، @class x"],
  ["@ann؛ @class x"],
  ["@ann – (@class) x"]
])("%j with the warning %j is unclear", (text, spoiler = "") => expect(outcome(text, spoiler)).toBe("Class?"))

test.each([
  "Join @class today",
  "@ann ask @class",
  ".@class is great",
  "@classes x",
  "@class_2 x",
  "@class@other.example x",
  "@ann @chess e4",
  "@chess.com is down",
  "@",
  ""
])("%j addresses no group", (text) => expect(outcome(text)).toBe(""))

test("a second private group is doubted", () => {
  expect(outcome("@chess @class x")).toBe("chess Class?")
  expect(outcome("@cl\u200bass x", "", groups)).toBe("Class cl?")
})

test("an edit addresses what it adds or moves to the beginning", () => {
  const added = (before: string, after: string) =>
    Addressing.addedBy(...[after, before].map((text) => Addressing.namesOf({ text, spoiler: "" }, host)))
  expect(added("@class a", "\u200f@CLASS b")).toEqual({ first: [], unclear: [] })
  expect(added("@ann @class a", "@class @ann @ben a")).toEqual({ first: ["class"], unclear: ["ben"] })
})

test.each(["", "x", " x", "@ann x", "@classes", "@class.x", "@chess x"])(
  "%j gets the handle once, and loses it",
  (text) => {
    const addressed = Addressing.withHandle(text, "Class", host)
    expect(outcome(addressed)).toBe("Class")
    expect(Addressing.withHandle(addressed, "Class", host)).toBe(addressed)
    expect(Addressing.splitHandle(addressed)).toEqual({ name: "class", rest: text })
  }
)
